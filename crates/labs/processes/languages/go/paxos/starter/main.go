// A Paxos server, which is both a proposer and an acceptor.
// To see what it does, call s.Log instead of fmt.Println.
package main

import "lab/quorum"

type Attempt struct {
	Ballot int
	Value  string
}

// Memory is erased by a crash. Start field names with a capital letter. Maps are ready to use.
type Memory struct {
	Waiting map[string]int // The ID of each waiting client's request.
	Attempt Attempt
}

// Disk survives a crash. Read a field with Get, and write it with Set. A field can also hold a struct.
type Disk struct {
	Promised quorum.Stored[int]
	Round    quorum.Stored[int]
}

// Add the fields that your messages need. Send one with s.Send(from, Promise{Ballot: m.Ballot}).
type (
	Prepare  struct{ Ballot int }
	Promise  struct{ Ballot int }
	Accept   struct{ Ballot int }
	Accepted struct{ Ballot int }
)

type Server struct{ quorum.Node[Memory, Disk] }

// Start is called when the server starts, and again after every crash.
func (s *Server) Start() {}

// Request gets quorum.Op{ID: 1, Kind: "propose", Value: "a"}.
func (s *Server) Request(client string, op quorum.Op) {
	s.Memory.Waiting[client] = op.ID
	ballot := s.nextBallot()
	s.Memory.Attempt = Attempt{Ballot: ballot, Value: op.Value}
	s.broadcast(Prepare{Ballot: ballot})
}

func (s *Server) Message(from string, m any) {
	switch m := m.(type) {
	case Prepare:
	// TODO: Answer with a Promise.
	case Promise:
	// TODO: If s.isMajority(…), broadcast an Accept.
	case Accept:
	// TODO: Answer with an Accepted.
	case Accepted:
	// TODO: With a majority, call s.learn.
	default:
		s.Log("There's no case for this message:", m)
	}
}

// nextBallot ends each ballot with the server's number, so no two servers share one.
func (s *Server) nextBallot() int {
	round := s.Disk.Round.Get()
	if seen := s.Disk.Promised.Get() / 10; seen > round {
		round = seen
	}
	s.Disk.Round.Set(round + 1)
	return s.Disk.Round.Get()*10 + int(s.ID[1]-'0')
}

// learn tells all waiting clients which value was chosen.
func (s *Server) learn(value string) {
	for _, client := range quorum.SortedKeys(s.Memory.Waiting) {
		s.Reply(client, quorum.Reply{"id": s.Memory.Waiting[client], "value": value})
		delete(s.Memory.Waiting, client)
	}
}

func (s *Server) broadcast(m any) {
	for _, server := range s.Servers {
		s.Send(server, m)
	}
}

func (s *Server) isMajority(servers map[string]bool) bool {
	return len(servers) > len(s.Servers)/2
}

func main() {
	// List every message type here.
	quorum.Run(&Server{}, Prepare{}, Promise{}, Accept{}, Accepted{})
}
