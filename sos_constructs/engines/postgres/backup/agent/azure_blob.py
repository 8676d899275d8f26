"""A container of Azure Blob Storage."""

# pyright: reportMissingImports=false, reportMissingModuleSource=false
# The image of the container has these packages.
from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from .place import CONNECT, READ, Stat, needed, secret


@dataclass(frozen=True)
class AzureBlob:
    """:class:`~.place.Place` there."""

    account: str
    container: str
    folder: str
    endpoint: str = ""
    key: str = field(default="", repr=False)

    @classmethod
    def read(cls, declared: Mapping[str, str], credentials: Path) -> AzureBlob:
        """From the options and the mounted Secret."""
        return cls(
            account=needed("account", declared["account"], credentials, "azure-storage-account-name"),
            container=needed("container", declared["container"], credentials, "azure-storage-container"),
            folder=declared["folder"],
            endpoint=declared["endpoint"].rstrip("/"),
            key=secret(credentials, "azure-storage-account-key"),
        )

    @property
    def url(self) -> str:
        where = self.endpoint or self._public
        if self.endpoint and not urlsplit(self.endpoint).path:
            where += f"/{self.account}"  # Barman expects it there for all but the public cloud, and takes the address from the connection string
        return f"{where}/{self.container}/{self.folder}"

    @property
    def _public(self) -> str:
        return f"https://{self.account}.blob.core.windows.net"

    def environment(self) -> dict[str, str]:
        if self.endpoint:
            parts = {"BlobEndpoint": self.endpoint, "AccountName": self.account, "AccountKey": self.key}
            return {"AZURE_STORAGE_CONNECTION_STRING": ";".join(f"{name}={value}" for name, value in parts.items())}
        return {"AZURE_STORAGE_KEY": self.key} if self.key else {}

    def options(self, *, writes: bool = False) -> list[str]:
        return ["--cloud-provider", "azure-blob-storage"]

    def connect(self) -> Any:
        from azure.core.credentials import AzureNamedKeyCredential
        from azure.identity import DefaultAzureCredential
        from azure.storage.blob import ContainerClient
        from barman.cloud_providers.azure_blob_storage import AzureCloudInterface

        cloud = AzureCloudInterface(self.url, jobs=1)
        credential = AzureNamedKeyCredential(self.account, self.key) if self.key else DefaultAzureCredential()
        limits = {"connection_timeout": CONNECT, "read_timeout": READ, "retry_total": 1, "retry_backoff_factor": 1}
        cloud.container_client = ContainerClient(self.endpoint or self._public, self.container, credential=credential, **limits)
        return cloud

    def stat(self, cloud: Any, key: str) -> Stat | None:
        return next((Stat(each.etag, each.last_modified.timestamp()) for each in cloud.container_client.list_blobs(name_starts_with=key)), None)

    def is_away(self, error: Exception) -> bool:
        from azure.core.exceptions import HttpResponseError, IncompleteReadError, ServiceRequestError, ServiceResponseError

        if isinstance(error, HttpResponseError) and not isinstance(error, IncompleteReadError):
            return (error.status_code or 0) >= 500  # pyright: ignore[reportAttributeAccessIssue]
        return isinstance(error, (IncompleteReadError, ServiceRequestError, ServiceResponseError, ConnectionError, TimeoutError))
