// A quorum store on net/http. Arguments: id, port, peer URLs, data folder.
package main

import (
	"bytes"
	"encoding/json"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
)

type entry struct {
	Key     string `json:"key"`
	Value   any    `json:"value"`
	Version int    `json:"version"`
	Writer  string `json:"writer"`
}

func (e entry) isAfter(other entry) bool {
	return e.Version > other.Version || e.Version == other.Version && e.Writer > other.Writer
}

var (
	mu      sync.Mutex
	store   = map[string]entry{}
	journal *os.File
	peers   = strings.Split(os.Args[3], ",")
	client  = http.Client{Timeout: 300 * time.Millisecond}
)

func merge(e entry, isNew bool) entry {
	mu.Lock()
	defer mu.Unlock()
	if isNew {
		e.Version = store[e.Key].Version + 1
	}
	if e.isAfter(store[e.Key]) {
		json.NewEncoder(journal).Encode(e)
		journal.Sync()
		store[e.Key] = e
	}
	if newest, found := store[e.Key]; found {
		return newest
	}
	return e
}

// exchange offers an entry to all peers, and merges the answers of a majority.
func exchange(e entry) (entry, bool) {
	body, _ := json.Marshal(e)
	answers := make(chan *entry, len(peers))
	for _, peer := range peers {
		go func(peer string) {
			var theirs *entry
			if response, err := client.Post(peer+"/merge", "application/json", bytes.NewReader(body)); err == nil {
				json.NewDecoder(response.Body).Decode(&theirs)
				response.Body.Close()
			}
			answers <- theirs
		}(peer)
	}
	missing := (len(peers) + 1) / 2
	for left := len(peers); left > 0 && missing > 0; left-- {
		if theirs := <-answers; theirs != nil {
			merge(*theirs, false)
			missing--
		}
	}
	return merge(e, false), missing == 0
}

func serve(w http.ResponseWriter, r *http.Request) {
	var e entry
	json.NewDecoder(r.Body).Decode(&e)
	isRead := strings.HasPrefix(r.URL.Path, "/client_read/")
	switch {
	case r.URL.Path == "/merge":
		json.NewEncoder(w).Encode(merge(e, false))
		return
	case isRead:
		e.Key = strings.TrimPrefix(r.URL.Path, "/client_read/")
	case r.URL.Path != "/client_write":
		http.NotFound(w, r)
		return
	}
	newest, ok := exchange(entry{Key: e.Key})
	if ok && !isRead {
		newest = merge(entry{Key: e.Key, Value: e.Value, Writer: os.Args[1]}, true)
	}
	if ok {
		_, ok = exchange(newest)
	}
	if !ok {
		w.WriteHeader(503)
	} else if newest.Version == 0 {
		w.WriteHeader(404)
	}
	json.NewEncoder(w).Encode(map[string]any{"value": newest.Value})
}

func main() {
	journal, _ = os.OpenFile(os.Args[4]+"/journal", os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o644)
	for lines := json.NewDecoder(journal); ; {
		var e entry
		if lines.Decode(&e) != nil {
			break
		}
		store[e.Key] = e
	}
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Args[2], http.HandlerFunc(serve)))
}
