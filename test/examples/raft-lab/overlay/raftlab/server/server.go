// Package server is a key-value service on top of a lab's Raft. Reads go through the log too.
//
// It exits if applyCh delivers what it cannot apply. Ordeal checks everything else, from the
// responses and from the state that the service reports.
package server

import (
	entropy "crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"raftlab/storage"
	"raftlab/transport"
)

const (
	// In entries, as in the course's tester.
	courseSnapshotInterval = 10
	startDelayMax          = 10 * time.Millisecond
)

// Raft is what the service needs of a solution.
type Raft interface {
	Start(command any) (index, term int, isLeader bool)
	GetState() (term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
}

// A conditionalRaft installs a snapshot only when the service asks, as in the labs until 2022.
type conditionalRaft interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

// ApplyMsg has the fields that the service reads from the lab's type of that name.
type ApplyMsg struct {
	CommandValid  bool
	Command       any
	CommandIndex  int
	SnapshotValid bool
	Snapshot      []byte
	SnapshotIndex int
	SnapshotTerm  int
	// The solution expects a call of CondInstallSnapshot, if it has that method.
	IsConditional bool
}

// Make starts a solution. receive waits for the next message on its applyCh.
type Make func(peers []*transport.ClientEnd, me int, disk *storage.Persister) (raft Raft, receive func() ApplyMsg)

type server struct {
	raft  Raft
	disk  *storage.Persister
	store *store
	votes *voteWatcher
	// This file exists if Raft has applied an entry before saving anything.
	unsavedMarker string
	extras        *extras
}

// Main runs a node, with the arguments that submission.json gives it.
func Main(makeRaft Make) {
	if len(os.Args) != 5 {
		exitOn(errors.New("expected an index, all peer addresses, a client address and a data folder"))
	}
	me, err := strconv.Atoi(os.Args[1])
	exitOn(err)
	peerAddresses, clientAddress, folder := strings.Split(os.Args[2], ","), os.Args[3], os.Args[4]

	// Before Go 1.20, every node would draw the same election timeouts.
	rand.Seed(int64(randomBits()))
	// So would simulated nodes that start together, if the solution takes its seed from the clock.
	time.Sleep(time.Duration(rand.Int63n(int64(startDelayMax))))

	// The heap is small, so by default most collections would free only a few megabytes.
	debug.SetGCPercent(400)

	disk, err := storage.Open(folder)
	exitOn(err)
	votes := newVoteWatcher(me, disk)
	added := newExtras(me, len(peerAddresses))
	network, err := transport.Listen(peerAddresses, me, bothWatchers{votes, added.counter})
	exitOn(err)
	s := &server{
		disk:          disk,
		store:         newStore(),
		votes:         votes,
		unsavedMarker: filepath.Join(folder, "unsaved"),
		extras:        added,
	}
	exitOn(s.load())

	var receive func() ApplyMsg
	s.raft, receive = makeRaft(append([]*transport.ClientEnd{}, network.Peers...), me, disk)
	if s.lacksSnapshot() {
		// Make may have registered the types in it.
		s.loadSnapshot()
	}
	go network.Serve(s.raft)
	go func() {
		for {
			exitOn(s.apply(receive()))
		}
	}()
	exitOn(serveHTTP(clientAddress, s.respond))
}

func (s *server) load() error {
	_, err := os.Stat(s.unsavedMarker)
	hasForgotten := err == nil && s.disk.RaftStateSize() == 0
	if hasForgotten && os.Getenv("RESTART_WITHOUT_SAVE") == "" {
		return errors.New("this node was restarted, but its Raft had applied entries and never called Save.\n" +
			`If you have not written persistence (part C) yet, add --rules '{"durable":false}'`)
	}
	s.loadSnapshot()
	return nil
}

// loadSnapshot may fail. A solution that stores snapshots in a format of its own has to send them on applyCh.
func (s *server) loadSnapshot() {
	if commands, err := decodeSnapshot(s.disk.ReadSnapshot()); err == nil {
		s.store.restore(commands)
	}
}

func (s *server) lacksSnapshot() bool {
	return s.disk.SnapshotSize() > 0 && s.store.lastIndex() == 0
}

func (s *server) apply(message ApplyMsg) error {
	switch {
	case message.SnapshotValid:
		if s.isDeclined(message) {
			return nil
		}
		return s.applySnapshot(message.SnapshotIndex, message.Snapshot)
	case message.CommandValid:
		return s.applyCommand(message.CommandIndex, message.Command)
	}
	return nil
}

func (s *server) isDeclined(message ApplyMsg) bool {
	if !message.IsConditional {
		return false
	}
	raft, canDecline := s.raft.(conditionalRaft)
	return canDecline && !raft.CondInstallSnapshot(message.SnapshotTerm, message.SnapshotIndex, message.Snapshot)
}

func (s *server) applySnapshot(index int, snapshot []byte) error {
	if len(snapshot) == 0 {
		return fmt.Errorf("applyCh delivered an empty snapshot for index %d. Did Save(state, nil) erase it?", index)
	}
	commands, err := decodeSnapshot(snapshot)
	if err != nil {
		return fmt.Errorf("applyCh delivered a snapshot for index %d, but %w", index, err)
	}
	if last := len(commands) - 1; last != index {
		return fmt.Errorf("applyCh delivered the snapshot of index %d with SnapshotIndex %d", last, index)
	}
	s.extras.restores(index, s.store.lastIndex())
	s.store.restore(commands)
	return nil
}

func (s *server) applyCommand(index int, command any) error {
	next := s.store.lastIndex() + 1
	// The course accepts a repeated entry until the part on snapshots.
	mayRepeat := s.disk.SnapshotSize() == 0
	if index < 0 || index > next || (index < next && !mayRepeat) {
		return s.wrongIndex(index, next)
	}
	if index == 1 && s.disk.RaftStateSize() == 0 {
		if err := os.WriteFile(s.unsavedMarker, nil, 0o644); err != nil {
			return err
		}
	}
	s.store.apply(index, command)
	if index == next && (index+1)%s.extras.snapshotInterval == 0 {
		s.raft.Snapshot(index, s.store.snapshot())
	}
	return nil
}

func (s *server) wrongIndex(index, next int) error {
	err := fmt.Errorf("applyCh delivered index %d, but the next index is %d", index, next)
	if _, why := decodeSnapshot(s.disk.ReadSnapshot()); why != nil && s.lacksSnapshot() {
		return fmt.Errorf("the service restarted empty, since it could not decode the stored snapshot: %v.\n%w", why, err)
	}
	return err
}

func randomBits() uint64 {
	var bits uint64
	exitOn(binary.Read(entropy.Reader, binary.BigEndian, &bits))
	return bits
}

// exitOn does not use package log, which solutions often silence.
func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "Error:", err)
		os.Exit(1)
	}
}
