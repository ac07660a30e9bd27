// A lock server that queues its clients.
package main

import "lab/quorum"

type Lock struct {
	Queue  []string // Queue[0] holds the lock, and the others wait for it.
	LastID map[string]int
}

type Memory struct{}

type Disk struct {
	Lock quorum.Stored[Lock]
}

type Server struct{ quorum.Node[Memory, Disk] }

func (s *Server) Start() {}

func (s *Server) Request(client string, op quorum.Op) {
	lock := s.Disk.Lock.Get()
	isNew := op.ID > lock.LastID[client]
	if isNew {
		lock.LastID[client] = op.ID
		if op.Kind == "acquire" {
			lock.Queue = append(lock.Queue, client)
		} else if len(lock.Queue) > 0 {
			lock.Queue = lock.Queue[1:]
		}
		s.Disk.Lock.Set(lock)
	}

	holder := ""
	if len(lock.Queue) > 0 {
		holder = lock.Queue[0]
	}
	// The first reply could have been lost, so repeated requests get one too.
	if op.Kind == "release" || holder == client {
		s.Reply(client, quorum.Reply{"ok": true})
	}
	if op.Kind == "release" && holder != "" {
		s.Reply(holder, quorum.Reply{"id": lock.LastID[holder], "ok": true})
	}
}

func main() {
	quorum.Run(&Server{})
}
