// Package lab connects a student's Raft to Netsplit, through the lines that docs/reference/program-files.md describes.
//
// All stand-ins are compiled within the student's module, so they use only the language of Go 1.15.
package lab

import (
	"encoding/json"
	"fmt"
	"os"
	"sync"

	"6.5840/netsplit/stdout"
)

// Object is a JSON object that is written.
type Object = map[string]interface{}

// Line is a message or a line to the lab.
type Line struct {
	Dest  string `json:"dest"`
	Body  Object `json:"body"`
	Label string `json:"label,omitempty"`
}

// heldLine waits until a version of the saved state is on disk.
type heldLine struct {
	text    []byte
	version int
}

// lock guards the held lines and the disk.
var lock sync.Mutex
var held []heldLine

// Send writes a line once all earlier saves are on disk. So to the other nodes, a save seems to take effect at once.
func Send(line Line) {
	text := encode(line)
	lock.Lock()
	defer lock.Unlock()
	held = append(held, heldLine{text, disk.version})
	release()
}

// Tell sends a body to the lab.
func Tell(body Object) {
	Send(Line{Dest: "lab", Body: body})
}

// Describe tells the lab how to run this file. It finds the text in the file, so that must stay one constant.
func Describe() {
	fmt.Fprintln(stdout.Messages, `{"dest":"lab","body":{"type":"describe","workload":"lin-kv","servers":3,"disk":true}}`)
}

// Fail halts the server with a sentence about the student's code.
func Fail(format string, values ...interface{}) {
	fmt.Fprintf(os.Stderr, format+"\n", values...)
	os.Exit(1)
}

func release() {
	for len(held) > 0 && held[0].version <= disk.savedVersion {
		stdout.Messages.Write(held[0].text)
		held = held[1:]
	}
}

func encode(line Line) []byte {
	text, err := json.Marshal(line)
	if err != nil {
		panic(err)
	}
	return append(text, '\n')
}
