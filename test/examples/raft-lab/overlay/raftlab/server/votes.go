package server

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"strings"
	"sync"

	"raftlab/storage"
	"raftlab/transport"
)

const (
	voteMethod = "RequestVote"
	// Figure 2 of the Raft paper has the term, the candidate, and its last index and term.
	voteArguments = 4
	votesShownMax = 3
	// A message without a field named Term may be from any term.
	unknownTerm = math.MaxInt64
)

type vote struct {
	Term      int64  `json:"term"`
	Candidate string `json:"candidate"`
}

// A voteWatcher learns this node's votes from its messages, since the lab's interface hides them.
// It leaves out whatever may not be a vote.
type voteWatcher struct {
	me   int
	disk *storage.Persister

	mu    sync.Mutex
	votes []vote
	// The highest term in any message that this process has received.
	heardOf int64
	// The latest term that this process began as a candidate, or 0.
	stoodIn int64
	// The latest term in which each peer may have called as the leader. Some solutions then store
	// it as their vote, and so grant its late request, which is harmless. That can happen after a
	// restart too, so this is stored with Raft's state.
	ledIn map[int]int64
}

func newVoteWatcher(me int, disk *storage.Persister) *voteWatcher {
	w := &voteWatcher{me: me, disk: disk, ledIn: map[int]int64{}}
	if note := disk.SavedNote(); len(note) > 0 {
		exitOn(json.Unmarshal(note, &w.ledIn))
	}
	return w
}

func (w *voteWatcher) SendsCall(method string, args reflect.Value) {
	term, isRequest := requestedTerm(method, dereferenced(args))
	w.mu.Lock()
	defer w.mu.Unlock()
	// A late goroutine may also ask for votes in a term that the node has only heard of.
	if isRequest && term > w.heardOf {
		w.stoodIn = term
	}
}

func (w *voteWatcher) ReceivesReply(reply reflect.Value) {
	w.hear(termIn(dereferenced(reply)))
}

func (w *voteWatcher) ReceivesCall(from int, method string, args reflect.Value) {
	term := termIn(args)
	w.hear(term)
	w.mu.Lock()
	defer w.mu.Unlock()
	if method != voteMethod && term > w.ledIn[from] {
		w.ledIn[from] = term
		note, _ := json.Marshal(w.ledIn)
		w.disk.SetNote(note)
	}
}

func (w *voteWatcher) SendsReply(from int, method string, args, reply reflect.Value) {
	term, isRequest := requestedTerm(method, args)
	w.mu.Lock()
	defer w.mu.Unlock()
	if !isRequest || !grants(reply, term) || from == w.me || term <= w.ledIn[from] {
		return
	}
	// A vote for itself is reported only now, since a candidate that crashes may safely forget it.
	if term == w.stoodIn {
		w.add(term, w.me)
	}
	w.add(term, from)
}

func (w *voteWatcher) hear(term int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if term > w.heardOf {
		w.heardOf = term
	}
}

func (w *voteWatcher) add(term int64, candidate int) {
	w.votes = append(w.votes, vote{term, fmt.Sprint("n", candidate+1)})
	if len(w.votes) > votesShownMax {
		w.votes = w.votes[1:]
	}
}

func (w *voteWatcher) latest() []vote {
	w.mu.Lock()
	defer w.mu.Unlock()
	return append([]vote{}, w.votes...)
}

// requestedTerm understands only the request of Figure 2. A further argument may mark a pre-vote.
func requestedTerm(method string, args reflect.Value) (term int64, isRequest bool) {
	if method != voteMethod {
		return 0, false
	}
	fields := transport.Fields(args)
	for _, field := range fields {
		if !field.CanInt() && !field.CanUint() {
			return 0, false
		}
	}
	term = termIn(args)
	return term, term != unknownTerm && len(fields) <= voteArguments
}

// grants is false for a reply from a later term, which the candidate may discard.
func grants(reply reflect.Value, term int64) bool {
	granted := fieldNamed(reply, "VoteGranted")
	return granted.Kind() == reflect.Bool && granted.Bool() && termIn(reply) <= term
}

func termIn(message reflect.Value) int64 {
	switch field := fieldNamed(message, "Term"); {
	case field.CanInt():
		return field.Int()
	case field.CanUint():
		return int64(field.Uint())
	}
	return unknownTerm
}

// fieldNamed ignores case and underscores. It returns the zero Value if there is no such field.
func fieldNamed(message reflect.Value, wanted string) reflect.Value {
	for name, field := range transport.Fields(message) {
		if strings.EqualFold(strings.ReplaceAll(name, "_", ""), wanted) {
			return field
		}
	}
	return reflect.Value{}
}
