// A key-value server that executes each request at most once.
package main

import "lab/quorum"

type Store struct {
	Values map[string]string
	LastID map[string]int
}

type Memory struct{}

type Disk struct {
	// One field, so that a crash can't separate a change from its ID.
	Store quorum.Stored[Store]
}

type Server struct{ quorum.Node[Memory, Disk] }

func (s *Server) Start() {}

func (s *Server) Request(client string, op quorum.Op) {
	store := s.Disk.Store.Get()
	isNew := op.ID > store.LastID[client]
	if isNew && op.Kind != "get" {
		if op.Kind == "append" {
			store.Values[op.Key] += op.Value
		} else {
			store.Values[op.Key] = op.Value
		}
		store.LastID[client] = op.ID
		s.Disk.Store.Set(store)
	}
	// Reading again does no harm, so there's no need to store replies.
	s.Reply(client, quorum.Reply{"value": store.Values[op.Key]})
}

func main() {
	quorum.Run(&Server{})
}
