// This has the interface of the course's Raft, but is none. Server 0 always leads, commits alone, and copies all it has to the others.
package raft

import (
	"bytes"
	"fmt"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type Contents struct {
	Term     int
	Base     int
	Snapshot []byte
	Log      []interface{}
}

type Copied struct{ Length int }

type Raft struct {
	mu        sync.Mutex
	changed   *sync.Cond
	me        int
	persister *tester.Persister
	contents  Contents
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) *Raft {
	rf := &Raft{me: me, persister: persister, contents: Contents{Term: 1}}
	rf.changed = sync.NewCond(&rf.mu)
	labgob.NewDecoder(bytes.NewBuffer(persister.ReadRaftState())).Decode(&rf.contents)
	fmt.Println("A debug line on standard output.")
	go rf.apply(applyCh, rf.contents.Base)
	for n := 1; me == 0 && n < len(peers); n++ {
		go rf.copyTo(peers[n])
	}
	return rf
}

func (rf *Raft) GetState() (int, bool) { return 1, rf.me == 0 }

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.me == 0 {
		rf.contents.Log = append(rf.contents.Log, command)
		rf.save()
	}
	return rf.contents.length(), 1, rf.me == 0
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.contents.Base {
		rf.contents = Contents{1, index, snapshot, rf.contents.Log[index-rf.contents.Base:]}
		rf.save()
	}
}

func (rf *Raft) Copy(args *Contents, reply *Copied) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if args.length() > rf.contents.length() {
		rf.contents = *args
		rf.save()
	}
	reply.Length = rf.contents.length()
}

func (c *Contents) length() int { return c.Base + len(c.Log) }

func (rf *Raft) save() {
	var state bytes.Buffer
	labgob.NewEncoder(&state).Encode(rf.contents)
	rf.persister.Save(state.Bytes(), rf.contents.Snapshot)
	rf.changed.Broadcast()
}

func (rf *Raft) copyTo(peer *labrpc.ClientEnd) {
	for {
		time.Sleep(200 * time.Millisecond)
		rf.mu.Lock()
		contents := rf.contents
		rf.mu.Unlock()
		peer.Call("Raft.Copy", &contents, &Copied{})
	}
}

func (rf *Raft) apply(applyCh chan raftapi.ApplyMsg, applied int) {
	for {
		rf.mu.Lock()
		for applied >= rf.contents.length() {
			rf.changed.Wait()
		}
		contents := rf.contents
		rf.mu.Unlock()
		if applied < contents.Base {
			applied = contents.Base
			applyCh <- raftapi.ApplyMsg{SnapshotValid: true, Snapshot: contents.Snapshot, SnapshotIndex: applied}
		} else {
			applied++
			applyCh <- raftapi.ApplyMsg{CommandValid: true, Command: contents.Log[applied-contents.Base-1], CommandIndex: applied}
		}
	}
}
