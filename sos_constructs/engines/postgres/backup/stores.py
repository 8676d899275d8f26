"""Where backups lie: the options ``S3``, ``Gcs``, ``AzureBlob`` and ``Volume``, and what is known of each kind of store."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Annotated, Any, Literal
from urllib.parse import urlsplit

from sos_constructs.core import object_names
from sos_constructs.core.checked import checked_in_use
from sos_constructs.core.errors import InvalidOption
from sos_constructs.core.judging import MAY_BE_EMPTY
from sos_constructs.kube.network import tcp
from sos_constructs.secrets.handles import SecretHandle

import attrs

Encryption = Literal["AES256", "aws:kms"]


@checked_in_use
@attrs.frozen(kw_only=True)
class S3:
    """A bucket of AWS, or of anything else that speaks S3.

    :param credentials: the Secret with the keys, as ``SosSecrets(…).object_storage`` hands it out. Without ``s3-access-key-id`` in it the pods' own
        identity counts: give ``PodOptions(service_account_annotations=…)``. A rotated key is used at once.
    :param bucket: default: the Secret's ``s3-bucket``.
    :param region: default: the Secret's ``s3-region``.
    :param endpoint: of a store other than AWS, such as ``https://minio.storage:9000``. Default: AWS.
    :param folder: what the names of all objects begin with. The installation's namespace and name follow. Default ``postgres``.
    :param encryption: by the store, with a key of its own: ``AES256``, or ``aws:kms``. Default: as the bucket does it.
    :param kms_key: with ``aws:kms``: which key. Default: the bucket's.
    """

    credentials: SecretHandle
    bucket: str | None = None
    region: str | None = None
    endpoint: str | None = None
    folder: Annotated[str, MAY_BE_EMPTY] = "postgres"
    encryption: Encryption | None = None
    kms_key: str | None = None


@checked_in_use
@attrs.frozen(kw_only=True)
class Gcs:
    """A bucket of Google Cloud Storage.

    :param credentials: the Secret, as ``SosSecrets(…).object_storage`` hands it out. Without ``gcs-service-account-json`` in it the pods' own identity
        counts (Workload Identity Federation for GKE). A rotated key is used at once.
    :param bucket: default: the Secret's ``gcs-bucket``.
    :param folder: as in ``S3``.
    """

    credentials: SecretHandle
    bucket: str | None = None
    folder: Annotated[str, MAY_BE_EMPTY] = "postgres"


@checked_in_use
@attrs.frozen(kw_only=True)
class AzureBlob:
    """A container of Azure Blob Storage.

    :param credentials: the Secret, as ``SosSecrets(…).object_storage`` hands it out. Without ``azure-storage-account-key`` in it the pods' own identity
        counts (Microsoft Entra Workload ID). A rotated key is used at once.
    :param account: the storage account. Default: the Secret's ``azure-storage-account-name``.
    :param container: default: the Secret's ``azure-storage-container``.
    :param folder: as in ``S3``.
    :param endpoint: of another cloud than Azure's public one, such as ``https://backups.blob.core.usgovcloudapi.net``, or of an emulator, such as
        ``http://azurite:10000/devstoreaccount1``. It needs the account's key. Default: the public cloud.
    """

    credentials: SecretHandle
    account: str | None = None
    container: str | None = None
    folder: Annotated[str, MAY_BE_EMPTY] = "postgres"
    endpoint: str | None = None


@checked_in_use
@attrs.frozen(kw_only=True)
class Volume:
    """A PersistentVolumeClaim in place of a bucket, for development. It is lost with the cluster, and no member starts without it.

    :param claim: its name. You make it, in the namespace of the database. Every member mounts it, so on several nodes it needs ``ReadWriteMany``.
    :param folder: as in ``S3``.
    """

    claim: str
    folder: Annotated[str, MAY_BE_EMPTY] = "postgres"


Bucket = S3 | Gcs | AzureBlob
Store = Bucket | Volume


@attrs.frozen(kw_only=True)
class _Kind:
    """What differs between the stores.

    :param provider: Barman's name of it (``--cloud-provider``), by which the container knows it too.
    :param place: option → key of the Secret that says it where the option does not.
    :param names: option → what its value looks like, and that in words.
    :param identity: addresses and ports at which pods of this cloud get credentials. Other clouds have nobody there.
    """

    provider: str
    place: Mapping[str, str]
    names: Mapping[str, tuple[str, str]]
    identity: tuple[tuple[str, int], ...] = ()


AZURE_KEY = "azure-storage-account-key"
_NAME = "[a-z0-9][a-z0-9.-]*", "small letters, digits, '.' and '-'"
_KINDS: Mapping[type[Bucket], _Kind] = {
    S3: _Kind(
        provider="aws-s3",
        place={"bucket": "s3-bucket"},
        names={"bucket": _NAME, "region": _NAME},
        identity=(("169.254.170.23/32", 80),),  # EKS Pod Identity; IRSA asks AWS itself
    ),
    Gcs: _Kind(
        provider="google-cloud-storage",
        place={"bucket": "gcs-bucket"},
        names={"bucket": ("[a-z0-9][a-z0-9._-]*", "small letters, digits, '.', '_' and '-'")},
        identity=(("169.254.169.252/32", 988), ("169.254.169.254/32", 80)),  # GKE's metadata server; the second one with Dataplane V2
    ),
    AzureBlob: _Kind(
        provider="azure-blob-storage",
        place={"account": "azure-storage-account-name", "container": "azure-storage-container"},
        names={
            "account": ("[a-z0-9]{3,24}", "3 to 24 small letters and digits"),
            "container": ("[a-z0-9](-?[a-z0-9]){2,62}", "3 to 63 small letters, digits and single '-'"),
        },
    ),
}


def check(option: str, store: Store, namespace: str) -> None:
    """Raise :class:`InvalidOption` for the first value that cannot work for pods of ``namespace``."""
    if isinstance(store, Volume):
        object_names.dns_subdomain(f"{option}.claim", store.claim)
    else:
        _check_bucket(option, store, namespace)
    if store.folder and not all(re.fullmatch(r"[A-Za-z0-9._-]+", part) and part.strip(".") for part in store.folder.split("/")):
        raise InvalidOption(f"{option}.folder", store.folder, "must be names with slashes between them, such as 'backups/postgres'")


def _check_bucket(option: str, store: Bucket, namespace: str) -> None:
    kind = _KINDS[type(store)]
    store.credentials.check_namespace(f"{option}.credentials", namespace)
    for field, key in kind.place.items():
        if getattr(store, field) is None and key not in store.credentials.keys:
            raise InvalidOption(f"{option}.{field}", None, f"must be given: Secret {store.credentials.name} has no key {key}")
    for field, (pattern, words) in kind.names.items():
        value = getattr(store, field)
        if value is not None and not re.fullmatch(pattern, value):
            raise InvalidOption(f"{option}.{field}", value, f"must be the {field}'s name: {words}")
    endpoint = _endpoint(store)
    if endpoint is not None:
        url = urlsplit(endpoint)
        in_path = isinstance(store, AzureBlob)  # an emulator has the account there
        if url.scheme not in ("http", "https") or not url.hostname or (url.path.strip("/") and not in_path) or url.query:
            raise InvalidOption(f"{option}.endpoint", endpoint, "must be the store's address alone, such as 'https://minio.storage:9000'")
    if isinstance(store, S3) and store.kms_key is not None and store.encryption != "aws:kms":
        raise InvalidOption(f"{option}.kms_key", store.kms_key, "needs encryption='aws:kms'")
    if isinstance(store, AzureBlob) and store.endpoint is not None and AZURE_KEY not in store.credentials.keys:
        raise InvalidOption(f"{option}.endpoint", store.endpoint, f"needs the account's key: Secret {store.credentials.name} has no key {AZURE_KEY}")


def place(store: Store, of: str) -> dict[str, str]:
    """What the container reads of a store. What is empty there stands in the Secret, or has a default.

    :param of: whose archive: the folder in the store's own.
    """
    given = attrs.asdict(store, filter=lambda field, _: field.name != "credentials")
    named = {field: value or "" for field, value in given.items()}
    provider = "volume" if isinstance(store, Volume) else _KINDS[type(store)].provider
    return named | {"folder": "/".join(part for part in (store.folder, of) if part), "provider": provider}


def egress(stores: list[Bucket]) -> list[dict[str, Any]]:
    """The way to the stores, whose addresses no selector can name, and to what gives pods an identity there."""
    ports = sorted({_port(store) for store in stores})
    asked = sorted({each for store in stores if _endpoint(store) is None for each in _KINDS[type(store)].identity})
    return [
        *([{"ports": tcp(*ports)}] if ports else []),
        *({"ports": tcp(port), "to": [{"ipBlock": {"cidr": address}}]} for address, port in asked),
    ]


def _endpoint(store: Bucket) -> str | None:
    return None if isinstance(store, Gcs) else store.endpoint


def _port(store: Bucket) -> int:
    url = urlsplit(_endpoint(store) or "https://cloud")
    return url.port or (80 if url.scheme == "http" else 443)
