package storage

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTornSaveKeepsThePreviousOne(t *testing.T) {
	folder := t.TempDir()
	open := func() *Persister {
		p, err := Open(folder)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	open().Save([]byte("first, and longest of all"), nil)
	open().Save([]byte("second"), []byte(" with a snapshot"))
	path := filepath.Join(folder, "raft-1")
	before, _ := os.ReadFile(path)
	open().Save([]byte("third"), nil)
	after, _ := os.ReadFile(path)

	expect := func(content []byte, want string) {
		if err := os.WriteFile(path, content, 0o644); err != nil {
			t.Fatal(err)
		}
		p := open()
		if got := string(p.ReadRaftState()) + string(p.ReadSnapshot()); got != want {
			t.Errorf("%q gives %q, want %q", content, got, want)
		}
	}
	expect(after, "third")
	for cut := numberSize; cut < len(decode(after).encode()); cut++ {
		expect(after[:cut], "second with a snapshot")
		expect(append(after[:cut:cut], before[cut:]...), "second with a snapshot")
		expect(append(before[:cut:cut], after[cut:]...), "second with a snapshot")
	}
}
