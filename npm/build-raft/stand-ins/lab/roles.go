package lab

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
)

// Changes has a value whenever the state of the student's Raft may have changed.
var Changes = make(chan struct{}, 1)

// What the RPCs reveal. `GetState` tells only the term, and whether the server leads.
var seen struct {
	sync.Mutex
	// The last term in which this server has asked for votes.
	candidateTerm int
	// The sender of the last call that only a leader makes, with its term.
	leader     string
	leaderTerm int
}

// NoteChange asks for the shown fields to be read again.
func NoteChange() {
	select {
	case Changes <- struct{}{}:
	default:
	}
}

// Role is that of a server with this result of `GetState`. It is a candidate from its request for votes until it hears from a leader.
func Role(term int, isLeader bool) string {
	seen.Lock()
	defer seen.Unlock()
	if isLeader {
		seen.candidateTerm = 0
		return "leader"
	}
	if term > 0 && term == seen.candidateTerm && seen.leaderTerm < term {
		return "candidate"
	}
	return "follower"
}

// Leader is the server that this one has last heard from as a leader, or else empty.
func Leader() string {
	seen.Lock()
	defer seen.Unlock()
	return seen.leader
}

func noteCall(method string, args interface{}) {
	seen.Lock()
	defer seen.Unlock()
	if isAboutVotes(method) {
		seen.candidateTerm = termIn(args)
	}
	NoteChange()
}

func noteHandled(sender string, method string, args interface{}) {
	seen.Lock()
	defer seen.Unlock()
	if term := termIn(args); !isAboutVotes(method) && term >= seen.leaderTerm {
		seen.leader = sender
		seen.leaderTerm = term
	}
}

func isAboutVotes(method string) bool {
	return strings.Contains(method, "Vote")
}

// The sender's term in the arguments of a call, or 0 if no field has one of its usual names.
func termIn(args interface{}) int {
	fields := structOf(args)
	if !fields.IsValid() {
		return 0
	}
	for _, name := range []string{"Term", "CandidateTerm", "LeaderTerm", "CurrentTerm"} {
		if field := fields.FieldByName(name); field.IsValid() {
			term, _ := strconv.Atoi(fmt.Sprintf("%d", field))
			return term
		}
	}
	return 0
}
