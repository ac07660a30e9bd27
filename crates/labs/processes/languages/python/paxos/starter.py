"""A Paxos server, which is both a proposer and an acceptor.

To see what it does, call self.log() instead of print().
"""

from dataclasses import dataclass, field
from typing import Optional

from quorum import Node, Op, run


@dataclass
class Attempt:
    ballot: int
    value: str


@dataclass
class Memory:
    """A crash resets these fields. Each needs a type and a default. Use lists and dicts, not sets."""

    waiting: dict[str, int] = field(default_factory=dict)  # The ID of each waiting client's request.
    attempt: Optional[Attempt] = None


@dataclass
class Disk:
    """These fields survive a crash. Only an assignment writes one. A field can also hold a dataclass."""

    promised: int = 0
    round: int = 0


# Add the fields that your messages need. Send one with self.send(sender, Promise(m.ballot)).
@dataclass
class Prepare:
    ballot: int


@dataclass
class Promise:
    ballot: int


@dataclass
class Accept:
    ballot: int


@dataclass
class Accepted:
    ballot: int


class Server(Node):
    memory: Memory
    disk: Disk

    def request(self, client: str, op: Op) -> None:
        # op is Op(id=1, kind="propose", value="a").
        self.memory.waiting[client] = op.id
        ballot = self.next_ballot()
        self.memory.attempt = Attempt(ballot, op.value)
        self.broadcast(Prepare(ballot))

    def message(self, sender: str, m: object) -> None:
        if isinstance(m, Prepare):
            pass  # TODO: Answer with a Promise.
        elif isinstance(m, Promise):
            pass  # TODO: If self.is_majority(…), broadcast an Accept.
        elif isinstance(m, Accept):
            pass  # TODO: Answer with an Accepted.
        elif isinstance(m, Accepted):
            pass  # TODO: With a majority, call self.learn().

    def next_ballot(self) -> int:
        """The last digit is the server's number, so no two servers share a ballot."""
        self.disk.round = max(self.disk.round, self.disk.promised // 10) + 1
        return self.disk.round * 10 + int(self.id[1:])

    def learn(self, value: str) -> None:
        """Tells all waiting clients which value was chosen."""
        for client, request_id in self.memory.waiting.items():
            self.reply(client, id=request_id, value=value)
        self.memory.waiting = {}

    def broadcast(self, m: object) -> None:
        for server in self.servers:
            self.send(server, m)

    def is_majority(self, servers: list[str]) -> bool:
        return len(servers) > len(self.servers) / 2


if __name__ == "__main__":
    run(Server, Prepare, Promise, Accept, Accepted)  # List every message class here.
