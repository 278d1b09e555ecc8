package server

import (
	"fmt"
	"reflect"
	"testing"

	"raftlab/storage"
)

func TestVotes(t *testing.T) {
	type request struct{ Term, Candidate, LastIndex, LastTerm int }
	type preVote struct {
		Term  int
		IsPre bool
	}
	type reply struct {
		Term        int
		VoteGranted bool
	}
	type steps []func(*voteWatcher)
	inTerm2, yes := request{Term: 2}, reply{2, true}
	answers := func(from int, args, reply any) func(*voteWatcher) {
		return func(w *voteWatcher) {
			w.ReceivesCall(from, voteMethod, reflect.ValueOf(args))
			w.SendsReply(from, voteMethod, reflect.ValueOf(args), reflect.ValueOf(reply))
		}
	}
	grantsN2 := answers(1, inTerm2, yes)
	asks := func(w *voteWatcher) { w.SendsCall(voteMethod, reflect.ValueOf(inTerm2)) }
	learnsTerm := func(w *voteWatcher) { w.ReceivesReply(reflect.ValueOf(reply{Term: 2})) }
	hearsByPointer := func(w *voteWatcher) { w.ReceivesReply(reflect.ValueOf(&reply{Term: 1})) }
	followsN2 := func(w *voteWatcher) { w.ReceivesCall(1, "AppendEntries", reflect.ValueOf(inTerm2)) }
	restarts := func(w *voteWatcher) {
		w.disk.Save([]byte("state"), nil)
		w.ledIn = newVoteWatcher(0, w.disk).ledIn
	}

	for _, test := range []struct {
		name  string
		steps steps
		want  string
	}{
		{"two votes", steps{grantsN2, answers(2, inTerm2, yes)}, "[{2 n2} {2 n3}]"},
		{"a candidate votes for a rival", steps{asks, grantsN2}, "[{2 n1} {2 n2}]"},
		{"after a reply behind a pointer", steps{hearsByPointer, asks, grantsN2}, "[{2 n1} {2 n2}]"},
		{"a late goroutine asks", steps{learnsTerm, asks, grantsN2}, "[{2 n2}]"},
		{"a refusal", steps{answers(1, inTerm2, reply{2, false})}, "[]"},
		{"a reply from a later term", steps{answers(1, inTerm2, reply{3, true})}, "[]"},
		{"a pre-vote", steps{answers(1, preVote{2, true}, yes)}, "[]"},
		{"an unknown flag", steps{answers(1, inTerm2, preVote{2, true})}, "[]"},
		{"the leader's late request", steps{followsN2, restarts, grantsN2}, "[]"},
	} {
		disk, err := storage.Open(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		w := newVoteWatcher(0, disk)
		for _, step := range test.steps {
			step(w)
		}
		if got := fmt.Sprint(w.latest()); got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}
