// A store with one version of each key. A goroutine for each peer pulls that peer's versions.
package main

import (
	"flag"
	"net/http"
	"strings"
	"sync"
	"time"
)

type clock map[string]int

func (c clock) join(other clock) clock {
	result := clock{}
	for _, each := range []clock{c, other} {
		for node, count := range each {
			if count > result[node] {
				result[node] = count
			}
		}
	}
	return result
}

func (c clock) sum() (total int) {
	for _, count := range c {
		total += count
	}
	return total
}

// A version never changes. Its clock is that of its write.
type version struct {
	Value  any    `json:"value"`
	Clock  clock  `json:"vector_clock"`
	Writer string `json:"writer"`
}

// beats is a total order. A later write has a greater sum, and the writer decides between equal sums.
func (v version) beats(other version) bool {
	if v.Clock.sum() != other.Clock.sum() {
		return v.Clock.sum() > other.Clock.sum()
	}
	return v.Writer > other.Writer
}

type store struct {
	mu       sync.Mutex
	id       string
	versions map[string]version
	// The join of all clocks that each key has had here, those of the losers too.
	seen map[string]clock
}

type putRequest struct {
	Key   string
	Value any
	Clock clock `json:"vector_clock"`
}

func (s *store) get(r *http.Request, _ struct{}) (int, any) {
	key := strings.TrimPrefix(r.URL.Path, "/get/")
	s.mu.Lock()
	defer s.mu.Unlock()
	held, ok := s.versions[key]
	if !ok {
		return 404, object{"error": "key not found"}
	}
	return 200, held
}

func (s *store) put(_ *http.Request, request putRequest) (int, any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	next := s.seen[request.Key].join(request.Clock)
	next[s.id]++
	s.seen[request.Key] = next
	s.versions[request.Key] = version{request.Value, next, s.id}
	return 200, object{"status": "success", "vector_clock": next}
}

func (s *store) sync(*http.Request, struct{}) (int, any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := map[string]version{}
	for key, held := range s.versions {
		all[key] = held
	}
	return 200, all
}

func (s *store) merge(key string, arrived version) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.seen[key] = s.seen[key].join(arrived.Clock)
	if held, ok := s.versions[key]; !ok || arrived.beats(held) {
		s.versions[key] = arrived
	}
}

func (s *store) pullFrom(peer string) {
	for range time.Tick(2 * time.Second) {
		var theirs map[string]version
		if !post(peer+"/sync", object{}, &theirs, time.Second) {
			continue
		}
		for key, arrived := range theirs {
			s.merge(key, arrived)
		}
	}
}

func main() {
	id := flag.String("id", "", "")
	port := flag.String("port", "", "")
	peers := flag.String("peers", "", "")
	flag.Parse()
	s := &store{id: *id, versions: map[string]version{}, seen: map[string]clock{}}
	for _, peer := range urls("http://127.0.0.1:", *peers) {
		go s.pullFrom(peer)
	}
	route("/get/", s.get)
	route("/put", s.put)
	route("/sync", s.sync)
	serve(*port)
}
