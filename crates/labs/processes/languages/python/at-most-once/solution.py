"""A key-value server that executes each request at most once."""

from dataclasses import dataclass, field

from quorum import Node, Op, run


@dataclass
class Store:
    values: dict[str, str] = field(default_factory=dict)
    last_id: dict[str, int] = field(default_factory=dict)


@dataclass
class Memory:
    pass


@dataclass
class Disk:
    # One field, so that a crash can't separate a change from its ID.
    store: Store = field(default_factory=Store)


class Server(Node):
    memory: Memory
    disk: Disk

    def request(self, client: str, op: Op) -> None:
        store = self.disk.store
        is_new = op.id > store.last_id.get(client, 0)
        if is_new and op.kind != "get":
            old = store.values.get(op.key, "") if op.kind == "append" else ""
            store.values[op.key] = old + op.value
            store.last_id[client] = op.id
            self.disk.store = store
        # Reading again does no harm, so there's no need to store replies.
        self.reply(client, value=store.values.get(op.key))


if __name__ == "__main__":
    run(Server)
