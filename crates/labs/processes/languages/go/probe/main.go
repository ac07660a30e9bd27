// The server that `quorum node check` expects.
package main

import "lab/quorum"

type Memory struct{ Seen []string }

type Disk struct {
	Count quorum.Stored[int]
	Last  quorum.Stored[string]
}

type (
	Ping struct{ N int }
	Pong struct{ N int }
)

type Server struct{ quorum.Node[Memory, Disk] }

func (s *Server) Start() {
	s.Memory.Seen = []string{}
	s.SetRandomTimer("tick", 10, 20)
}

func (s *Server) Timer(name string) {
	if name == "fail" {
		panic("on purpose")
	}
	for _, peer := range s.Peers {
		s.Send(peer, Ping{N: len(s.Servers)})
	}
	s.SetTimer(name, 30)
}

func (s *Server) Message(from string, m any) {
	s.Memory.Seen = append(s.Memory.Seen, from)
	switch m := m.(type) {
	case Pong:
		s.Reply("c2", quorum.Reply{"id": m.N, "value": s.ID})
	case Ping:
		s.Disk.Count.Set(s.Disk.Count.Get() + m.N)
		s.Send(from, Pong{N: s.Disk.Count.Get()})
		s.Disk.Last.Set(from)
		s.CancelTimer("tick")
	}
}

func (s *Server) Request(client string, op quorum.Op) {
	s.Log(op.Value)
	s.Reply(client, quorum.Reply{"value": op.Value})
}

func main() {
	quorum.Run(&Server{}, Ping{}, Pong{})
}
