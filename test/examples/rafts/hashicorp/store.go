package main

import (
	"encoding/json"
	"io"
	"net/http"

	"github.com/hashicorp/raft"
)

// An operation is a client's request, and an entry of the log.
type operation struct {
	Name, Key       string
	Value, From, To any
}

type answer struct {
	status int
	Value  any `json:"value"`
}

// A store is the state machine.
type store struct{ values map[string]any }

func (s *store) Apply(entry *raft.Log) any {
	var op operation
	check(json.Unmarshal(entry.Data, &op))
	switch {
	case op.Name == "put":
		s.values[op.Key] = op.Value
	case op.Name == "cas" && s.values[op.Key] != op.From:
		return answer{http.StatusConflict, nil}
	case op.Name == "cas":
		s.values[op.Key] = op.To
	}
	return answer{http.StatusOK, s.values[op.Key]}
}

func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	bytes, err := json.Marshal(s.values)
	return snapshot(bytes), err
}

func (s *store) Restore(source io.ReadCloser) error {
	s.values = map[string]any{}
	return json.NewDecoder(source).Decode(&s.values)
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	must(sink.Write(s))
	return sink.Close()
}

func (snapshot) Release() {}
