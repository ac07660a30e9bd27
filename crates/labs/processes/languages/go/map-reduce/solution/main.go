// A MapReduce coordinator that hands out late tasks again.
package main

import (
	"fmt"

	"lab/quorum"
)

const timeoutMs = 500

type Task struct {
	Type  string
	Index int
}

func (t Task) name() string { return fmt.Sprintf("%s-%d", t.Type, t.Index) }

var tasks = []Task{{"map", 0}, {"map", 1}, {"map", 2}, {"reduce", 0}, {"reduce", 1}}

type Memory struct {
	// After a crash, it's safe to hand the running tasks out again.
	Running map[string]bool
}

type Disk struct {
	// A set of names, so a second report of the same task changes nothing.
	Finished quorum.Stored[map[string]bool]
}

type Server struct{ quorum.Node[Memory, Disk] }

func (s *Server) Start() {}

func (s *Server) Request(client string, op quorum.Op) {
	finished := s.Disk.Finished.Get()
	if op.Kind == "finished" {
		finished[Task{op.Type, op.Index}.name()] = true
		s.Disk.Finished.Set(finished)
		s.Reply(client, quorum.Reply{"ok": true})
		return
	}

	var open []Task
	for _, task := range tasks {
		if !finished[task.name()] {
			open = append(open, task)
		}
	}
	if len(open) == 0 {
		s.Reply(client, quorum.Reply{"type": "done"})
		return
	}

	for _, task := range open {
		// While a map is open, the reduces have to wait.
		if task.Type == open[0].Type && !s.Memory.Running[task.name()] {
			s.Memory.Running[task.name()] = true
			s.SetTimer(task.name(), timeoutMs)
			s.Reply(client, quorum.Reply{"type": task.Type, "index": task.Index})
			return
		}
	}
	s.Reply(client, quorum.Reply{"ok": false})
}

// Timer gets the name of a task whose worker might be dead.
func (s *Server) Timer(name string) {
	delete(s.Memory.Running, name)
}

func main() {
	quorum.Run(&Server{})
}
