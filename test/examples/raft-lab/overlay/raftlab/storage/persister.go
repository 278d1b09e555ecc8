// Package storage implements the lab's Persister on disk.
//
// The lab promises that Save is atomic and durable. Saves alternate between two files, and are
// synced. So a power loss can tear only the newer file, and only before its Save has returned.
package storage

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"syscall"

	"raftlab/rawio"
)

// Persister holds Raft's state and the service's snapshot.
type Persister struct {
	mu    sync.Mutex
	files [2]*os.File
	saved record
	note  []byte
}

// Open loads the latest complete Save from a folder.
func Open(folder string) (*Persister, error) {
	p := &Persister{}
	for i := range p.files {
		path := filepath.Join(folder, fmt.Sprint("raft-", i))
		file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|syscall.O_DSYNC, 0o644)
		if err != nil {
			return nil, err
		}
		data, err := io.ReadAll(file)
		if err != nil {
			return nil, err
		}
		if found := decode(data); found.sequence > p.saved.sequence {
			p.saved = found
		}
		p.files[i] = file
	}
	p.note = p.saved.note
	if p.saved.sequence == 0 {
		return p, syncFolder(folder)
	}
	// A process that was killed during Save may have left a record that is complete but not synced.
	return p, p.files[p.saved.sequence%2].Sync()
}

func syncFolder(path string) error {
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	defer folder.Close()
	return folder.Sync()
}

// Save replaces both the state and the snapshot. As in the lab, a nil snapshot erases the old one.
func (p *Persister) Save(state, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if bytes.Equal(state, p.saved.state) && bytes.Equal(snapshot, p.saved.snapshot) {
		return
	}
	p.saved = record{p.saved.sequence + 1, copyOf(state), copyOf(snapshot), p.note}
	if err := rawio.Overwrite(p.files[p.saved.sequence%2], p.saved.encode()); err != nil {
		panic(fmt.Sprint("the disk failed, which is no mistake of the lab: ", err))
	}
}

// ReadRaftState returns a copy of the saved state.
func (p *Persister) ReadRaftState() []byte { return copyOf(p.latest().state) }

// ReadSnapshot returns a copy of the saved snapshot.
func (p *Persister) ReadSnapshot() []byte { return copyOf(p.latest().snapshot) }

// RaftStateSize is in bytes.
func (p *Persister) RaftStateSize() int { return len(p.latest().state) }

// SnapshotSize is in bytes.
func (p *Persister) SnapshotSize() int { return len(p.latest().snapshot) }

// SetNote sets data of the server's own, which is stored along with Raft's next change.
func (p *Persister) SetNote(note []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.note = note
}

// SavedNote returns the note that was stored with the saved state.
func (p *Persister) SavedNote() []byte { return p.latest().note }

func (p *Persister) latest() record {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.saved
}

func copyOf(data []byte) []byte { return append([]byte{}, data...) }
