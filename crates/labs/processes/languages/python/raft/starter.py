"""A Raft server. To see what it does, call self.log() instead of print().

The stage shows self.memory.role and self.disk.term.
"""

from dataclasses import dataclass, field  # noqa: F401 (you need `field` for lists and dicts)
from typing import Optional

from quorum import Node, Op, run


@dataclass
class Memory:
    """A crash resets these fields. Each needs a type and a default. Use lists and dicts, not sets."""

    role: str = "follower"
    # names: list[str] = field(default_factory=list)


@dataclass
class Disk:
    """These fields survive a crash. Only an assignment writes one, so use `self.disk.log += [entry]`, not append().

    The tests run faster if your class for entries is a @dataclass(frozen=True).
    """

    term: int = 0
    voted_for: Optional[str] = None


@dataclass
class Message:
    """Every message carries the sender's term."""

    term: int


# Add the fields that your messages need. Send one with self.send(to, Vote(self.disk.term)).
# self.id is this server, self.peers are the others, and self.servers are all of them.
@dataclass
class RequestVote(Message):
    pass


@dataclass
class Vote(Message):
    pass


@dataclass
class AppendEntries(Message):
    pass


class Server(Node):
    memory: Memory
    disk: Disk

    def start(self) -> None:
        """Called when the server starts, and again after every crash."""
        self.set_timer("election", 150, 300)

    def timer(self, name: str) -> None:
        """Gets the name from self.set_timer(name, ms). self.cancel_timer(name) stops a timer."""
        if name == "election":
            pass  # TODO: Start a new term, and ask for votes.
        elif name == "heartbeat":
            pass  # TODO: As the leader, send an AppendEntries.

    def message(self, sender: str, m: Message) -> None:
        # TODO: With a higher term, become a follower.
        if isinstance(m, RequestVote):
            pass  # TODO: Send a Vote, but only once per term.
        elif isinstance(m, Vote):
            pass  # TODO: With a majority, become the leader.
        elif isinstance(m, AppendEntries):
            pass  # TODO: Restart the election timer.

    def request(self, client: str, op: Op) -> None:
        # op is Op(id=1, kind="find-leader").
        if self.memory.role == "leader":
            self.reply(client, term=self.disk.term)


if __name__ == "__main__":
    run(Server, RequestVote, Vote, AppendEntries)  # List every message class here.
