"""An order service with idempotency keys, a saga and an outbox."""

from dataclasses import dataclass, field

from quorum import Node, Op, run

PROVIDER = "n2"
STOCK = "n3"
QUEUE = "n4"
RETRY_MS = 100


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


# For a step and a message that ends it: the next step, and what to tell the customer.
NEXT: dict[tuple[str, type[Answer]], tuple[str, str]] = {
    ("reserve", Reserved): ("charge", ""),
    ("reserve", SoldOut): ("done", "sold-out"),
    ("charge", Charged): ("publish", "confirmed"),
    ("charge", Declined): ("release", "declined"),
    ("publish", Published): ("done", ""),
    # Returned can overtake Published.
    ("publish", Returned): ("refund", ""),
    ("done", Returned): ("refund", ""),
    ("refund", Refunded): ("release", ""),
    ("release", Released): ("undone", ""),
}


@dataclass
class Order:
    client: str
    id: int
    item: str
    amount: int
    # The step is the order's outbox: it says which message still has to go out.
    step: str = "reserve"
    outcome: str = ""


@dataclass
class Memory:
    pass


@dataclass
class Disk:
    orders: dict[str, Order] = field(default_factory=dict)


class Server(Node):
    memory: Memory
    disk: Disk

    def start(self) -> None:
        for name in self.disk.orders:
            self.send_step(name)

    def request(self, client: str, op: Op) -> None:
        if op.order in self.disk.orders:
            self.tell(op.order)
        else:
            self.disk.orders |= {op.order: Order(client, op.id, op.item, op.amount)}
            self.send_step(op.order)

    def message(self, sender: str, m: Answer) -> None:
        order = self.disk.orders[m.order]
        # A message that doesn't belong to the order's step is a late one, or a copy.
        if change := NEXT.get((order.step, type(m))):
            order.step, outcome = change
            order.outcome = outcome or order.outcome
            self.disk.orders |= {m.order: order}
            self.send_step(m.order)
            if outcome:
                self.tell(m.order)
        # The queue can only forget a return once the order has recorded it.
        if isinstance(m, Returned):
            self.send(QUEUE, Ack(m.order))

    def timer(self, name: str) -> None:
        """Gets the name of an order whose step has had no answer."""
        self.send_step(name)

    def send_step(self, name: str) -> None:
        order = self.disk.orders[name]
        if order.step == "reserve":
            self.send(STOCK, Reserve(name, order.item))
        elif order.step == "charge":
            self.send(PROVIDER, Charge(name, order.amount, key=f"charge-{name}"))
        elif order.step == "publish":
            self.send(QUEUE, Publish(name, order.item))
        elif order.step == "refund":
            self.send(PROVIDER, Refund(name, order.amount, key=f"refund-{name}"))
        elif order.step == "release":
            self.send(STOCK, Release(name))
        else:
            self.cancel_timer(name)
            return
        self.set_timer(name, RETRY_MS)

    def tell(self, name: str) -> None:
        order = self.disk.orders[name]
        if order.outcome:
            self.reply(order.client, id=order.id, value=order.outcome)


if __name__ == "__main__":
    run(Server, Reserve, Release, Charge, Refund, Publish, Ack, *Answer.__subclasses__())
