"""A shop's order service. To see what it does, call self.log() instead of print()."""

from dataclasses import dataclass, field

from quorum import Node, Op, run

PROVIDER = "n2"
STOCK = "n3"
QUEUE = "n4"


@dataclass
class Reserve:
    order: str
    item: str


@dataclass
class Release:
    order: str


@dataclass
class Charge:
    order: str
    amount: int
    key: str = ""


@dataclass
class Refund:
    order: str
    amount: int
    key: str = ""


@dataclass
class Publish:
    order: str
    item: str


@dataclass
class Ack:
    order: str


@dataclass
class Answer:
    """A message from a service. Its class says what has happened."""

    order: str


@dataclass
class Reserved(Answer):
    pass


@dataclass
class SoldOut(Answer):
    pass


@dataclass
class Released(Answer):
    pass


@dataclass
class Charged(Answer):
    pass


@dataclass
class Declined(Answer):
    pass


@dataclass
class Refunded(Answer):
    pass


@dataclass
class Published(Answer):
    pass


@dataclass
class Returned(Answer):
    pass


@dataclass
class Order:
    client: str
    id: int
    item: str
    amount: int


@dataclass
class Memory:
    """A crash resets these fields. Each needs a type and a default. Use lists and dicts, not sets."""

    orders: dict[str, Order] = field(default_factory=dict)


@dataclass
class Disk:
    """These fields survive a crash. Only an assignment writes one, such as `self.disk.count += 1`.

    A field can also hold a list, a dict or a dataclass. After you change one, assign it to the field again.
    """

    # count: int = 0


class Server(Node):
    memory: Memory
    disk: Disk

    def start(self) -> None:
        """Called when the server starts, and again after every crash."""

    def request(self, client: str, op: Op) -> None:
        # op looks like this:
        #   Op(id=1, kind="order", order="c1-1", item="book", amount=20)
        self.memory.orders[op.order] = Order(client, op.id, op.item, op.amount)
        self.send(STOCK, Reserve(op.order, op.item))

    def message(self, sender: str, m: Answer) -> None:
        # TODO: This only works if every message arrives exactly once.
        order = self.memory.orders[m.order]
        if isinstance(m, Reserved):
            self.send(PROVIDER, Charge(m.order, order.amount))
        elif isinstance(m, Charged):
            self.send(QUEUE, Publish(m.order, order.item))
            self.reply(order.client, id=order.id, value="confirmed")

    def timer(self, name: str) -> None:
        """Gets the name from self.set_timer(name, ms)."""


if __name__ == "__main__":
    run(Server, Reserve, Release, Charge, Refund, Publish, Ack, *Answer.__subclasses__())
