package main

import (
	"encoding/json"
	"reflect"
	"runtime"
	"sync"
	"time"

	"6.5840/netsplit/lab"
)

// Maelstrom's codes of errors.
const (
	timedOut    = 0
	unavailable = 11
	noSuchKey   = 20
	otherValue  = 22
)

// The number of commands between two snapshots.
const snapshotInterval = 10

// The time after which the server stops waiting for a command to be applied.
const applyTimeout = 1500 * time.Millisecond

// The service proposes the clients' requests, and applies what Raft has committed.
type service struct {
	id   string
	raft Raft
	// Closed once `raft` is set. `Make` may already send on `applyCh`.
	isMade chan struct{}
	// The requests that this server has proposed and not yet answered.
	waiting sync.Map
	// Only the goroutine that applies commands changes it.
	store store
}

// In the course's older layout, the service asks before it installs a snapshot.
type olderRaft interface {
	CondInstallSnapshot(term int, index int, snapshot []byte) bool
}

type requestId struct {
	client string
	id     int64
}

// The fields of the course's `ApplyMsg`.
type applied struct {
	CommandValid  bool
	Command       interface{}
	CommandIndex  int
	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

func newService(id string, snapshot []byte) *service {
	server := &service{id: id, isMade: make(chan struct{}), store: newStore()}
	if len(snapshot) > 0 {
		server.install(snapshot)
	}
	return server
}

func (s *service) propose(c command) {
	s.waiting.Store(requestId{c.Client, c.Id}, true)
	c.Term, _ = s.raft.GetState()
	if _, _, isLeader := s.raft.Start(c); isLeader {
		time.AfterFunc(applyTimeout, func() { s.reply(c, errorReply(timedOut)) })
	} else if leader := lab.Leader(); leader != "" && leader != s.id {
		s.reply(c, lab.Object{"type": "redirect", "to": leader})
	} else {
		s.reply(c, errorReply(unavailable))
	}
}

// Answers a request, unless another server has proposed it or it has its answer.
func (s *service) reply(c command, body lab.Object) {
	if _, isWaiting := s.waiting.LoadAndDelete(requestId{c.Client, c.Id}); isWaiting {
		body["in_reply_to"] = c.Id
		lab.Send(lab.Line{Dest: c.Client, Body: body})
	}
}

func errorReply(code int) lab.Object {
	return lab.Object{"type": "error", "code": code}
}

func (s *service) applyAll(applyCh reflect.Value) {
	for {
		received, isOpen := applyCh.Recv()
		if !isOpen {
			return
		}
		message := readApplied(received)
		if message.SnapshotValid {
			s.applySnapshot(message)
		} else if message.CommandValid {
			s.applyCommand(message)
		}
		lab.NoteChange()
	}
}

// A student's `ApplyMsg` may have more fields, or none for snapshots.
func readApplied(received reflect.Value) applied {
	var message applied
	fields := reflect.ValueOf(&message).Elem()
	for n := 0; n < fields.NumField(); n++ {
		if given := received.FieldByName(fields.Type().Field(n).Name); given.IsValid() {
			fields.Field(n).Set(given.Convert(fields.Field(n).Type()))
		}
	}
	return message
}

func (s *service) applyCommand(message applied) {
	index := message.CommandIndex
	if index <= s.store.Index && s.allowsOldCommands() {
		return
	}
	if index != s.store.Index+1 {
		lab.Fail("Raft sent the index %d on applyCh, but the next one must be %d.", index, s.store.Index+1)
	}
	s.store.Index = index
	// Any other command is an entry that Raft has added itself.
	var shown interface{} = lab.Object{}
	if c, isRequest := message.Command.(command); isRequest {
		shown = c
		if result := s.store.execute(c); result != nil {
			s.reply(c, result)
		}
	}
	lab.Tell(lab.Object{"entries": lab.Object{"from": index, "list": []interface{}{shown}}})
	if index%snapshotInterval == 0 {
		s.takeSnapshot()
	}
}

// In 2021, the course let Raft send commands that a snapshot had overtaken, and left it to the service to skip them.
func (s *service) allowsOldCommands() bool {
	<-s.isMade
	_, isOlder := s.raft.(olderRaft)
	return isOlder
}

func (s *service) takeSnapshot() {
	<-s.isMade
	if raft, canCompact := s.raft.(interface{ Snapshot(int, []byte) }); canCompact {
		snapshot, err := json.Marshal(s.store)
		check(err)
		raft.Snapshot(s.store.Index, snapshot)
	}
}

func (s *service) applySnapshot(message applied) {
	<-s.isMade
	raft, isAsked := s.raft.(olderRaft)
	if isAsked && !raft.CondInstallSnapshot(message.SnapshotTerm, message.SnapshotIndex, message.Snapshot) {
		return
	}
	s.install(message.Snapshot)
	if s.store.Index != message.SnapshotIndex {
		lab.Fail("Raft sent a snapshot with SnapshotIndex %d, but that snapshot was taken at %d.", message.SnapshotIndex, s.store.Index)
	}
	lab.Tell(lab.Object{"reached": []string{"snapshot installed"}})
}

func (s *service) install(snapshot []byte) {
	s.store = newStore()
	if json.Unmarshal(snapshot, &s.store) != nil {
		lab.Fail("Raft gave the service a snapshot of %d bytes that no service has made.", len(snapshot))
	}
	index := s.store.Index
	lab.Tell(lab.Object{
		"entries":  lab.Object{"from": index + 1, "list": []interface{}{}},
		"snapshot": lab.Object{"index": index},
	})
}

// Shows the role, the term and the index of the last applied command. `GetState` takes Raft's lock, so this has its own goroutine.
func (s *service) showChanges() {
	type fields struct {
		Role   string `json:"role"`
		Term   int    `json:"term"`
		Commit int    `json:"commit"`
	}
	var shown fields
	for range lab.Changes {
		// The goroutines that the change has woken go first.
		runtime.Gosched()
		term, isLeader := s.raft.GetState()
		if now := (fields{lab.Role(term, isLeader), term, s.store.Index}); now != shown {
			shown = now
			lab.Tell(lab.Object{"show": shown})
		}
	}
}
