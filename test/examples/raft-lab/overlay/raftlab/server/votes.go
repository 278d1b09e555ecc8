package server

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"strings"
	"sync"

	"raftlab/storage"
)

const (
	voteMethod = "RequestVote"
	// Figure 2 of the Raft paper has the term, the candidate, and its last index and term.
	voteArguments = 4
	votesShownMax = 3
)

type vote struct {
	Term      int64  `json:"term"`
	Candidate string `json:"candidate"`
}

// A voteWatcher learns this node's votes from its replies, since the lab's interface hides them.
// It leaves out whatever may not be a vote.
type voteWatcher struct {
	disk *storage.Persister

	mu    sync.Mutex
	votes []vote
	// The latest term in which each peer may have called as the leader. Some solutions then store
	// it as their vote, and so grant its late request, which is harmless. That can happen after a
	// restart too, so this is stored with Raft's state.
	ledIn map[int]int64
}

func newVoteWatcher(disk *storage.Persister) *voteWatcher {
	w := &voteWatcher{disk: disk, ledIn: map[int]int64{}}
	if note := disk.SavedNote(); len(note) > 0 {
		exitOn(json.Unmarshal(note, &w.ledIn))
	}
	return w
}

func (w *voteWatcher) BeforeCall(from int, method string, args reflect.Value) {
	if method == voteMethod {
		return
	}
	term, isKnown := termIn(args)
	if !isKnown {
		term = math.MaxInt64
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if term > w.ledIn[from] {
		w.ledIn[from] = term
		note, _ := json.Marshal(w.ledIn)
		w.disk.SetNote(note)
	}
}

func (w *voteWatcher) AfterCall(from int, method string, args, reply reflect.Value) {
	if method != voteMethod {
		return
	}
	term, isGranted := grantedTerm(args, reply)
	w.mu.Lock()
	defer w.mu.Unlock()
	if isGranted && term > w.ledIn[from] {
		w.votes = append(w.votes, vote{term, fmt.Sprint("n", from+1)})
	}
	if len(w.votes) > votesShownMax {
		w.votes = w.votes[1:]
	}
}

func (w *voteWatcher) latest() []vote {
	w.mu.Lock()
	defer w.mu.Unlock()
	return append([]vote{}, w.votes...)
}

// grantedTerm understands only the messages of Figure 2. A further argument may mark a pre-vote.
func grantedTerm(args, reply reflect.Value) (term int64, isGranted bool) {
	term, hasTerm := termIn(args)
	voterTerm, hasVoterTerm := termIn(reply)
	// A candidate discards a reply from a later term.
	if !hasTerm || !hasVoterTerm || voterTerm > term {
		return 0, false
	}
	args = reflect.Indirect(args)
	for i := 0; i < args.NumField(); i++ {
		if field := args.Field(i); i >= voteArguments || !(field.CanInt() || field.CanUint()) {
			return 0, false
		}
	}
	granted := fieldNamed(reply, "VoteGranted")
	return term, granted.Kind() == reflect.Bool && granted.Bool()
}

func termIn(message reflect.Value) (term int64, isKnown bool) {
	switch field := fieldNamed(message, "Term"); {
	case field.CanInt():
		return field.Int(), true
	case field.CanUint():
		return int64(field.Uint()), true
	}
	return 0, false
}

// fieldNamed ignores case and underscores. It returns the zero Value if there is no such field.
func fieldNamed(message reflect.Value, name string) reflect.Value {
	message = reflect.Indirect(message)
	if message.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	for i := 0; i < message.NumField(); i++ {
		field := message.Type().Field(i)
		if field.IsExported() && strings.EqualFold(strings.ReplaceAll(field.Name, "_", ""), name) {
			return message.Field(i)
		}
	}
	return reflect.Value{}
}
