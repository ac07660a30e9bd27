"""A MapReduce coordinator that hands out late tasks again."""

from dataclasses import dataclass, field

from quorum import Node, Op, run


@dataclass(frozen=True)
class Task:
    type: str
    index: int

    @property
    def name(self) -> str:
        return f"{self.type}-{self.index}"


TASKS = (Task("map", 0), Task("map", 1), Task("map", 2), Task("reduce", 0), Task("reduce", 1))
TIMEOUT_MS = 500


@dataclass
class Memory:
    # After a crash, it's safe to hand the running tasks out again.
    running: dict[str, bool] = field(default_factory=dict)


@dataclass
class Disk:
    # A set of names, so a second report of the same task changes nothing.
    finished: dict[str, bool] = field(default_factory=dict)


class Server(Node):
    memory: Memory
    disk: Disk

    def request(self, client: str, op: Op) -> None:
        if op.kind == "finished":
            self.disk.finished |= {Task(op.type, op.index).name: True}
            self.reply(client, ok=True)
            return

        unfinished = [task for task in TASKS if task.name not in self.disk.finished]
        if not unfinished:
            self.reply(client, type="done")
            return

        for task in unfinished:
            # While a map is unfinished, the reduces have to wait.
            if task.type == unfinished[0].type and task.name not in self.memory.running:
                self.memory.running[task.name] = True
                self.set_timer(task.name, TIMEOUT_MS)
                self.reply(client, type=task.type, index=task.index)
                return
        self.reply(client, ok=False)

    def timer(self, name: str) -> None:
        """Gets the name of a task whose worker might be dead."""
        self.memory.running.pop(name, None)


if __name__ == "__main__":
    run(Server)
