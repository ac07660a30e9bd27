// An order service with idempotency keys, a saga and an outbox.
package main

import "lab/quorum"

const (
	provider = "n2"
	stock    = "n3"
	queue    = "n4"
	retryMs  = 100
)

// The messages to the services.
type (
	Reserve struct{ Order, Item string }
	Release struct{ Order string }
	Charge  struct {
		Order  string
		Amount int
		Key    string
	}
	Refund struct {
		Order  string
		Amount int
		Key    string
	}
	Publish struct{ Order, Item string }
	Ack     struct{ Order string }
)

// The messages from the services.
type (
	Reserved  struct{ Order string }
	SoldOut   struct{ Order string }
	Released  struct{ Order string }
	Charged   struct{ Order string }
	Declined  struct{ Order string }
	Refunded  struct{ Order string }
	Published struct{ Order string }
	Returned  struct{ Order string }
)

type Order struct {
	Client string
	ID     int
	Item   string
	Amount int
	// The step is the order's outbox: it says which message still has to go out.
	Step    string
	Outcome string
}

type Memory struct{}

type Disk struct {
	Orders quorum.Stored[map[string]Order]
}

type Server struct{ quorum.Node[Memory, Disk] }

func (s *Server) Start() {
	for _, name := range quorum.SortedKeys(s.Disk.Orders.Get()) {
		s.sendStep(name)
	}
}

func (s *Server) Request(client string, op quorum.Op) {
	if _, isKnown := s.Disk.Orders.Get()[op.Order]; isKnown {
		s.tell(op.Order)
		return
	}
	s.save(op.Order, Order{Client: client, ID: op.ID, Item: op.Item, Amount: op.Amount, Step: "reserve"})
	s.sendStep(op.Order)
}

func (s *Server) Message(from string, m any) {
	switch m := m.(type) {
	case Reserved:
		s.move(m.Order, "reserve", "charge", "")
	case SoldOut:
		s.move(m.Order, "reserve", "done", "sold-out")
	case Charged:
		s.move(m.Order, "charge", "publish", "confirmed")
	case Declined:
		s.move(m.Order, "charge", "release", "declined")
	case Published:
		s.move(m.Order, "publish", "done", "")
	case Returned:
		// Returned can overtake Published.
		s.move(m.Order, "publish", "refund", "")
		s.move(m.Order, "done", "refund", "")
		// The queue can only forget a return once the order has recorded it.
		s.Send(queue, Ack{Order: m.Order})
	case Refunded:
		s.move(m.Order, "refund", "release", "")
	case Released:
		s.move(m.Order, "release", "undone", "")
	}
}

// Timer gets the name of an order whose step has had no answer.
func (s *Server) Timer(name string) { s.sendStep(name) }

// move takes an order from one step to the next. If it's at another step, the message was a late one, or a copy.
func (s *Server) move(name, from, to, outcome string) {
	order := s.Disk.Orders.Get()[name]
	if order.Step != from {
		return
	}
	order.Step = to
	if outcome != "" {
		order.Outcome = outcome
	}
	s.save(name, order)
	s.sendStep(name)
	if outcome != "" {
		s.tell(name)
	}
}

func (s *Server) save(name string, order Order) {
	orders := s.Disk.Orders.Get()
	orders[name] = order
	s.Disk.Orders.Set(orders)
}

func (s *Server) sendStep(name string) {
	switch order := s.Disk.Orders.Get()[name]; order.Step {
	case "reserve":
		s.Send(stock, Reserve{Order: name, Item: order.Item})
	case "charge":
		s.Send(provider, Charge{Order: name, Amount: order.Amount, Key: "charge-" + name})
	case "publish":
		s.Send(queue, Publish{Order: name, Item: order.Item})
	case "refund":
		s.Send(provider, Refund{Order: name, Amount: order.Amount, Key: "refund-" + name})
	case "release":
		s.Send(stock, Release{Order: name})
	default:
		s.CancelTimer(name)
		return
	}
	s.SetTimer(name, retryMs)
}

func (s *Server) tell(name string) {
	if order := s.Disk.Orders.Get()[name]; order.Outcome != "" {
		s.Reply(order.Client, quorum.Reply{"id": order.ID, "value": order.Outcome})
	}
}

func main() {
	quorum.Run(&Server{}, Reserve{}, Release{}, Charge{}, Refund{}, Publish{}, Ack{},
		Reserved{}, SoldOut{}, Released{}, Charged{}, Declined{}, Refunded{}, Published{}, Returned{})
}
