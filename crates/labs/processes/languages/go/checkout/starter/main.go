// A shop's order service. To see what it does, call s.Log instead of fmt.Println.
package main

import "lab/quorum"

const (
	provider = "n2"
	stock    = "n3"
	queue    = "n4"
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
}

// Memory is erased by a crash. Start field names with a capital letter. Maps are ready to use.
// A map's order is random, so range over quorum.SortedKeys(m) instead.
type Memory struct {
	Orders map[string]Order
}

// Disk survives a crash. Read a field with s.Disk.Count.Get(), and write it with s.Disk.Count.Set(1).
// A field can also hold a slice, a map or a struct. After you change one, call Set.
type Disk struct {
	// Count quorum.Stored[int]
}

type Server struct{ quorum.Node[Memory, Disk] }

// Start is called when the server starts, and again after every crash.
func (s *Server) Start() {}

// Request gets an order:
//
//	quorum.Op{ID: 1, Kind: "order", Order: "c1-1", Item: "book", Amount: 20}
func (s *Server) Request(client string, op quorum.Op) {
	s.Memory.Orders[op.Order] = Order{Client: client, ID: op.ID, Item: op.Item, Amount: op.Amount}
	s.Send(stock, Reserve{Order: op.Order, Item: op.Item})
}

// Message gets the messages from the services.
func (s *Server) Message(from string, m any) {
	// TODO: This only works if every message arrives exactly once.
	switch m := m.(type) {
	case Reserved:
		s.Send(provider, Charge{Order: m.Order, Amount: s.Memory.Orders[m.Order].Amount})
	case Charged:
		order := s.Memory.Orders[m.Order]
		s.Send(queue, Publish{Order: m.Order, Item: order.Item})
		s.Reply(order.Client, quorum.Reply{"id": order.ID, "value": "confirmed"})
	}
}

// Timer gets the name from s.SetTimer(name, ms).
func (s *Server) Timer(name string) {}

func main() {
	quorum.Run(&Server{}, Reserve{}, Release{}, Charge{}, Refund{}, Publish{}, Ack{},
		Reserved{}, SoldOut{}, Released{}, Charged{}, Declined{}, Refunded{}, Published{}, Returned{})
}
