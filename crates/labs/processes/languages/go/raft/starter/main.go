// A Raft server. To see what it does, call s.Log instead of fmt.Println.
// The stage shows s.Memory.Role and s.Disk.Term.
package main

import "lab/quorum"

// Memory is erased by a crash. Start field names with a capital letter. Maps are ready to use.
type Memory struct {
	Role string
}

// Disk survives a crash. Read a field with Get, and write it with Set.
// A field can also hold a slice of structs: s.Disk.Log.Set(append(s.Disk.Log.Get(), entry)).
type Disk struct {
	Term     quorum.Stored[int]
	VotedFor quorum.Stored[string]
}

// Header is part of every message, and carries the sender's term.
type Header struct{ Term int }

func (h Header) term() int { return h.Term }

func termOf(m any) int { return m.(interface{ term() int }).term() }

// Add the fields that your messages need. Send one with s.Send(to, Vote{Header: s.header()}).
// s.ID is this server, s.Peers are the others, and s.Servers are all of them.
type (
	RequestVote   struct{ Header }
	Vote          struct{ Header }
	AppendEntries struct{ Header }
)

type Server struct{ quorum.Node[Memory, Disk] }

// Start is called when the server starts, and again after every crash.
func (s *Server) Start() {
	s.Memory.Role = "follower"
	s.SetRandomTimer("election", 150, 300)
}

// Timer gets the name from s.SetRandomTimer or s.SetTimer(name, ms). s.CancelTimer(name) stops a timer.
func (s *Server) Timer(name string) {
	switch name {
	case "election":
	// TODO: Start a new term, and ask for votes.
	case "heartbeat":
		// TODO: As the leader, send an AppendEntries.
	}
}

func (s *Server) Message(from string, m any) {
	// TODO: If termOf(m) is higher than your term, become a follower.
	switch m := m.(type) {
	case RequestVote:
	// TODO: Send a Vote, but only once per term.
	case Vote:
	// TODO: With a majority, become the leader.
	case AppendEntries:
	// TODO: Restart the election timer.
	default:
		s.Log("There's no case for this message:", m)
	}
}

// Request gets quorum.Op{ID: 1, Kind: "find-leader"}.
func (s *Server) Request(client string, op quorum.Op) {
	if s.Memory.Role == "leader" {
		s.Reply(client, quorum.Reply{"term": s.Disk.Term.Get()})
	}
}

func (s *Server) header() Header { return Header{Term: s.Disk.Term.Get()} }

func main() {
	// List every message type here.
	quorum.Run(&Server{}, RequestVote{}, Vote{}, AppendEntries{})
}
