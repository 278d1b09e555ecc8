package server

import (
	"encoding/gob"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"raftlab/storage"
)

func newServer(t *testing.T) *server {
	folder := t.TempDir()
	disk, err := storage.Open(folder)
	if err != nil {
		t.Fatal(err)
	}
	marker := filepath.Join(folder, "unsaved")
	return &server{disk: disk, store: newStore(), unsavedMarker: marker, extras: newExtras(1, 3)}
}

const noError = "<nil>"

func expect(t *testing.T, got any, want string) {
	t.Helper()
	if !strings.Contains(fmt.Sprint(got), want) {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestOrderOfEntries(t *testing.T) {
	s := newServer(t)
	expect(t, s.applyCommand(1, nil), noError)
	expect(t, s.applyCommand(3, nil), "the next index is 2")
	expect(t, s.applyCommand(1, nil), noError)
	s.disk.Save([]byte("state"), s.store.snapshot())
	expect(t, s.applyCommand(1, nil), "the next index is 2")
}

func TestSnapshots(t *testing.T) {
	original, s := newStore(), newServer(t)
	original.apply(1, "put k 7 #a")
	snapshot := original.snapshot()
	s.disk.Save([]byte("state"), append([]byte("wrapped"), snapshot...))
	expect(t, s.load(), noError)
	expect(t, s.applySnapshot(1, s.disk.ReadSnapshot()), "not what the service gave")
	expect(t, s.applySnapshot(2, snapshot), "of index 1 with SnapshotIndex 2")
	expect(t, s.applySnapshot(1, snapshot), noError)
	expect(t, s.store.values, "map[k:7]")
	expect(t, s.store.recent(), "map[1:put k 7 #a]")
}

func TestRestartWithoutPersistence(t *testing.T) {
	s := newServer(t)
	expect(t, s.load(), noError)
	expect(t, s.applyCommand(1, nil), noError)
	expect(t, s.load(), "never called Save")
	t.Setenv("RESTART_WITHOUT_SAVE", "allowed")
	expect(t, s.load(), noError)
	t.Setenv("RESTART_WITHOUT_SAVE", "")
	s.disk.Save([]byte("state"), nil)
	expect(t, s.load(), noError)
}

func snapshotAt(last int, command any) ApplyMsg {
	store := newStore()
	for index := 1; index <= last; index++ {
		store.apply(index, command)
	}
	return ApplyMsg{SnapshotValid: true, Snapshot: store.snapshot(), SnapshotIndex: last}
}

// fakeRaft declines every snapshot, if it is asked.
type fakeRaft struct{ Raft }

func (fakeRaft) GetState() (int, bool)                     { return 1, false }
func (fakeRaft) CondInstallSnapshot(int, int, []byte) bool { return false }

func TestSnapshotThatGoesBackStaysInState(t *testing.T) {
	s := newServer(t)
	s.raft, s.votes, s.extras = fakeRaft{}, newVoteWatcher(0, s.disk), newExtras(0, 3)
	for _, index := range []int{3, 3, 2, 5} {
		expect(t, s.apply(snapshotAt(index, "")), noError)
	}
	state, _ := json.Marshal(s.state())
	expect(t, string(state), `"led":null,"restored":{"index":2,"after":3}`)
}

func TestNodesSnapshotAtDifferentIndexes(t *testing.T) {
	intervals := map[int]bool{}
	for me := 0; me < 5; me++ {
		intervals[newExtras(me, 5).snapshotInterval] = true
	}
	expect(t, len(intervals), "5")
}

func TestDeclinedSnapshot(t *testing.T) {
	s, message := newServer(t), snapshotAt(3, "")
	s.raft, message.IsConditional = fakeRaft{}, true
	expect(t, s.apply(message), noError)
	expect(t, s.store.lastIndex(), "0")
}

func TestStoredSnapshotThatCannotBeDecoded(t *testing.T) {
	type noOp struct{ Term int }
	gob.RegisterName("known", noOp{})
	unregistered := strings.ReplaceAll(string(snapshotAt(3, noOp{}).Snapshot), "known", "other")
	for snapshot, why := range map[string]string{"wrapped": "its 7 bytes", unregistered: "a type in it needs labgob.Register"} {
		s := newServer(t)
		s.disk.Save([]byte("state"), []byte(snapshot))
		expect(t, s.load(), noError)
		expect(t, s.applyCommand(4, nil), "could not decode the stored snapshot: "+why)
	}
}
