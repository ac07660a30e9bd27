// A key-value store on Raft, from Figure 2 of Ongaro and Ousterhout's paper.
// As in the paper, the first entry has index 1. So entry i is log[i-1].
package main

import "lab/quorum"

const maxEntriesPerMessage = 50

type Entry struct {
	Term   int
	Client string
	Op     quorum.Op
}

type Memory struct {
	Role        string
	CommitIndex int
	Values      map[string]string // The values are rebuilt from the log after a crash.
	LastID      map[string]int
	Votes       map[string]bool
	NextIndex   map[string]int
	MatchIndex  map[string]int
}

type Disk struct {
	Term     quorum.Stored[int]
	VotedFor quorum.Stored[string]
	Log      quorum.Stored[[]Entry]
}

// Header is part of every message, and carries the sender's term.
type Header struct{ Term int }

func (h Header) term() int { return h.Term }

func termOf(m any) int { return m.(interface{ term() int }).term() }

type RequestVote struct {
	Header
	LastIndex, LastTerm int
}

type Vote struct{ Header }

type AppendEntries struct {
	Header
	PrevIndex, PrevTerm int
	Entries             []Entry
	CommitIndex         int
}

type AppendResult struct {
	Header
	OK    bool
	Index int
}

type NewerTerm struct{ Header }

type Server struct{ quorum.Node[Memory, Disk] }

func (s *Server) Start() {
	s.Memory.Role = "follower"
	s.resetElectionTimer()
}

func (s *Server) Timer(name string) {
	if name == "election" {
		s.startElection()
	} else if s.Memory.Role == "leader" {
		s.replicate()
	}
}

func (s *Server) Message(from string, m any) {
	term := termOf(m)
	if term > s.Disk.Term.Get() {
		// The term comes first. A crash in between must not allow a second vote.
		s.Disk.Term.Set(term)
		s.Disk.VotedFor.Set("")
		if s.Memory.Role == "leader" {
			s.resetElectionTimer()
		}
		s.Memory.Role = "follower"
	}
	if term < s.Disk.Term.Get() {
		s.Send(from, NewerTerm{Header: s.header()})
		return
	}
	switch m := m.(type) {
	case RequestVote:
		s.onRequestVote(from, m)
	case Vote:
		s.onVote(from)
	case AppendEntries:
		s.onAppendEntries(from, m)
	case AppendResult:
		s.onAppendResult(from, m)
	}
}

func (s *Server) Request(client string, op quorum.Op) {
	if s.Memory.Role != "leader" {
		return
	}
	if op.Kind == "find-leader" {
		s.Reply(client, quorum.Reply{"term": s.Disk.Term.Get()})
		return
	}
	// Reads go through the log too, so an old leader can't answer them (§8).
	s.Disk.Log.Set(append(s.Disk.Log.Get(), Entry{Term: s.Disk.Term.Get(), Client: client, Op: op}))
	s.replicate()
}

// Leader election (§5.2)

func (s *Server) resetElectionTimer() { s.SetRandomTimer("election", 150, 300) }

func (s *Server) startElection() {
	s.Disk.Term.Set(s.Disk.Term.Get() + 1)
	s.Disk.VotedFor.Set(s.ID)
	s.Memory.Role = "candidate"
	s.Memory.Votes = map[string]bool{s.ID: true}
	s.resetElectionTimer()
	for _, peer := range s.Peers {
		s.Send(peer, RequestVote{Header: s.header(), LastIndex: s.lastIndex(), LastTerm: s.termAt(s.lastIndex())})
	}
}

func (s *Server) onRequestVote(from string, m RequestVote) {
	// Only vote for a log that's at least as up-to-date as this one (§5.4.1).
	if term := s.termAt(s.lastIndex()); m.LastTerm < term || (m.LastTerm == term && m.LastIndex < s.lastIndex()) {
		return
	}
	if vote := s.Disk.VotedFor.Get(); vote != "" && vote != from {
		return
	}
	s.Disk.VotedFor.Set(from)
	s.resetElectionTimer()
	s.Send(from, Vote{Header: s.header()})
}

func (s *Server) onVote(from string) {
	if s.Memory.Role != "candidate" {
		return
	}
	s.Memory.Votes[from] = true
	if len(s.Memory.Votes) > len(s.Servers)/2 {
		s.Memory.Role = "leader"
		for _, peer := range s.Peers {
			s.Memory.NextIndex[peer] = s.lastIndex() + 1
			s.Memory.MatchIndex[peer] = 0
		}
		s.CancelTimer("election")
		s.replicate()
	}
}

// Log replication (§5.3)

func (s *Server) replicate() {
	for _, peer := range s.Peers {
		s.sendEntries(peer)
	}
	s.SetTimer("heartbeat", 75)
}

func (s *Server) sendEntries(peer string) {
	prevIndex := s.Memory.NextIndex[peer] - 1
	s.Send(peer, AppendEntries{
		Header:      s.header(),
		PrevIndex:   prevIndex,
		PrevTerm:    s.termAt(prevIndex),
		Entries:     s.Disk.Log.Get()[prevIndex:min(prevIndex+maxEntriesPerMessage, s.lastIndex())],
		CommitIndex: s.Memory.CommitIndex,
	})
}

func (s *Server) onAppendEntries(from string, m AppendEntries) {
	s.Memory.Role = "follower"
	s.resetElectionTimer()
	if s.termAt(m.PrevIndex) != m.PrevTerm {
		s.Send(from, AppendResult{Header: s.header(), OK: false, Index: min(m.PrevIndex-1, s.lastIndex())})
		return
	}
	for i, entry := range m.Entries {
		// Only truncate at a conflict. The message could be an old one.
		if s.termAt(m.PrevIndex+i+1) != entry.Term {
			s.Disk.Log.Set(append(s.Disk.Log.Get()[:m.PrevIndex+i], m.Entries[i:]...))
			break
		}
	}
	index := m.PrevIndex + len(m.Entries)
	s.commit(min(m.CommitIndex, index))
	s.Send(from, AppendResult{Header: s.header(), OK: true, Index: index})
}

func (s *Server) onAppendResult(from string, m AppendResult) {
	if s.Memory.Role != "leader" || m.Index < s.Memory.MatchIndex[from] {
		return
	}
	if !m.OK {
		if m.Index+1 < s.Memory.NextIndex[from] {
			s.Memory.NextIndex[from] = m.Index + 1
			s.sendEntries(from)
		}
		return
	}
	s.Memory.MatchIndex[from] = m.Index
	s.Memory.NextIndex[from] = m.Index + 1
	copies := 1
	for _, peer := range s.Peers {
		if s.Memory.MatchIndex[peer] >= m.Index {
			copies++
		}
	}
	// Only count the copies of an entry from the current term (§5.4.2).
	if m.Index > s.Memory.CommitIndex && copies > len(s.Servers)/2 && s.termAt(m.Index) == s.Disk.Term.Get() {
		s.commit(m.Index)
	}
}

// The state machine

func (s *Server) commit(index int) {
	for s.Memory.CommitIndex < index {
		entry := s.Disk.Log.Get()[s.Memory.CommitIndex]
		s.Memory.CommitIndex++
		client, op := entry.Client, entry.Op
		// A repeated request can be in the log twice (§8).
		isNew := op.ID > s.Memory.LastID[client]
		if isNew && op.Kind != "get" {
			if op.Kind == "append" {
				s.Memory.Values[op.Key] += op.Value
			} else {
				s.Memory.Values[op.Key] = op.Value
			}
			s.Memory.LastID[client] = op.ID
		}
		// A new leader commits many old entries at once. Those don't need a reply.
		if s.Memory.Role == "leader" && entry.Term == s.Disk.Term.Get() {
			s.Reply(client, quorum.Reply{"id": op.ID, "value": s.Memory.Values[op.Key]})
		}
	}
}

func (s *Server) lastIndex() int { return len(s.Disk.Log.Get()) }

// termAt returns -1 after the end of the log.
func (s *Server) termAt(index int) int {
	if index == 0 {
		return 0
	}
	if index > s.lastIndex() {
		return -1
	}
	return s.Disk.Log.Get()[index-1].Term
}

func (s *Server) header() Header { return Header{Term: s.Disk.Term.Get()} }

func min(a, b int) int {
	if a < b {
		return a
	}
	return b
}

func main() {
	quorum.Run(&Server{}, RequestVote{}, Vote{}, AppendEntries{}, AppendResult{}, NewerTerm{})
}
