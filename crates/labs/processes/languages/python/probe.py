"""The server that `quorum node check` expects."""

from dataclasses import dataclass, field

from quorum import Node, Op, run


@dataclass
class Memory:
    seen: list[str] = field(default_factory=list)


@dataclass
class Disk:
    count: int = 0
    last: str = ""


@dataclass
class Ping:
    n: int


@dataclass
class Pong:
    n: int


class Server(Node):
    memory: Memory
    disk: Disk

    def start(self) -> None:
        self.set_timer("tick", 10, 20)

    def timer(self, name: str) -> None:
        if name == "fail":
            raise RuntimeError("on purpose")
        for peer in self.peers:
            self.send(peer, Ping(len(self.servers)))
        self.set_timer(name, 30)

    def message(self, sender: str, m: object) -> None:
        self.memory.seen.append(sender)
        if isinstance(m, Pong):
            self.reply("c2", id=m.n, value=self.id)
        elif isinstance(m, Ping):
            self.disk.count += m.n
            self.send(sender, Pong(self.disk.count))
            self.disk.last = sender
            self.cancel_timer("tick")

    def request(self, client: str, op: Op) -> None:
        self.log(op.value)
        self.reply(client, value=op.value)


if __name__ == "__main__":
    run(Server, Ping, Pong)
