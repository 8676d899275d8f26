"""What a change of an object comes to once it is applied: the words of ``sosctl diff``, and the shape of its table."""

from __future__ import annotations

from enum import IntEnum

from attrs import frozen


class Consequence(IntEnum):
    """What a change comes to, the worse the higher. :attr:`word` is how commands and reports spell it."""

    NONE = 0
    RELOAD = 1
    RESTART = 2
    RECREATE = 3
    FORBIDDEN = 4
    REMOVAL = 5
    DATA_LOSS = 6
    SECRET = 7

    @property
    def word(self) -> str:
        return self.name.lower().replace("_", "-")

    @property
    def meaning(self) -> str:
        return _MEANING[self]

    @property
    def exit_code(self) -> int:
        """Apart from 0, 1 and 2, which mean success, a crash and unusable input."""
        return 10 + self.value


_MEANING = {
    Consequence.NONE: "nothing that runs changes",
    Consequence.RELOAD: "takes effect at once, without a restart",
    Consequence.RESTART: "pods, or the servers in them, restart, one after the other where there are several",
    Consequence.RECREATE: "takes effect only when something is re-created by hand: pods, a volume or the object",
    Consequence.FORBIDDEN: "the API server refuses it",
    Consequence.REMOVAL: "something goes that runs or is used; with pruning at once, with plain kubectl apply when somebody deletes it",
    Consequence.DATA_LOSS: "data may be lost or no longer be seen",
    Consequence.SECRET: "a Secret with values stands in the manifests, and so in version control",
}


@frozen(kw_only=True)
class Row:
    """One line of the table. Of all rows that match a change, the first counts.

    :param id: its name, in reports and tests.
    :param kinds: ``group/Kind``, with ``*`` for any; the core group is empty: ``/Service``.
    :param fields: paths of fields, their steps apart by blanks: ``*`` stands for part of a step, ``[]`` for an element of a list, a last
        ``**`` for the field itself and everything below. For an object as a whole: ``+`` where it is new, ``-`` where it is gone.
    :param when: name of a condition in ``CONDITIONS`` (``sosctl diff``), or of the engine's own, that must hold besides.
    :param consequence: what the change comes to.
    :param refused: whether the API server refuses the update; what is called forbidden always is.
    :param uncertain: name of a condition. Where it holds, the input does not say whether the API server refuses the update.
    :param why: one sentence; ``{readers}`` is replaced by the pods that read a ConfigMap or Secret, ``{meant}`` by a misspelt field and the right one.
    :param source: where that is written.
    """

    id: str
    kinds: tuple[str, ...]
    fields: tuple[str, ...]
    consequence: Consequence
    why: str
    source: str
    when: str = ""
    refused: bool = False
    uncertain: str = ""
