"""A lock server that queues its clients."""

from dataclasses import dataclass, field

from quorum import Node, Op, run


@dataclass
class Lock:
    # queue[0] holds the lock, and the others wait for it.
    queue: list[str] = field(default_factory=list)
    last_id: dict[str, int] = field(default_factory=dict)


@dataclass
class Memory:
    pass


@dataclass
class Disk:
    lock: Lock = field(default_factory=Lock)


class Server(Node):
    memory: Memory
    disk: Disk

    def request(self, client: str, op: Op) -> None:
        lock = self.disk.lock
        is_new = op.id > lock.last_id.get(client, 0)
        if is_new:
            lock.last_id[client] = op.id
            if op.kind == "acquire":
                lock.queue.append(client)
            else:
                lock.queue = lock.queue[1:]
            self.disk.lock = lock

        holder = lock.queue[0] if lock.queue else None
        # The first reply could have been lost, so repeated requests get one too.
        if op.kind == "release" or holder == client:
            self.reply(client, ok=True)
        if op.kind == "release" and holder:
            self.reply(holder, id=lock.last_id[holder], ok=True)


if __name__ == "__main__":
    run(Server)
