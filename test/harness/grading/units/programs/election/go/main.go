// Raft with a goroutine for each message, and a channel for each write that waits. Nodes speak JSON over HTTP.
package main

import (
	"encoding/json"
	"flag"
	"math/rand"
	"net/http"
	"os"
	"sync"
	"time"
)

type entry struct {
	Term       int
	Key, Value string
}

// lasting is written as a whole at every change. The log starts with an empty entry, so that indexes start at 1.
type lasting struct {
	Term, VotedFor, Commit int
	Log                    []entry
}

type voteRequest struct{ Term, Candidate, LastIndex, LastTerm int }

type appendRequest struct {
	Term, PrevIndex, PrevTerm, Commit int
	Entries                           []entry
}

type reply struct {
	Term, Commit int
	OK           bool
}

type raft struct {
	lasting
	mu          sync.Mutex
	id          int
	peers       []string
	leading     bool
	electionAt  time.Time
	next, match []int
	// By index. Each gets the term of the entry that was committed there.
	waiting map[int]chan int
}

func (r *raft) save() {
	content, err := json.Marshal(r.lasting)
	must(err)
	file, err := os.Create("state.new")
	must(err)
	_, err = file.Write(content)
	must(err)
	must(file.Sync())
	must(file.Close())
	must(os.Rename("state.new", "state.json"))
}

// load starts a new cluster as if all had voted for node 1 in term 1.
func (r *raft) load() {
	r.resetTimer()
	if content, err := os.ReadFile("state.json"); err == nil {
		must(json.Unmarshal(content, &r.lasting))
		return
	}
	r.lasting = lasting{Term: 1, VotedFor: 1, Log: []entry{{}}}
	r.electionAt = r.electionAt.Add(2 * time.Second)
	if r.id == 1 {
		r.becomeLeader()
	}
}

func (r *raft) last() int { return len(r.Log) - 1 }

func (r *raft) isMajority(count int) bool { return 2*count > len(r.peers)+1 }

func (r *raft) resetTimer() {
	r.electionAt = time.Now().Add(time.Duration(1500+rand.Intn(1500)) * time.Millisecond)
}

func (r *raft) catchUpWith(term int) {
	if term > r.Term {
		r.Term, r.VotedFor = term, 0
		r.leading = false
		r.save()
	}
}

func (r *raft) commitUpTo(index int) {
	if index <= r.Commit {
		return
	}
	for r.Commit < index {
		r.Commit++
		if done, ok := r.waiting[r.Commit]; ok {
			done <- r.Log[r.Commit].Term
			delete(r.waiting, r.Commit)
		}
	}
	r.save()
}

func (r *raft) read(_ *http.Request, wanted entry) (int, any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for index := r.Commit; index > 0; index-- {
		if r.Log[index].Key == wanted.Key {
			return 200, r.Log[index]
		}
	}
	return 200, entry{}
}

func (r *raft) write(_ *http.Request, wanted entry) (int, any) {
	term, done := r.start(wanted)
	if done == nil {
		return 503, object{"error": "not the leader"}
	}
	select {
	case committed := <-done:
		if committed == term {
			return 200, entry{}
		}
	case <-time.After(1800 * time.Millisecond):
	}
	return 503, object{"error": "not committed"}
}

func (r *raft) start(wanted entry) (int, chan int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.leading {
		return 0, nil
	}
	r.Log = append(r.Log, entry{r.Term, wanted.Key, wanted.Value})
	r.save()
	done := make(chan int, 1)
	r.waiting[r.last()] = done
	r.broadcast()
	return r.Term, done
}

func (r *raft) onVote(_ *http.Request, request voteRequest) (int, any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.catchUpWith(request.Term)
	ownTerm := r.Log[r.last()].Term
	isBehind := request.LastTerm < ownTerm || request.LastTerm == ownTerm && request.LastIndex < r.last()
	isTaken := r.VotedFor != 0 && r.VotedFor != request.Candidate
	if request.Term < r.Term || isTaken || isBehind {
		return 200, reply{Term: r.Term}
	}
	r.VotedFor = request.Candidate
	r.save()
	r.resetTimer()
	return 200, reply{Term: r.Term, OK: true}
}

func (r *raft) onAppend(_ *http.Request, request appendRequest) (int, any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.catchUpWith(request.Term)
	if request.Term < r.Term {
		return 200, reply{Term: r.Term}
	}
	r.resetTimer()
	if request.PrevIndex > r.last() || r.Log[request.PrevIndex].Term != request.PrevTerm {
		return 200, reply{Term: r.Term, Commit: r.Commit}
	}
	for offset, each := range request.Entries {
		index := request.PrevIndex + 1 + offset
		if index > r.last() || r.Log[index].Term != each.Term {
			r.Log = append(r.Log[:index], request.Entries[offset:]...)
			r.save()
			break
		}
	}
	known := request.PrevIndex + len(request.Entries)
	if request.Commit < known {
		known = request.Commit
	}
	r.commitUpTo(known)
	return 200, reply{Term: r.Term, OK: true}
}

// tick returns the time until the next one.
func (r *raft) tick() time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.leading {
		r.resetTimer()
		r.broadcast()
	} else if !time.Now().Before(r.electionAt) {
		r.campaign()
	}
	if left := time.Until(r.electionAt); left < 500*time.Millisecond {
		return left
	}
	return 500 * time.Millisecond
}

func (r *raft) campaign() {
	r.Term, r.VotedFor = r.Term+1, r.id
	r.save()
	r.resetTimer()
	request := voteRequest{r.Term, r.id, r.last(), r.Log[r.last()].Term}
	votes := 1
	for _, peer := range r.peers {
		go r.askForVote(peer, request, &votes)
	}
}

func (r *raft) askForVote(peer string, request voteRequest, votes *int) {
	var response reply
	if !post(peer+"/vote", request, &response, time.Second) {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.catchUpWith(response.Term)
	if !response.OK || r.Term != request.Term || r.leading {
		return
	}
	*votes++
	if r.isMajority(*votes) {
		r.becomeLeader()
		r.broadcast()
	}
}

// becomeLeader adds an empty entry, since those of earlier terms are committed only with one of this term.
func (r *raft) becomeLeader() {
	r.leading = true
	for peer := range r.peers {
		r.next[peer], r.match[peer] = len(r.Log), 0
	}
	r.Log = append(r.Log, entry{Term: r.Term})
	r.save()
}

func (r *raft) broadcast() {
	for peer := range r.peers {
		r.sendEntries(peer)
	}
}

func (r *raft) sendEntries(peer int) {
	prev := r.next[peer] - 1
	entries := append([]entry{}, r.Log[prev+1:]...)
	go r.deliver(peer, appendRequest{r.Term, prev, r.Log[prev].Term, r.Commit, entries})
}

func (r *raft) deliver(peer int, request appendRequest) {
	var response reply
	if !post(r.peers[peer]+"/append", request, &response, time.Second) {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.catchUpWith(response.Term)
	if !r.leading || r.Term != request.Term {
		return
	}
	if end := request.PrevIndex + len(request.Entries); response.OK && end > r.match[peer] {
		r.next[peer], r.match[peer] = end+1, end
		r.countCopies(end)
	} else if !response.OK && response.Commit+1 < r.next[peer] {
		r.next[peer] = response.Commit + 1
		r.sendEntries(peer)
	}
}

func (r *raft) countCopies(index int) {
	copies := 1
	for _, matched := range r.match {
		if matched >= index {
			copies++
		}
	}
	if r.isMajority(copies) && r.Log[index].Term == r.Term {
		r.commitUpTo(index)
	}
}

func main() {
	id := flag.Int("id", 0, "")
	port := flag.String("port", "", "")
	peers := flag.String("peers", "", "")
	nodes := flag.String("nodes", "", "makes this process the proxy")
	flag.Parse()
	if *nodes != "" {
		runProxy(*port, urls("http://", *nodes))
	}
	rand.Seed(time.Now().UnixNano() + int64(*id))
	r := &raft{id: *id, peers: urls("http://", *peers), waiting: map[int]chan int{}}
	r.next, r.match = make([]int, len(r.peers)), make([]int, len(r.peers))
	r.load()
	route("/read", r.read)
	route("/write", r.write)
	route("/vote", r.onVote)
	route("/append", r.onAppend)
	go func() {
		for {
			time.Sleep(r.tick())
		}
	}()
	serve(*port)
}
