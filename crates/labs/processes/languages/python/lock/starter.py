"""A lock server. To see what it does, call self.log() instead of print()."""

from dataclasses import dataclass, field  # noqa: F401 (you need `field` for lists and dicts)

from quorum import Node, Op, run


@dataclass
class Memory:
    """A crash resets these fields. Each needs a type and a default. Use lists and dicts, not sets."""


@dataclass
class Disk:
    """These fields survive a crash. Only an assignment writes one, such as `self.disk.count += 1`.

    A field can also hold a list, a dict or a dataclass. After you change one, assign it to the field again.
    """

    # count: int = 0
    # names: list[str] = field(default_factory=list)


class Server(Node):
    memory: Memory
    disk: Disk

    def start(self) -> None:
        """Called when the server starts, and again after every crash."""

    def request(self, client: str, op: Op) -> None:
        # op is one of these:
        #   Op(id=1, kind="acquire")
        #   Op(id=2, kind="release")
        # To answer an earlier request, add its ID: self.reply(client, id=1, ok=True).

        # TODO: This gives the lock to every client that asks.
        self.reply(client, ok=True)


if __name__ == "__main__":
    run(Server)
