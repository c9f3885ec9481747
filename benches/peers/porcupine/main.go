// Runs Porcupine on the histories that src/checkers/porcupine.rs writes to standard input.
// It repeats and prints as src/checkers/child.rs does.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"runtime"
	"syscall"

	"github.com/anishathalye/porcupine"
)

const (
	maxRuns       = 9
	enoughSeconds = 0.5
)

type operation struct {
	Kind, Value, Expected string
	Swapped, Crashed      bool
	Invoked, Returned     int64
	// Value as a state, converted once so that a write allocates nothing.
	written any
}

var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		held, op := state.(string), input.(*operation)
		switch op.Kind {
		case "read":
			return held == op.Value, state
		case "write":
			return true, op.written
		case "append":
			return true, held + op.Value
		case "cas":
			if held == op.Expected {
				return op.Crashed || op.Swapped, op.written
			}
			return op.Crashed || !op.Swapped, state
		}
		panic("no workload has " + op.Kind)
	},
}

func convert(keys [][]*operation) [][]porcupine.Operation {
	converted := make([][]porcupine.Operation, len(keys))
	for key, operations := range keys {
		for _, op := range operations {
			op.written = op.Value
			converted[key] = append(converted[key], porcupine.Operation{Input: op, Call: op.Invoked, Return: op.Returned})
		}
	}
	return converted
}

func passes(keys [][]porcupine.Operation) bool {
	for _, operations := range keys {
		if !porcupine.CheckOperations(register, operations) {
			return false
		}
	}
	return true
}

// Counts the whole process, so that garbage collection is included.
func cpuSeconds() float64 {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		log.Fatal(err)
	}
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e9
}

func main() {
	runtime.GOMAXPROCS(1)
	var input [][][]*operation
	if err := json.NewDecoder(os.Stdin).Decode(&input); err != nil {
		log.Fatal(err)
	}
	var histories [][][]porcupine.Operation
	for _, keys := range input {
		histories = append(histories, convert(keys))
	}
	for run, total := 0, 0.0; run < maxRuns && total <= enoughSeconds; run++ {
		begin, passed := cpuSeconds(), 0
		for _, keys := range histories {
			if passes(keys) {
				passed++
			}
		}
		seconds := cpuSeconds() - begin
		fmt.Println(seconds, passed, len(histories)-passed)
		total += seconds
	}
}
