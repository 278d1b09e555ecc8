package server

import (
	"encoding/json"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

const applyTimeout = 10 * time.Second

type object = map[string]any

// IDs start at random, so that they differ between nodes and across restarts.
var lastID = randomBits() >> 18

func newID() string {
	return "#" + strconv.FormatUint(atomic.AddUint64(&lastID, 1), 36)
}

// respond serves Ordeal's default API.
func (s *server) respond(path string, body []byte) (status string, response object) {
	switch {
	case path == "/state":
		return statusOK, s.state()
	case strings.HasPrefix(path, "/get/"):
		return s.submit(getCommand(strings.TrimPrefix(path, "/get/")))
	case path == "/put":
		var put struct{ Key, Value string }
		if err := json.Unmarshal(body, &put); err != nil {
			return statusBadRequest, object{"error": err.Error()}
		}
		return s.submit(putCommand(put.Key, put.Value))
	}
	return statusNotFound, object{"error": "no such route"}
}

// state shows a candidate as a follower, since GetState does not tell them apart.
func (s *server) state() object {
	term, isLeader := s.raft.GetState()
	role := "follower"
	if isLeader {
		role = "leader"
	}
	state := object{
		"role":    role,
		"term":    term,
		"commit":  s.store.lastIndex(),
		"applied": s.store.recent(),
		"votes":   s.votes.latest(),
	}
	state["led"], state["restored"] = s.extras.counter.led(), s.extras.restored.Load()
	return state
}

func (s *server) submit(command string) (status string, response object) {
	done := make(chan string, 1)
	s.store.waiting.Store(command, done)
	defer s.store.waiting.Delete(command)
	if _, _, isLeader := s.raft.Start(command); !isLeader {
		return statusNotLeader, object{"error": "not the leader"}
	}
	timeout := time.NewTimer(applyTimeout)
	defer timeout.Stop()
	select {
	case value := <-done:
		return statusOK, object{"value": value}
	case <-timeout.C:
		return statusUnavailable, object{"error": "not applied in time"}
	}
}
