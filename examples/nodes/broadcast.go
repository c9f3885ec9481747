// A broadcast node for Maelstrom. It loses values in a partition until you set retries to true.
//
//	GOOS=wasip1 GOARCH=wasm go build -o node.wasm broadcast.go
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"sync"
	"time"
)

const retries = false

type Body struct {
	Type      string              `json:"type"`
	MsgID     int                 `json:"msg_id,omitempty"`
	InReplyTo int                 `json:"in_reply_to,omitempty"`
	NodeID    string              `json:"node_id,omitempty"`
	Topology  map[string][]string `json:"topology,omitempty"`
	Message   *int                `json:"message,omitempty"`
	Messages  *[]int              `json:"messages,omitempty"`
}

type Message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body Body   `json:"body"`
}

var (
	mu        sync.Mutex
	id        string
	neighbors []string
	seen      = map[int]bool{}
	lastMsgID int
	unacked   = map[int]bool{}
)

func main() {
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		var message Message
		if err := json.Unmarshal(lines.Bytes(), &message); err != nil {
			log.Fatal(err)
		}
		go handle(message)
	}
}

func handle(message Message) {
	mu.Lock()
	defer mu.Unlock()
	body := message.Body
	reply := Body{InReplyTo: body.MsgID}
	switch body.Type {
	case "init":
		id = body.NodeID
		reply.Type = "init_ok"
	case "topology":
		neighbors = body.Topology[id]
		reply.Type = "topology_ok"
	case "broadcast":
		learn(*body.Message, message.Src)
		reply.Type = "broadcast_ok"
	case "read":
		values := []int{}
		for value := range seen {
			values = append(values, value)
		}
		reply.Type = "read_ok"
		reply.Messages = &values
	case "broadcast_ok":
		delete(unacked, body.InReplyTo)
		return
	}
	send(message.Src, reply)
}

func learn(value int, from string) {
	if seen[value] {
		return
	}
	seen[value] = true
	for _, neighbor := range neighbors {
		if neighbor != from {
			lastMsgID++
			unacked[lastMsgID] = true
			go tell(neighbor, Body{Type: "broadcast", MsgID: lastMsgID, Message: &value})
		}
	}
}

// tell sends a value to a neighbor. With retries, it repeats that until the neighbor has replied.
func tell(neighbor string, body Body) {
	for {
		mu.Lock()
		isDone := !unacked[body.MsgID]
		if !isDone {
			send(neighbor, body)
		}
		mu.Unlock()
		if isDone || !retries {
			return
		}
		time.Sleep(500 * time.Millisecond)
	}
}

func send(dest string, body Body) {
	if err := json.NewEncoder(os.Stdout).Encode(Message{Src: id, Dest: dest, Body: body}); err != nil {
		log.Fatal(err)
	}
}
