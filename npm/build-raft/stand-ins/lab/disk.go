package lab

import (
	"bytes"
	"time"

	"6.5840/netsplit/stdout"
)

// The time after which a write that has failed is repeated.
const retryDelay = 50 * time.Millisecond

// Record is all that a server keeps on its disk. Each write replaces the earlier one.
type Record struct {
	State    []byte `json:"state"`
	Snapshot []byte `json:"snapshot,omitempty"`
}

// At most one write is open. The saves that happen meanwhile share the next write.
var disk struct {
	record Record
	// The number of saves that changed the record, and those numbers for the open write and the last finished one.
	version, writtenVersion, savedVersion int
}

// Persister has the methods of the course's persisters of all years.
type Persister struct{}

// Restore takes the records that the server finds at its start.
func Restore(records []Record) {
	if len(records) > 0 {
		disk.record = records[len(records)-1]
	}
}

// Save replaces both the state and the snapshot.
func (*Persister) Save(state []byte, snapshot []byte) {
	lock.Lock()
	defer lock.Unlock()
	if bytes.Equal(state, disk.record.State) && bytes.Equal(snapshot, disk.record.Snapshot) {
		return
	}
	isWriting := disk.version > disk.savedVersion
	disk.record = Record{copyOf(state), copyOf(snapshot)}
	disk.version++
	if !isWriting {
		write()
	}
	NoteChange()
}

func (p *Persister) SaveStateAndSnapshot(state []byte, snapshot []byte) { p.Save(state, snapshot) }
func (p *Persister) SaveRaftState(state []byte)                         { p.Save(state, current().Snapshot) }
func (*Persister) ReadRaftState() []byte                                { return copyOf(current().State) }
func (*Persister) ReadSnapshot() []byte                                 { return copyOf(current().Snapshot) }
func (*Persister) RaftStateSize() int                                   { return len(current().State) }
func (*Persister) SnapshotSize() int                                    { return len(current().Snapshot) }

// EndWrite takes the outcome of the open write.
func EndWrite(hasSucceeded bool) {
	if !hasSucceeded {
		time.Sleep(retryDelay)
	}
	lock.Lock()
	defer lock.Unlock()
	if hasSucceeded {
		disk.savedVersion = disk.writtenVersion
		release()
	}
	if disk.version > disk.savedVersion {
		write()
	}
}

func write() {
	disk.writtenVersion = disk.version
	persist := []Object{{"record": disk.record, "supersedes": true}}
	stdout.Messages.Write(encode(Line{Dest: "lab", Body: Object{"persist": persist}}))
}

func current() Record {
	lock.Lock()
	defer lock.Unlock()
	return disk.record
}

func copyOf(data []byte) []byte {
	return append([]byte{}, data...)
}
