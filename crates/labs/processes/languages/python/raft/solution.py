"""A key-value store on Raft, from Figure 2 of Ongaro and Ousterhout's paper.

As in the paper, the first entry has index 1. So entry i is log[i - 1].
"""

from dataclasses import dataclass, field
from typing import Optional

from quorum import Node, Op, run

MAX_ENTRIES_PER_MESSAGE = 50


@dataclass(frozen=True)
class Entry:
    term: int
    client: str
    op: Op


@dataclass
class Memory:
    role: str = "follower"
    commit_index: int = 0
    values: dict[str, str] = field(default_factory=dict)  # The values are rebuilt from the log after a crash.
    last_id: dict[str, int] = field(default_factory=dict)
    votes: list[str] = field(default_factory=list)
    next_index: dict[str, int] = field(default_factory=dict)
    match_index: dict[str, int] = field(default_factory=dict)


@dataclass
class Disk:
    term: int = 0
    voted_for: Optional[str] = None
    log: list[Entry] = field(default_factory=list)


@dataclass
class Message:
    """Every message carries the sender's term."""

    term: int


@dataclass
class RequestVote(Message):
    last_index: int
    last_term: int


@dataclass
class Vote(Message):
    pass


@dataclass
class AppendEntries(Message):
    prev_index: int
    prev_term: int
    entries: list[Entry]
    commit_index: int


@dataclass
class AppendResult(Message):
    ok: bool
    index: int


@dataclass
class NewerTerm(Message):
    pass


class Server(Node):
    memory: Memory
    disk: Disk

    def start(self) -> None:
        self.reset_election_timer()

    def timer(self, name: str) -> None:
        if name == "election":
            self.start_election()
        elif self.memory.role == "leader":
            self.replicate()

    def message(self, sender: str, m: Message) -> None:
        if m.term > self.disk.term:
            # The term comes first. A crash in between must not allow a second vote.
            self.disk.term = m.term
            self.disk.voted_for = None
            if self.memory.role == "leader":
                self.reset_election_timer()
            self.memory.role = "follower"
        if m.term < self.disk.term:
            self.send(sender, NewerTerm(self.disk.term))
        elif isinstance(m, RequestVote):
            self.on_request_vote(sender, m)
        elif isinstance(m, Vote):
            self.on_vote(sender)
        elif isinstance(m, AppendEntries):
            self.on_append_entries(sender, m)
        elif isinstance(m, AppendResult):
            self.on_append_result(sender, m)

    def request(self, client: str, op: Op) -> None:
        if self.memory.role != "leader":
            return
        if op.kind == "find-leader":
            self.reply(client, term=self.disk.term)
            return
        # Reads go through the log too, so an old leader can't answer them (§8).
        self.disk.log += [Entry(self.disk.term, client, op)]
        self.replicate()

    # Leader election (§5.2)

    def reset_election_timer(self) -> None:
        self.set_timer("election", 150, 300)

    def start_election(self) -> None:
        self.disk.term += 1
        self.disk.voted_for = self.id
        self.memory.role = "candidate"
        self.memory.votes = [self.id]
        self.reset_election_timer()
        last_index = len(self.disk.log)
        for peer in self.peers:
            self.send(peer, RequestVote(self.disk.term, last_index, self.term_at(last_index)))

    def on_request_vote(self, sender: str, m: RequestVote) -> None:
        # Only vote for a log that's at least as up-to-date as this one (§5.4.1).
        last_index = len(self.disk.log)
        if (m.last_term, m.last_index) < (self.term_at(last_index), last_index):
            return
        if self.disk.voted_for not in (None, sender):
            return
        self.disk.voted_for = sender
        self.reset_election_timer()
        self.send(sender, Vote(self.disk.term))

    def on_vote(self, sender: str) -> None:
        memory = self.memory
        if memory.role != "candidate" or sender in memory.votes:
            return
        memory.votes.append(sender)
        if len(memory.votes) > len(self.servers) / 2:
            memory.role = "leader"
            memory.next_index = dict.fromkeys(self.peers, len(self.disk.log) + 1)
            memory.match_index = dict.fromkeys(self.peers, 0)
            self.cancel_timer("election")
            self.replicate()

    # Log replication (§5.3)

    def replicate(self) -> None:
        for peer in self.peers:
            self.send_entries(peer)
        self.set_timer("heartbeat", 75)

    def send_entries(self, peer: str) -> None:
        prev_index = self.memory.next_index[peer] - 1
        entries = self.disk.log[prev_index : prev_index + MAX_ENTRIES_PER_MESSAGE]
        m = AppendEntries(self.disk.term, prev_index, self.term_at(prev_index), entries, self.memory.commit_index)
        self.send(peer, m)

    def on_append_entries(self, sender: str, m: AppendEntries) -> None:
        self.memory.role = "follower"
        self.reset_election_timer()
        if self.term_at(m.prev_index) != m.prev_term:
            index = min(m.prev_index - 1, len(self.disk.log))
            self.send(sender, AppendResult(self.disk.term, ok=False, index=index))
            return
        for i, entry in enumerate(m.entries):
            # Only truncate at a conflict. The message could be an old one.
            if self.term_at(m.prev_index + i + 1) != entry.term:
                self.disk.log = self.disk.log[: m.prev_index + i] + m.entries[i:]
                break
        index = m.prev_index + len(m.entries)
        self.commit(min(m.commit_index, index))
        self.send(sender, AppendResult(self.disk.term, ok=True, index=index))

    def on_append_result(self, sender: str, m: AppendResult) -> None:
        memory = self.memory
        if memory.role != "leader" or m.index < memory.match_index[sender]:
            return
        if not m.ok:
            if m.index + 1 < memory.next_index[sender]:
                memory.next_index[sender] = m.index + 1
                self.send_entries(sender)
            return
        memory.match_index[sender] = m.index
        memory.next_index[sender] = m.index + 1
        copies = 1 + sum(index >= m.index for index in memory.match_index.values())
        # Only count the copies of an entry from the current term (§5.4.2).
        if m.index > memory.commit_index and copies > len(self.servers) / 2 and self.term_at(m.index) == self.disk.term:
            self.commit(m.index)

    # The state machine

    def commit(self, index: int) -> None:
        memory = self.memory
        while memory.commit_index < index:
            entry = self.disk.log[memory.commit_index]
            memory.commit_index += 1
            client, op = entry.client, entry.op
            # A repeated request can be in the log twice (§8).
            is_new = op.id > memory.last_id.get(client, 0)
            if is_new and op.kind != "get":
                old = memory.values.get(op.key, "") if op.kind == "append" else ""
                memory.values[op.key] = old + op.value
                memory.last_id[client] = op.id
            # A new leader commits many old entries at once. Those don't need a reply.
            if memory.role == "leader" and entry.term == self.disk.term:
                self.reply(client, id=op.id, value=memory.values.get(op.key))

    def term_at(self, index: int) -> int:
        """Returns -1 after the end of the log."""
        if index == 0:
            return 0
        return self.disk.log[index - 1].term if index <= len(self.disk.log) else -1


if __name__ == "__main__":
    run(Server, RequestVote, Vote, AppendEntries, AppendResult, NewerTerm)
