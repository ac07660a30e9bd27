// A MapReduce coordinator. To see what it does, call s.Log instead of fmt.Println.
package main

import "lab/quorum"

const (
	maps    = 3
	reduces = 2
)

// Memory is erased by a crash. Start field names with a capital letter. Maps are ready to use.
// A map's order is random, so range over quorum.SortedKeys(m) instead.
type Memory struct{}

// Disk survives a crash. Read a field with s.Disk.Count.Get(), and write it with s.Disk.Count.Set(1).
// A field can also hold a slice, a map or a struct. After you change one, call Set.
type Disk struct {
	// Count quorum.Stored[int]
}

type Server struct{ quorum.Node[Memory, Disk] }

// Start is called when the server starts, and again after every crash.
func (s *Server) Start() {}

// Request gets one of these:
//
//	quorum.Op{ID: 1, Kind: "get-task"}
//	quorum.Op{ID: 2, Kind: "finished", Type: "map", Index: 0}
func (s *Server) Request(client string, op quorum.Op) {
	// TODO: This ends the job before it has begun.
	s.Reply(client, quorum.Reply{"type": "done"})
}

// Timer gets the name from s.SetTimer(name, ms).
func (s *Server) Timer(name string) {}

func main() {
	quorum.Run(&Server{})
}
