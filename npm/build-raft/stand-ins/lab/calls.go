package lab

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"time"

	"6.5840/labgob"
)

// The time after which a call without a reply returns false.
const callTimeout = time.Second

// Packet is the body of a call or its reply. The receiver reads only `gob`, and the other members are for people.
type Packet struct {
	Type      string `json:"type"`
	Id        int64  `json:"msg_id"`
	InReplyTo int64  `json:"in_reply_to"`
	Gob       []byte `json:"gob"`
}

// The channel of each call that waits for its reply, by its id.
var calls sync.Map

// Call sends an RPC such as `Raft.RequestVote`, and waits for the reply. It returns false if none comes in time.
func Call(server string, serviceMethod string, args interface{}, reply interface{}) bool {
	method := serviceMethod[strings.LastIndex(serviceMethod, ".")+1:]
	id := newId()
	replies := make(chan []byte, 1)
	calls.Store(id, replies)
	defer calls.Delete(id)
	defer NoteChange()
	noteCall(method, args)
	sendValue(server, method, args, Object{"msg_id": id})

	timeout := time.NewTimer(callTimeout)
	defer timeout.Stop()
	select {
	case data := <-replies:
		decodeInto(reply, data, "reply to "+method)
		return true
	case <-timeout.C:
		return false
	}
}

// Receive handles another server's call or reply. It returns when the handler does.
func Receive(raft interface{}, sender string, packet Packet) {
	if packet.InReplyTo == 0 {
		handle(raft, sender, packet)
	} else if replies, isAwaited := calls.LoadAndDelete(packet.InReplyTo); isAwaited {
		replies.(chan []byte) <- packet.Gob
	}
}

func handle(raft interface{}, sender string, call Packet) {
	handler := reflect.ValueOf(raft).MethodByName(call.Type)
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Ptr {
		Fail("%s called %s, but Raft has no exported method %s(args, *reply).", sender, call.Type, call.Type)
	}
	args := reflect.New(handler.Type().In(0))
	decodeInto(args.Interface(), call.Gob, "arguments of "+call.Type)
	reply := reflect.New(handler.Type().In(1).Elem())
	noteHandled(sender, call.Type, args.Interface())
	handler.Call([]reflect.Value{args.Elem(), reply})
	sendValue(sender, call.Type+"Reply", reply.Interface(), Object{"in_reply_to": call.Id})
	NoteChange()
}

// The id is random, so that a restarted server takes no reply to a call from before its crash.
func newId() int64 {
	var bits [8]byte
	rand.Read(bits[:])
	return 1 + int64(binary.LittleEndian.Uint64(bits[:])>>16)
}

func sendValue(server string, name string, value interface{}, body Object) {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(value); err != nil {
		Fail("%s cannot be encoded: %v.", name, err)
	}
	body["type"] = name
	body["gob"] = data.Bytes()
	if readable, err := json.Marshal(value); err == nil {
		body["fields"] = json.RawMessage(readable)
	}
	Send(Line{Dest: server, Body: body, Label: labelOf(name, value)})
}

func decodeInto(value interface{}, data []byte, what string) {
	if err := labgob.NewDecoder(bytes.NewBuffer(data)).Decode(value); err != nil {
		Fail("The %s cannot be decoded: %v.", what, err)
	}
}

// A label such as `AppendEntries Term=3 Entries=[2] Commit=7`, in which a list has only its length.
// A report cuts it at 80 letters, so it leaves out who the sender is.
func labelOf(name string, value interface{}) string {
	words := []string{name}
	fields := structOf(value)
	for n := 0; fields.IsValid() && n < fields.NumField(); n++ {
		field := fields.Field(n)
		key := fields.Type().Field(n).Name
		if !field.CanInterface() || strings.EqualFold(key, "LeaderId") || strings.EqualFold(key, "CandidateId") {
			continue
		}
		words = append(words, strings.Replace(key, "LeaderCommit", "Commit", 1)+"="+summaryOf(field))
	}
	return strings.Join(words, " ")
}

// A pointer shows what it points to, because its address would mean nothing.
func summaryOf(field reflect.Value) string {
	if field.Kind() == reflect.Slice || field.Kind() == reflect.Map {
		return fmt.Sprintf("[%d]", field.Len())
	}
	return fmt.Sprint(reflect.Indirect(field))
}

// The struct behind any pointers, or else an invalid value.
func structOf(value interface{}) reflect.Value {
	inner := reflect.ValueOf(value)
	for inner.Kind() == reflect.Ptr {
		inner = inner.Elem()
	}
	if inner.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	return inner
}
