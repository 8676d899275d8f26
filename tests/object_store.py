"""A real S3 server, SeaweedFS, and Barman Cloud's own commands. `make test-tools` brings both."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import tempfile
import threading
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, nullcontext
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
from attrs import field, frozen

from tests.ports import free_port
from tests.programs import BRING, ROOT
from tests.waiting import until

PROGRAMS = ROOT / ".tools" / "barman" / "bin"
BUCKET = "backups"
KEY, SECRET = "made-up-key", "made-up-secret"
KEYS = {"s3-access-key-id": KEY, "s3-secret-access-key": SECRET, "s3-bucket": BUCKET, "s3-region": "us-east-1"}
"""The Secret."""
NEXT_KEY = "made-up-next-key"
"""A second key of the same user, as during a rotation."""
LIMITED_KEY = "made-up-limited-key"
"""Of a user who may do nothing but what :meth:`ObjectStore.allow` says."""
ENVIRONMENT = {
    "AWS_ACCESS_KEY_ID": KEY,
    "AWS_SECRET_ACCESS_KEY": SECRET,
    "AWS_DEFAULT_REGION": "us-east-1",
    "AWS_REQUEST_CHECKSUM_CALCULATION": "when_required",
}


@frozen(kw_only=True)
class ObjectStore:
    """A SeaweedFS with S3, in a folder of its own."""

    port: int
    folder: Path
    address: str = "127.0.0.1"
    processes: list[subprocess.Popen[bytes]] = field(factory=list)
    keys: Mapping[str, str] = KEYS
    environment: Mapping[str, str] = field(factory=dict[str, str])

    @property
    def endpoint(self) -> str:
        return f"http://{self.address}:{self.port}"

    @property
    def place(self) -> dict[str, str]:
        """What the option ``store`` would say of it."""
        return {"provider": "aws-s3", "bucket": "", "region": "", "endpoint": self.endpoint, "encryption": "", "kms_key": ""}

    def start(self) -> None:
        """Start it, and wait until it answers."""
        config = self.folder / "s3.json"
        keys = [{"accessKey": key, "secretKey": SECRET} for key in (KEY, NEXT_KEY)]
        identity = {"name": "backup", "credentials": keys, "actions": ["Admin", "Read", "Write", "List", "Tagging"]}
        limited = {"name": "limited", "credentials": [{"accessKey": LIMITED_KEY, "secretKey": SECRET}], "actions": []}
        config.write_text(json.dumps({"identities": [identity, limited]}))
        ports = {name: free_port() for name in ("master.port", "volume.port", "filer.port", "master.port.grpc", "volume.port.grpc", "filer.port.grpc")}
        command: list[str | Path] = [
            PROGRAMS / "weed",
            "-logtostderr=false",
            f"-logdir={self.folder}",
            "server",
            f"-ip={self.address}",
            f"-dir={self.folder}",
            "-s3",
            f"-s3.config={config}",
        ]
        command += [f"-s3.port={self.port}", f"-s3.port.grpc={free_port()}", "-s3.iam=false", "-master.volumeSizeLimitMB=64", "-volume.max=200"]
        # These would listen on ports of their own, so that there could be one store only; and it would report to its makers.
        command += ["-s3.port.iceberg=0", "-s3.port.lance=0", "-master.telemetry=false"]
        with (self.folder / "log").open("ab") as log:
            self.processes.append(subprocess.Popen([*command, *(f"-{name}={port}" for name, port in ports.items())], stdout=log, stderr=log, cwd=self.folder))
        until(self._answers, lambda: (self.folder / "log").read_text()[-2000:])

    def stop(self) -> None:
        """End it at once."""
        for process in self.processes:
            process.kill()
            process.wait()
        self.processes.clear()

    def misbehaving(self, how: str) -> AbstractContextManager[None]:
        """For a while it is ``there``, ``refusing`` connections, ``hanging`` without an answer, ``slow``, or answers ``403`` or ``503`` to everything."""
        ways: dict[str, Callable[[], AbstractContextManager[None]]] = {
            "there": nullcontext,
            "refusing": self._refusing,
            "hanging": self._hanging,
            "slow": self._slow,
        }
        return self._answering(int(how)) if how.isdigit() else ways[how]()

    @contextmanager
    def _refusing(self) -> Iterator[None]:
        self.stop()
        try:
            yield
        finally:
            self.start()

    @contextmanager
    def _hanging(self) -> Iterator[None]:
        self.processes[-1].send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.processes[-1].send_signal(signal.SIGCONT)

    @contextmanager
    def _slow(self) -> Iterator[None]:
        """It works for a moment every two seconds."""
        over = threading.Event()

        def stutter() -> None:
            while not over.wait(0.05):
                with self._hanging():
                    over.wait(2)

        thread = threading.Thread(target=stutter)
        thread.start()
        try:
            yield
        finally:
            over.set()
            thread.join()

    @contextmanager
    def _answering(self, status: int) -> Iterator[None]:
        with self._refusing(), answering(status, self.address, self.port):
            yield

    def _answers(self) -> bool:
        assert self.processes[-1].poll() is None, (self.folder / "log").read_text()[-2000:]
        try:
            urllib.request.urlopen(f"{self.endpoint}/{BUCKET}", timeout=2)
        except urllib.error.HTTPError as refusal:
            return refusal.code in (403, 404)
        except OSError:
            return False
        return True

    @contextmanager
    def spoilt(self, how: str, prefix: str) -> Iterator[None]:
        """For a while the largest object whose key begins so is ``deleted``, or ``damaged``: some of its bytes are others."""
        aside = self.folder / "aside"
        done = {
            "deleted": "s3.delete_object(Bucket=bucket, Key=key)",
            "damaged": "s3.put_object(Bucket=bucket, Key=key, Body=body[:middle] + bytes(255 - each for each in body[middle:][:16]) + body[middle + 16:])",
        }
        self._do(
            f"key = max(s3.list_objects_v2(Bucket=bucket, Prefix={prefix!r})['Contents'], key=lambda each: each['Size'])['Key']",
            "body = s3.get_object(Bucket=bucket, Key=key)['Body'].read(); middle = len(body) // 2",
            f"open({str(aside)!r}, 'wb').write(key.encode() + b'\\n' + body)",
            done[how],
        )
        yield
        self._do(f"key, _, body = open({str(aside)!r}, 'rb').read().partition(b'\\n')", "s3.put_object(Bucket=bucket, Key=key.decode(), Body=body)")

    def put(self, key: str, text: str) -> None:
        """Write an object."""
        self._do(f"s3.put_object(Bucket=bucket, Key={key!r}, Body={text!r})")

    def allow(self, policy: Mapping[str, Any]) -> None:
        """Give the limited user these rights, as a bucket's policy."""
        statements = [each | {"Principal": {"AWS": ["arn:aws:iam::000000000000:user/limited"]}} for each in policy["Statement"]]
        self._do(f"s3.put_bucket_policy(Bucket=bucket, Policy={json.dumps({**policy, 'Statement': statements})!r})")

    def _do(self, *statements: str) -> None:
        program = "\n".join([f"import boto3; s3 = boto3.client('s3', endpoint_url={self.endpoint!r}); bucket = {BUCKET!r}", *statements])
        subprocess.run([PROGRAMS / "python", "-c", program], env={**os.environ, **ENVIRONMENT}, check=True)

    def run(self, program: str, *arguments: str) -> str:
        """One of Barman's commands, as an administrator calls it."""
        options = ["--cloud-provider", "aws-s3", "--endpoint-url", self.endpoint]
        done = subprocess.run([PROGRAMS / program, *options, *arguments], capture_output=True, text=True, env={**os.environ, **ENVIRONMENT}, timeout=200)
        assert not done.returncode, done.stderr
        return done.stdout


@contextmanager
def answering(status: int, address: str = "127.0.0.1", port: int = 0) -> Iterator[str]:
    """The address of a server that answers everything with this status."""

    class Refusal(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self.send_response_only(status)
            self.send_header("Content-Length", "0")
            self.end_headers()

        do_HEAD = do_PUT = do_POST = do_DELETE = do_GET  # noqa: N815 (names of the standard library)

    with ThreadingHTTPServer((address, port), Refusal) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://{address}:{server.server_port}"
        finally:
            server.shutdown()


def needs_barman() -> None:
    """Skip where Barman Cloud and SeaweedFS are not there."""
    if not (PROGRAMS / "barman-cloud-backup").exists() or not (PROGRAMS / "weed").exists():
        pytest.skip(f"no Barman Cloud and SeaweedFS in .tools/barman: {BRING}")


def running_store(address: str = "127.0.0.1") -> Iterator[ObjectStore]:
    """A store with one bucket.

    :param address: of this machine.
    """
    needs_barman()
    with tempfile.TemporaryDirectory(prefix="sos-s3-") as folder:
        store = ObjectStore(port=free_port(), folder=Path(folder), address=address)
        try:
            store.start()
            make = f"import boto3; boto3.client('s3', endpoint_url='{store.endpoint}').create_bucket(Bucket='{BUCKET}')"
            until(lambda: not subprocess.run([PROGRAMS / "python", "-c", make], env={**os.environ, **ENVIRONMENT}, capture_output=True).returncode)
            yield store
        finally:
            store.stop()
