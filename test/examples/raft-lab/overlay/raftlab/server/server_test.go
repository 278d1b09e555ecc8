package server

import (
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
	return &server{disk: disk, store: newStore(), unsavedMarker: filepath.Join(folder, "unsaved")}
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
