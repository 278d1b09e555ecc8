// A key-value server on hashicorp/raft. Reads go through the log.
//
// Needs: apt-get install golang-github-hashicorp-raft-dev golang-github-hashicorp-raft-boltdb-dev
// Usage: node ID PEER_ADDRESSES HOST PORT DATA_DIR. The addresses include this node's.
package main

import (
	"encoding/json"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

type server struct {
	node *raft.Raft
	log  raft.LogStore
}

func main() {
	id, addresses, host, port, folder := os.Args[1], os.Args[2], os.Args[3], os.Args[4], os.Args[5]
	s := start(must(strconv.Atoi(id)), strings.Split(addresses, ","), folder)
	http.HandleFunc("/state", s.describe)
	for _, route := range []string{"/get/", "/put", "/cas"} {
		http.HandleFunc(route, s.submit)
	}
	check(http.ListenAndServe(host+":"+port, nil))
}

func start(id int, addresses []string, folder string) server {
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(strconv.Itoa(id)), "INFO"
	// Short enough for a test to see elections and snapshots.
	timeout := 300 * time.Millisecond
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = 200*time.Millisecond, 8, 2

	var members raft.Configuration
	for at, address := range addresses {
		member := raft.Server{ID: raft.ServerID(strconv.Itoa(at + 1)), Address: raft.ServerAddress(address)}
		members.Servers = append(members.Servers, member)
	}
	log := must(raftboltdb.NewBoltStore(folder + "/raft.db"))
	snapshots := must(raft.NewFileSnapshotStore(folder, 2, os.Stderr))
	transport := must(raft.NewTCPTransport(addresses[id-1], nil, 3, time.Second, os.Stderr))
	if err := raft.BootstrapCluster(config, log, log, snapshots, transport, members); err != raft.ErrCantBootstrap {
		check(err)
	}
	return server{must(raft.NewRaft(config, &store{map[string]any{}}, log, log, snapshots, transport)), log}
}

func (s server) submit(response http.ResponseWriter, request *http.Request) {
	var op operation
	op.Name, op.Key, _ = strings.Cut(request.URL.Path[1:], "/")
	if op.Name != "get" && json.NewDecoder(request.Body).Decode(&op) != nil {
		response.WriteHeader(http.StatusBadRequest)
		return
	}
	future := s.node.Apply(must(json.Marshal(op)), time.Second)
	switch err := future.Error(); err {
	case nil:
		response.WriteHeader(future.Response().(answer).status)
		json.NewEncoder(response).Encode(future.Response())
	case raft.ErrNotLeader:
		http.Error(response, err.Error(), http.StatusMisdirectedRequest)
	default:
		http.Error(response, err.Error(), http.StatusServiceUnavailable)
	}
}

// The library has no lock to read its state under, so a sample is dropped if the state has moved on meanwhile.
func (s server) describe(response http.ResponseWriter, _ *http.Request) {
	before := s.node.Stats()
	from := must(strconv.ParseUint(before["last_snapshot_index"], 10, 64)) + 1
	terms := []uint64{}
	for entry := new(raft.Log); s.log.GetLog(from+uint64(len(terms)), entry) == nil; {
		terms = append(terms, entry.Term)
	}
	after := s.node.Stats()
	for _, name := range []string{"state", "term", "last_snapshot_index"} {
		if after[name] != before[name] {
			response.WriteHeader(http.StatusServiceUnavailable)
			return
		}
	}
	json.NewEncoder(response).Encode(map[string]any{
		"role":    strings.ToLower(before["state"]),
		"term":    json.Number(before["term"]),
		"commit":  json.Number(before["commit_index"]),
		"logFrom": from,
		"log":     terms,
	})
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
