// A lock server. To see what it does, call s.Log instead of fmt.Println.
package main

import "lab/quorum"

// Memory is erased by a crash. Start field names with a capital letter. Maps are ready to use.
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
//	quorum.Op{ID: 1, Kind: "acquire"}
//	quorum.Op{ID: 2, Kind: "release"}
//
// To answer an earlier request, add its ID: quorum.Reply{"id": id, "ok": true}.
func (s *Server) Request(client string, op quorum.Op) {
	// TODO: This gives the lock to every client that asks.
	s.Reply(client, quorum.Reply{"ok": true})
}

func main() {
	quorum.Run(&Server{})
}
