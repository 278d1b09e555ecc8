package server

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math"
	"net/url"
	"strings"
	"sync"
)

// Each entry stays in the node's state for a while, since a sample can be lost.
const entriesShownMin = 3

// A store is the replicated state machine. Its commands are "get KEY ID" and "put KEY VALUE ID".
// Any other, such as a leader's no-op, only takes up an index.
type store struct {
	mu       sync.Mutex
	commands []any // By index, so the first is unused.
	values   map[string]string
	shown    map[int]string // What recent last returned.
	changed  int            // The lowest index that has changed since then, or MaxInt.

	waiting sync.Map // From a command to the channel for its result.
}

func newStore() *store {
	return &store{commands: []any{nil}, values: map[string]string{}, changed: 1}
}

func getCommand(key string) string {
	return fmt.Sprintf("get %s %s", url.QueryEscape(key), newID())
}

func putCommand(key, value string) string {
	return fmt.Sprintf("put %s %s %s", url.QueryEscape(key), url.QueryEscape(value), newID())
}

func (s *store) lastIndex() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.commands) - 1
}

// apply executes the next entry. An earlier one is only shown again, so that Ordeal compares it.
func (s *store) apply(index int, command any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.markChanged(index)
	if index < len(s.commands) {
		s.commands[index] = command
		return
	}
	s.commands = append(s.commands, command)
	s.execute(command)
}

func (s *store) execute(command any) {
	text, _ := command.(string)
	var result string
	switch words := strings.Split(text, " "); {
	case words[0] == "get" && len(words) == 3:
		result, _ = url.QueryUnescape(s.values[words[1]])
	case words[0] == "put" && len(words) == 4:
		s.values[words[1]] = words[2]
	}
	if done, isWaiting := s.waiting.LoadAndDelete(text); isWaiting {
		done.(chan string) <- result
	}
}

// restore replaces the state with that of a decoded snapshot.
func (s *store) restore(commands []any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.values = map[string]string{}
	for index := 1; index < len(commands); index++ {
		if index >= len(s.commands) || describe(s.commands[index]) != describe(commands[index]) {
			s.markChanged(index)
		}
		s.execute(commands[index])
	}
	s.commands = commands
}

// snapshot has the format of the course's tester, since some solutions look inside: the last
// index, and then all commands.
func (s *store) snapshot() []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	var data bytes.Buffer
	encoder := gob.NewEncoder(&data)
	exitOn(encoder.Encode(len(s.commands) - 1))
	exitOn(encoder.Encode(s.commands))
	return data.Bytes()
}

func decodeSnapshot(data []byte) (commands []any, err error) {
	var index int
	decoder := gob.NewDecoder(bytes.NewReader(data))
	if err = decoder.Decode(&index); err == nil {
		err = decoder.Decode(&commands)
	}
	// Package gob has no type for this error.
	if err != nil && strings.Contains(err.Error(), "not registered") {
		return nil, fmt.Errorf("a type in it needs labgob.Register in Make (%w)", err)
	}
	if err != nil || index < 0 || len(commands) != index+1 {
		return nil, fmt.Errorf("its %d bytes are not what the service gave to Snapshot", len(data))
	}
	return commands, nil
}

func (s *store) markChanged(index int) {
	if index < s.changed {
		s.changed = index
	}
}

// recent returns the latest commands by index, including all that are new since the last call.
func (s *store) recent() map[int]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.changed != math.MaxInt {
		s.markChanged(len(s.commands) - entriesShownMin)
		s.shown = map[int]string{}
		for index := len(s.commands) - 1; index >= s.changed && index > 0; index-- {
			s.shown[index] = describe(s.commands[index])
		}
		s.changed = math.MaxInt
	}
	return s.shown
}

// describe gives a solution's own commands one name, since their text may differ between nodes.
func describe(command any) string {
	if text, isText := command.(string); isText {
		return text
	}
	return "no-op"
}
