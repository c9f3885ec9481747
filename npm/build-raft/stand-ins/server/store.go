package main

import (
	"encoding/json"

	"6.5840/labgob"
	"6.5840/netsplit/lab"
)

// The number of each client's latest requests that the store remembers, so that it executes none twice.
const rememberedRequests = 32

// A command in the student's log. It can be compared with ==, as those of the course's tests can.
type command struct {
	// The term in which a leader has proposed it.
	Term   int
	Client string
	Id     int64
	// The body of the client's message, as JSON.
	Request string
}

type request struct {
	Type                 string
	Key, Value, From, To json.RawMessage
}

// The replicated state machine. Its JSON is the snapshot.
type store struct {
	// The index of the last applied command.
	Index  int                        `json:"index"`
	Values map[string]json.RawMessage `json:"values"`
	// The ids of each client's latest requests, and the highest one that has been forgotten.
	Executed  map[string][]int64 `json:"executed"`
	Forgotten map[string]int64   `json:"forgotten"`
}

func init() {
	labgob.Register(command{})
}

// MarshalJSON gives the form that the page shows in logs and messages.
func (c command) MarshalJSON() ([]byte, error) {
	return json.Marshal(lab.Object{"term": c.Term, "client": c.Client, "request": json.RawMessage(c.Request)})
}

func newStore() store {
	return store{Values: map[string]json.RawMessage{}, Executed: map[string][]int64{}, Forgotten: map[string]int64{}}
}

// Returns the reply, or nil for a request that may have been executed before.
func (s *store) execute(c command) lab.Object {
	if !s.remember(c.Client, c.Id) {
		return nil
	}
	var asked request
	check(json.Unmarshal([]byte(c.Request), &asked))
	key := string(asked.Key)
	value, exists := s.Values[key]
	switch {
	case asked.Type == "write":
		s.Values[key] = asked.Value
	case !exists:
		return errorReply(noSuchKey)
	case asked.Type == "read":
		return lab.Object{"type": "read_ok", "value": value}
	case string(value) != string(asked.From):
		return errorReply(otherValue)
	default:
		s.Values[key] = asked.To
	}
	return lab.Object{"type": asked.Type + "_ok"}
}

// Returns whether the request is new.
func (s *store) remember(client string, id int64) bool {
	if id <= s.Forgotten[client] {
		return false
	}
	for _, executed := range s.Executed[client] {
		if executed == id {
			return false
		}
	}
	ids := append(s.Executed[client], id)
	if len(ids) > rememberedRequests {
		if ids[0] > s.Forgotten[client] {
			s.Forgotten[client] = ids[0]
		}
		ids = ids[1:]
	}
	s.Executed[client] = ids
	return true
}
