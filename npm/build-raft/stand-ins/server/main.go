// A key-value server for the workload `lin-kv`, on top of a student's Raft.
package main

import (
	"encoding/json"
	"os"
	"reflect"

	"6.5840/labrpc"
	"6.5840/netsplit/lab"
	raft "6.5840/raft"
)

// Raft is the part of the student's type that all years of the course have.
type Raft interface {
	GetState() (int, bool)
	Start(command interface{}) (int, int, bool)
}

type envelope struct {
	Src  string
	Body json.RawMessage
}

// The members of all bodies that do not go to the service.
type body struct {
	lab.Packet
	NodeId  string       `json:"node_id"`
	NodeIds []string     `json:"node_ids"`
	Disk    []lab.Record `json:"disk"`
	Ok      bool         `json:"ok"`
}

func main() {
	lab.Describe()
	input := json.NewDecoder(os.Stdin)
	var server *service
	for {
		var message envelope
		var content body
		check(input.Decode(&message))
		check(json.Unmarshal(message.Body, &content))
		switch {
		case server == nil:
			server = start(content)
			lab.Send(lab.Line{Dest: message.Src, Body: lab.Object{"type": "init_ok", "in_reply_to": content.Id}})
		case message.Src == "lab":
			go lab.EndWrite(content.Ok)
		case message.Src[0] == 'c':
			go server.propose(command{Client: message.Src, Id: content.Id, Request: string(message.Body)})
		default:
			go lab.Receive(server.raft, message.Src, content.Packet)
		}
	}
}

// The package of `ApplyMsg` and the result of `Make` differ between the years, so this calls it by reflection.
func start(setup body) *service {
	lab.Restore(setup.Disk)
	var peers []*labrpc.ClientEnd
	me := 0
	for n, id := range setup.NodeIds {
		peers = append(peers, labrpc.EndTo(id))
		if id == setup.NodeId {
			me = n
		}
	}

	persister := &lab.Persister{}
	server := newService(setup.NodeId, persister.ReadSnapshot())
	makeRaft := reflect.ValueOf(raft.Make)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, makeRaft.Type().In(3).Elem()), 0)
	go server.applyAll(applyCh)
	made := makeRaft.Call([]reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(me), reflect.ValueOf(persister), applyCh})
	server.raft = made[0].Interface().(Raft)
	close(server.isMade)
	go server.showChanges()
	lab.NoteChange()
	return server
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
