"""A key-value server. To see what it does, call self.log() instead of print()."""

from dataclasses import dataclass, field

from quorum import Node, Op, run


@dataclass
class Memory:
    """A crash resets these fields. Each needs a type and a default. Use lists and dicts, not sets."""

    values: dict[str, str] = field(default_factory=dict)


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
        #   Op(id=1, kind="get", key="x")
        #   Op(id=2, kind="put", key="x", value="a")
        #   Op(id=3, kind="append", key="x", value="b")
        values = self.memory.values
        if op.kind == "put":
            values[op.key] = op.value
        # TODO: append
        self.reply(client, value=values.get(op.key))


if __name__ == "__main__":
    run(Server)
