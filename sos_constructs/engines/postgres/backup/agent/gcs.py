"""A bucket of Google Cloud Storage."""

# pyright: reportMissingImports=false, reportMissingModuleSource=false
# The image of the container has these packages.
from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

from .place import CONNECT, READ, Away, Stat, needed, secret

KEY = "gcs-service-account-json"


@dataclass(frozen=True)
class Gcs:
    """:class:`~.place.Place` there.

    :param key_file: the service account's key in the mounted Secret.
    :param key: its content, so that a rotated one makes another place.
    """

    bucket: str
    folder: str
    key_file: str = ""
    key: str = field(default="", repr=False)

    @classmethod
    def read(cls, declared: Mapping[str, str], credentials: Path) -> Gcs:
        """From the options and the mounted Secret."""
        return cls(
            bucket=needed("bucket", declared["bucket"], credentials, "gcs-bucket"),
            folder=declared["folder"],
            key_file=str(credentials / KEY),
            key=secret(credentials, KEY),
        )

    @property
    def url(self) -> str:
        return f"gs://{self.bucket}/{self.folder}"

    def environment(self) -> dict[str, str]:
        return {"GOOGLE_APPLICATION_CREDENTIALS": self.key_file} if self.key else {}

    def options(self, *, writes: bool = False) -> list[str]:
        # Barman uploads each file whole, from a temporary copy. The largest one is this long, and one file of a table more: 1 GiB.
        return ["--cloud-provider", "google-cloud-storage", *(["--max-archive-size", "512MB"] if writes else [])]

    def connect(self) -> Any:
        from barman.cloud_providers.google_cloud_storage import GoogleCloudInterface

        cloud = GoogleCloudInterface(self.url)
        session = cloud.client._http  # noqa: SLF001  # there is no other way to say it for all requests
        session.request = partial(_within_limits, session.request)
        return cloud

    def stat(self, cloud: Any, key: str) -> Stat | None:
        blob = cloud.container_client.get_blob(key)
        return None if blob is None else Stat(blob.etag, blob.updated.timestamp())

    def is_away(self, error: Exception) -> bool:
        from requests import RequestException

        return isinstance(error, (RequestException, ConnectionError, TimeoutError))  # in the middle of an answer


def _within_limits(request: Callable[..., Any], *arguments: Any, **options: Any) -> Any:
    """One request. The library would repeat a failed one for two minutes; who asks here repeats it, and says meanwhile that the store is away."""
    from google.auth.exceptions import TransportError
    from requests import ConnectionError as NotConnected
    from requests import Timeout

    try:
        answer = request(*arguments, **{**options, "timeout": (CONNECT, READ)})
    except (NotConnected, Timeout, TransportError) as error:
        raise Away(f"Google Cloud Storage does not answer: {type(error).__name__}") from None
    if answer.status_code >= 500:
        raise Away(f"Google Cloud Storage answers with {answer.status_code}")
    return answer
