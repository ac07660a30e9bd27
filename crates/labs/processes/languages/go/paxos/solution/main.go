// Single-decree Paxos, from Lamport's "Paxos Made Simple", §2.2.
// Every server is both a proposer and an acceptor.
package main

import "lab/quorum"

type Proposal struct {
	Ballot int
	Value  string
}

type Attempt struct {
	Ballot   int
	Best     Proposal
	Promises map[string]bool
	Accepts  map[string]bool
}

type Memory struct {
	Waiting map[string]int // The ID of each waiting client's request.
	Attempt Attempt
}

type Disk struct {
	Promised quorum.Stored[int]
	Accepted quorum.Stored[Proposal]
	Round    quorum.Stored[int]
}

type (
	Prepare struct{ Ballot int }
	Promise struct {
		Ballot   int
		Accepted Proposal
	}
	Accept struct {
		Ballot int
		Value  string
	}
	Accepted struct{ Ballot int }
)

type Server struct{ quorum.Node[Memory, Disk] }

func (s *Server) Start() {}

func (s *Server) Request(client string, op quorum.Op) {
	s.Memory.Waiting[client] = op.ID
	ballot := s.nextBallot()
	s.Memory.Attempt = Attempt{Ballot: ballot, Best: Proposal{Value: op.Value}}
	s.broadcast(Prepare{Ballot: ballot})
}

func (s *Server) Message(from string, m any) {
	switch m := m.(type) {
	case Prepare:
		s.onPrepare(from, m)
	case Promise:
		s.onPromise(from, m)
	case Accept:
		s.onAccept(from, m)
	case Accepted:
		s.onAccepted(from, m)
	}
}

// onPrepare is phase 1b.
func (s *Server) onPrepare(from string, m Prepare) {
	if m.Ballot < s.Disk.Promised.Get() {
		return
	}
	s.Disk.Promised.Set(m.Ballot)
	s.Send(from, Promise{Ballot: m.Ballot, Accepted: s.Disk.Accepted.Get()})
}

// onPromise is phase 2a.
func (s *Server) onPromise(from string, m Promise) {
	attempt := &s.Memory.Attempt
	if m.Ballot != attempt.Ballot || s.isMajority(attempt.Promises) {
		return
	}
	attempt.Promises[from] = true
	if m.Accepted.Ballot > attempt.Best.Ballot {
		attempt.Best = m.Accepted
	}
	if s.isMajority(attempt.Promises) {
		s.broadcast(Accept{Ballot: m.Ballot, Value: attempt.Best.Value})
	}
}

// onAccept is phase 2b.
func (s *Server) onAccept(from string, m Accept) {
	if s.Disk.Promised.Get() > m.Ballot {
		return
	}
	s.Disk.Promised.Set(m.Ballot)
	s.Disk.Accepted.Set(Proposal(m))
	s.Send(from, Accepted{Ballot: m.Ballot})
}

func (s *Server) onAccepted(from string, m Accepted) {
	attempt := &s.Memory.Attempt
	if m.Ballot != attempt.Ballot {
		return
	}
	attempt.Accepts[from] = true
	if s.isMajority(attempt.Accepts) {
		s.learn(attempt.Best.Value)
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
	quorum.Run(&Server{}, Prepare{}, Promise{}, Accept{}, Accepted{})
}
