"""What a client gets to verify a server by."""

from __future__ import annotations

import re

from sos_constructs import ServerCa

import pytest

SECRETS = ["orders-tls", "x" * 60, "x" * 61, "x" * 62, "a.b", "a.c"]
"""Also names that no volume can have behind ``ca-``: too long, or with a dot."""


@pytest.mark.parametrize("name", [None, "mine"])
def test_the_file_is_where_volume_and_mount_put_it(name: str | None):
    ca = ServerCa(secret="orders-tls")
    volume, mount = ca.volume(name), ca.mount(name)
    (item,) = volume["secret"]["items"]
    assert volume["name"] == mount["name"] == (name or ca.volume_name)
    assert (f"{mount['mountPath']}/{item['path']}", mount["readOnly"]) == (ca.file, True)


def test_any_secret_gives_a_volume_and_a_folder_of_its_own():
    made = [ServerCa(secret=secret).beside() for secret in SECRETS]
    assert all(re.fullmatch(r"[a-z0-9-]{1,63}", each.volume_name) for each in made)
    assert len({each.volume_name for each in made}) == len({each.mount_dir for each in made}) == len(SECRETS)
    assert [each.secret in each.volume_name for each in made] == [True, True, False, False, False, False], "readable where it can be"
