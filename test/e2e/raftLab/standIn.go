// Package raft has the interface of the 2024 lab, but is no Raft: node 0 always leads, and sends
// its whole log to each peer. The variable MISTAKE plants a bug.
package raft

import (
	"os"
	"strings"
	"sync"

	"6.5840/labrpc"
)

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	applyCh   chan ApplyMsg
	log       []string
	applied   int
}

type CopyArgs struct{ Log []string }

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh}
	if state := persister.ReadRaftState(); len(state) > 0 {
		rf.log = lines(state)
	}
	return rf
}

func (rf *Raft) GetState() (int, bool) { return 1, rf.me == 0 }

func (rf *Raft) Snapshot(int, []byte) {}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.me != 0 {
		return 0, 1, false
	}
	rf.adopt(append(rf.log, command.(string)))
	for _, peer := range rf.peers[1:] {
		call := peer.Call
		go call("Raft.Copy", &CopyArgs{rf.log}, new(bool))
	}
	return len(rf.log), 1, true
}

func (rf *Raft) Copy(args *CopyArgs, _ *bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	switch os.Getenv("MISTAKE") {
	case "diverges":
		args.Log[0] = "another"
	case "panics":
		panic("planted")
	}
	if len(args.Log) > len(rf.log) {
		rf.adopt(args.Log)
	}
}

func (rf *Raft) adopt(log []string) {
	rf.log = log
	rf.persister.Save([]byte(strings.Join(log, "\n")), nil)
	from := rf.applied
	rf.applied = len(log)
	if os.Getenv("MISTAKE") == "races" {
		rf.mu.Unlock()
		defer rf.mu.Lock()
	}
	for i := from; i < len(log); i++ {
		rf.applyCh <- ApplyMsg{CommandValid: true, Command: log[i], CommandIndex: i + 1}
	}
}
