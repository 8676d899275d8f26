"""A bucket of AWS, or of anything else that speaks S3."""

# pyright: reportMissingImports=false, reportMissingModuleSource=false
# The image of the container has these packages.
from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .place import CONNECT, READ, Stat, needed, secret


@dataclass(frozen=True)
class S3:
    """:class:`~.place.Place` there."""

    bucket: str
    folder: str
    region: str = ""
    endpoint: str = ""
    key: str = field(default="", repr=False)
    secret: str = field(default="", repr=False)
    encryption: str = ""
    kms_key: str = ""

    @classmethod
    def read(cls, declared: Mapping[str, str], credentials: Path) -> S3:
        """From the options and the mounted Secret."""
        return cls(
            bucket=needed("bucket", declared["bucket"], credentials, "s3-bucket"),
            folder=declared["folder"],
            region=declared["region"] or secret(credentials, "s3-region"),
            endpoint=declared["endpoint"],
            key=secret(credentials, "s3-access-key-id"),
            secret=secret(credentials, "s3-secret-access-key"),
            encryption=declared["encryption"],
            kms_key=declared["kms_key"],
        )

    @property
    def url(self) -> str:
        return f"s3://{self.bucket}/{self.folder}"

    def environment(self) -> dict[str, str]:
        # Stores other than AWS refuse the checksums that boto3 sends by default (EnterpriseDB/barman#1086).
        found = {"AWS_REQUEST_CHECKSUM_CALCULATION": "when_required", "AWS_RESPONSE_CHECKSUM_VALIDATION": "when_required", "AWS_EC2_METADATA_DISABLED": "false"}
        if self.key:
            found |= {"AWS_ACCESS_KEY_ID": self.key, "AWS_SECRET_ACCESS_KEY": self.secret}
        return found | ({"AWS_DEFAULT_REGION": self.region} if self.region else {})

    def options(self, *, writes: bool = False) -> list[str]:
        found = ["--cloud-provider", "aws-s3", "--read-timeout", str(READ)]
        found += ["--endpoint-url", self.endpoint] if self.endpoint else []
        if writes and self.encryption:
            found += ["--encryption", self.encryption]
            found += ["--sse-kms-key-id", self.kms_key] if self.kms_key else []
        return found

    def connect(self) -> Any:
        import boto3
        from barman.cloud_providers.aws_s3 import S3CloudInterface
        from botocore.config import Config

        cloud = S3CloudInterface(self.url, encryption=self.encryption or None, jobs=1, endpoint_url=self.endpoint or None, sse_kms_key_id=self.kms_key or None)
        limits = Config(connect_timeout=CONNECT, read_timeout=READ, retries={"mode": "standard", "max_attempts": 2})
        cloud.s3 = boto3.Session().resource("s3", endpoint_url=self.endpoint or None, config=limits)
        return cloud

    def stat(self, cloud: Any, key: str) -> Stat | None:
        return next((Stat(each.e_tag, each.last_modified.timestamp()) for each in cloud.s3.Bucket(self.bucket).objects.filter(Prefix=key)), None)

    def is_away(self, error: Exception) -> bool:
        from botocore.exceptions import ClientError, HTTPClientError, IncompleteReadError
        from botocore.exceptions import ConnectionError as NotConnected

        if isinstance(error, ClientError):
            return int(error.response.get("ResponseMetadata", {}).get("HTTPStatusCode", 0)) >= 500  # pyright: ignore[reportAttributeAccessIssue]
        return isinstance(error, (NotConnected, HTTPClientError, IncompleteReadError, ConnectionError, TimeoutError))
