"""Emulators of Google Cloud Storage and Azure Blob Storage: fake-gcs-server and Azurite. `make test-tools` brings both."""

from __future__ import annotations

import os
import subprocess
import tempfile
import urllib.error
import urllib.request
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
from attrs import field, frozen

from tests.object_store import BUCKET, PROGRAMS, needs_barman
from tests.ports import free_port
from tests.programs import BRING, ROOT, program
from tests.waiting import until

AZURITE = ROOT / ".tools" / "azurite" / "node_modules" / ".bin" / "azurite-blob"
ACCOUNT, ACCOUNT_KEY = "devstoreaccount1", "Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw=="
"""The same in every Azurite, and in its documentation."""


@frozen(kw_only=True)
class CloudStore:
    """An emulator with one bucket.

    :param place: what the option ``store`` would say of it.
    :param keys: the Secret.
    :param environment: of the container; only an emulator needs it.
    """

    place: Mapping[str, str]
    keys: Mapping[str, str]
    environment: Mapping[str, str] = field(factory=dict[str, str])


@contextmanager
def _running(command: list[str | Path], port: int) -> Iterator[None]:
    with tempfile.TemporaryDirectory(prefix="sos-cloud-") as folder, Path(folder, "log").open("ab") as log:
        process = subprocess.Popen(command, stdout=log, stderr=log, cwd=folder)

        def answers() -> bool:
            assert process.poll() is None, Path(folder, "log").read_text()[-2000:]
            try:
                urllib.request.urlopen(f"http://127.0.0.1:{port}/", timeout=2)
            except urllib.error.HTTPError:
                return True
            except OSError:
                return False
            return True

        try:
            until(answers)
            yield
        finally:
            process.kill()
            process.wait()


class _Numbering(BaseHTTPRequestHandler):
    """Passes everything on. fake-gcs-server ignores the parts of a batch without Content-ID; Google answers them, and its own library sends none."""

    protocol_version = "HTTP/1.1"
    emulator = 0

    def _pass_on(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        if self.path.startswith("/batch/"):
            body = body.replace(b"Content-Type: application/http\n", b"Content-Type: application/http\nContent-ID: <1>\n")
        connection = HTTPConnection("127.0.0.1", self.emulator)
        connection.request(self.command, self.path, body, {name: value for name, value in self.headers.items() if name.lower() != "content-length"})
        answer = connection.getresponse()
        content = answer.read()
        connection.close()
        self.send_response(answer.status)
        for name, value in answer.getheaders():
            if name.lower() not in ("content-length", "transfer-encoding", "connection"):
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_POST = do_PUT = do_DELETE = _pass_on  # noqa: N815 (names of the standard library)

    def log_message(self, format: str, *args: object) -> None:
        """Says nothing."""


@contextmanager
def google() -> Iterator[CloudStore]:
    """Google Cloud Storage, as far as fake-gcs-server goes: it asks for no credentials."""
    server, port = program("fake-gcs-server"), free_port()
    front = ThreadingHTTPServer(("127.0.0.1", 0), type("Numbering", (_Numbering,), {"emulator": port}))
    address = f"http://127.0.0.1:{front.server_port}"
    Thread(target=front.serve_forever, daemon=True).start()
    options = ["-backend=memory", "-scheme=http", "-host=127.0.0.1", f"-port={port}", f"-external-url={address}", f"-public-host={address[7:]}"]
    environment = {"STORAGE_EMULATOR_HOST": address}
    try:
        with _running([server, *options], port):
            _make(f"from google.cloud import storage; storage.Client().create_bucket({BUCKET!r})", environment)
            yield CloudStore(place={"provider": "google-cloud-storage", "bucket": ""}, keys={"gcs-bucket": BUCKET}, environment=environment)
    finally:
        front.shutdown()
        front.server_close()


@contextmanager
def azure() -> Iterator[CloudStore]:
    """Azure Blob Storage, as far as Azurite goes."""
    if not AZURITE.exists():
        pytest.skip(f"no Azurite in .tools/azurite: {BRING}")
    port = free_port()
    endpoint = f"http://127.0.0.1:{port}/{ACCOUNT}"
    # It would report to its makers, and refuses clients that are newer than itself.
    options = ["--disableTelemetry", "--skipApiVersionCheck", "--inMemoryPersistence", "--silent", "--blobPort", str(port)]
    with _running([program("node"), AZURITE, *options], port):
        credential = {"account_name": ACCOUNT, "account_key": ACCOUNT_KEY}
        _make(f"from azure.storage.blob import ContainerClient; ContainerClient({endpoint!r}, {BUCKET!r}, credential={credential!r}).create_container()", {})
        yield CloudStore(
            place={"provider": "azure-blob-storage", "account": "", "container": "", "endpoint": endpoint},
            keys={"azure-storage-account-name": ACCOUNT, "azure-storage-account-key": ACCOUNT_KEY, "azure-storage-container": BUCKET},
        )


@contextmanager
def volume() -> Iterator[CloudStore]:
    """A folder, as the option ``Volume`` mounts it."""
    with tempfile.TemporaryDirectory(prefix="sos-volume-") as folder:
        yield CloudStore(place={"provider": "volume"}, keys={}, environment={"SOS_CREDENTIALS_DIR": folder, "SOS_SOURCE_DIR": folder})


def _make(statements: str, environment: Mapping[str, str]) -> None:
    subprocess.run([PROGRAMS / "python", "-c", statements], env={**os.environ, **environment}, check=True, timeout=100)


def needs_libraries() -> None:
    """Skip where Barman Cloud has no libraries of these clouds."""
    needs_barman()
    if not [*PROGRAMS.parent.glob("lib/python*/site-packages/azure/storage/blob")]:
        pytest.skip(f"Barman Cloud in .tools/barman is older than requirements/barman.txt: {BRING}")
