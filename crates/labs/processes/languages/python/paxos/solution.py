"""Single-decree Paxos, from Lamport's "Paxos Made Simple", §2.2.

Every server is both a proposer and an acceptor.
"""

from dataclasses import dataclass, field
from typing import Optional

from quorum import Node, Op, run


@dataclass(frozen=True)
class Proposal:
    ballot: int = 0
    value: str = ""


@dataclass
class Attempt:
    ballot: int
    best: Proposal
    promises: list[str] = field(default_factory=list)
    accepts: list[str] = field(default_factory=list)


@dataclass
class Memory:
    waiting: dict[str, int] = field(default_factory=dict)  # The ID of each waiting client's request.
    attempt: Optional[Attempt] = None


@dataclass
class Disk:
    promised: int = 0
    accepted: Proposal = field(default_factory=Proposal)
    round: int = 0


@dataclass
class Prepare:
    ballot: int


@dataclass
class Promise:
    ballot: int
    accepted: Proposal


@dataclass
class Accept:
    ballot: int
    value: str


@dataclass
class Accepted:
    ballot: int


class Server(Node):
    memory: Memory
    disk: Disk

    def request(self, client: str, op: Op) -> None:
        self.memory.waiting[client] = op.id
        ballot = self.next_ballot()
        self.memory.attempt = Attempt(ballot, best=Proposal(0, op.value))
        self.broadcast(Prepare(ballot))

    def message(self, sender: str, m: object) -> None:
        attempt = self.memory.attempt
        if isinstance(m, Prepare):
            self.on_prepare(sender, m)
        elif isinstance(m, Accept):
            self.on_accept(sender, m)
        elif isinstance(m, Promise) and attempt and m.ballot == attempt.ballot:
            self.on_promise(sender, m, attempt)
        elif isinstance(m, Accepted) and attempt and m.ballot == attempt.ballot:
            self.on_accepted(sender, attempt)

    # Phase 1b
    def on_prepare(self, sender: str, m: Prepare) -> None:
        if m.ballot < self.disk.promised:
            return
        self.disk.promised = m.ballot
        self.send(sender, Promise(m.ballot, self.disk.accepted))

    # Phase 2a
    def on_promise(self, sender: str, m: Promise, attempt: Attempt) -> None:
        if self.is_majority(attempt.promises):
            return
        if sender not in attempt.promises:
            attempt.promises.append(sender)
        if m.accepted.ballot > attempt.best.ballot:
            attempt.best = m.accepted
        if self.is_majority(attempt.promises):
            self.broadcast(Accept(m.ballot, attempt.best.value))

    # Phase 2b
    def on_accept(self, sender: str, m: Accept) -> None:
        if self.disk.promised > m.ballot:
            return
        self.disk.promised = m.ballot
        self.disk.accepted = Proposal(m.ballot, m.value)
        self.send(sender, Accepted(m.ballot))

    def on_accepted(self, sender: str, attempt: Attempt) -> None:
        if sender not in attempt.accepts:
            attempt.accepts.append(sender)
        if self.is_majority(attempt.accepts):
            self.learn(attempt.best.value)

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
    run(Server, Prepare, Promise, Accept, Accepted)
