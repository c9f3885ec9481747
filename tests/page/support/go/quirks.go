// A node for the workload echo. The number in a request chooses something for it to do before it replies.
package main

import (
	"bufio"
	"context"
	crypto "crypto/rand"
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"os"
	"os/signal"
	"runtime"
	"strings"
	"sync"
	"time"
)

type Message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

type Body struct {
	Type   string            `json:"type"`
	MsgID  int               `json:"msg_id"`
	NodeID string            `json:"node_id"`
	Echo   string            `json:"echo"`
	Big    uint64            `json:"big"`
	Disk   []json.RawMessage `json:"disk"`
}

// The tests set this to a description at link time.
var description string

var (
	id    string
	mu    sync.Mutex
	kept  [][]byte
	stuck = make(chan bool)
)

var quirks = map[string]func(){
	"1": func() { // panic
		var counts map[string]int
		counts["x"]++ // The panic's line.
	},
	"2": func() { log.Fatal("no handler") },
	"3": func() { // a busy wait for the clock
		for end := time.Now().Add(time.Second); time.Now().Before(end); {
		}
	},
	"4": func() { // a busy wait that yields
		for {
			select {
			case <-stuck:
			default:
				runtime.Gosched()
			}
		}
	},
	"5": func() { signal.NotifyContext(context.Background(), os.Interrupt) },
	"6": func() {
		mu.Lock()
		mu.Lock() // The deadlock's line.
	},
	"7": func() { stuck <- true }, // The stall's line.
	"8": func() {
		for {
			kept = append(kept, make([]byte, 8<<20))
		}
	},
	"9":  func() { deeper(0) },
	"10": func() { fmt.Println("a debug line") },
	"11": func() {
		for {
			send(id, "n1", `{"type":"flood"}`)
		}
	},
	"12": func() { send(id, "lin-kv", `{"type":"read","msg_id":1}`) },
	"13": func() {
		for sum := 0; ; sum++ {
		}
	},
	"20": func() { // clocks
		start := time.Now()
		time.Sleep(250 * time.Millisecond)
		timeout, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
		defer cancel()
		<-timeout.Done()
		log.Print("slept ", time.Since(start))
	},
	"21": func() { // all that should depend on the seed
		order := ""
		for key := range map[int]bool{1: true, 2: true, 3: true, 4: true, 5: true, 6: true, 7: true, 8: true, 9: true} {
			order += fmt.Sprint(key)
		}
		ready := make(chan bool)
		close(ready)
		for n := 0; n < 16; n++ {
			select {
			case <-ready:
				order += "a"
			case <-ready:
				order += "b"
			}
		}
		bytes := make([]byte, 8)
		crypto.Read(bytes)
		log.Printf("drew %s %d %x %d", order, rand.Int(), bytes, time.Now().UnixNano())
	},
	"22": func() { // files
		os.MkdirAll("/tmp/logs", 0o777)
		file, err := os.OpenFile("/tmp/logs/node.log", os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o666)
		if err != nil {
			panic(err)
		}
		_, err = os.ReadFile("/etc/passwd")
		fmt.Fprintln(file, "missing", os.IsNotExist(err), "variables", len(os.Environ()))
	},
	"23": func() { send(id, "n1", `{"type":"big","big":18446744073709551615}`) },
	"24": func() {
		go func() {
			for {
				time.Sleep(time.Millisecond)
			}
		}()
	},
	"25": func() { // much work in one step
		keys := map[string]int{}
		for n := 0; n < 10000; n++ {
			keys[fmt.Sprint("key", n)] = n
		}
		text, _ := json.Marshal(keys)
		json.Unmarshal(text, &keys)
		runtime.GC()
	},
	"26": func() {
		send(id, "lab", `{"show":{"role":"leader","term":2,"commit":0},"persist":[{"record":9007199254740993}],"log":[{"text":"saving"}]}`)
		send(id, "lab", `{"entries":{"from":1,"list":[{"term":1},{"term":1}]}}`)
		send(id, "lab", `{"entries":{"from":2,"list":[{"term":2}]}}`)
	},
	"27": func() { // a long wait for a lock, which is no deadlock
		mu.Lock()
		defer mu.Unlock()
		time.Sleep(5 * time.Second)
	},
}

func deeper(depth int) int { return deeper(depth+1) + 1 }

func main() {
	log.SetFlags(0)
	fmt.Println(description)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var message Message
		var body Body
		json.Unmarshal(lines.Bytes(), &message)
		json.Unmarshal(message.Body, &body)
		if body.Echo == "Please echo 14" {
			// No goroutine reads the input any more, so Go reports this deadlock itself.
			<-stuck // The reader's line.
		}
		go handle(message, body)
	}
}

func handle(message Message, body Body) {
	switch body.Type {
	case "init":
		id = body.NodeID
		if len(body.Disk) > 0 {
			log.Printf("found %s", body.Disk)
		}
	case "big":
		log.Print("got ", body.Big)
		return
	case "persisted":
		log.Print(string(message.Body))
		return
	case "echo":
		number := strings.TrimPrefix(body.Echo, "Please echo ")
		if number == "30" && id == "n0" {
			send(message.Src, "n1", string(message.Body))
			return
		}
		if quirk := quirks[number]; quirk != nil {
			quirk()
		}
	}
	send(id, message.Src, fmt.Sprintf(`{"type":"%s_ok","in_reply_to":%d,"echo":%q}`, body.Type, body.MsgID, body.Echo))
}

func send(src, dest, body string) {
	fmt.Printf(`{"src":%q,"dest":%q,"body":%s}`+"\n", src, dest, body)
}
