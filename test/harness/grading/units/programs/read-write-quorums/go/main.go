// A quorum store with a goroutine for each message. A hint is only a key: its value is read when it is delivered.
package main

import (
	"flag"
	"net/http"
	"strings"
	"sync"
	"time"
)

// A missing key is a record with the time 0.
type record struct {
	Key    string
	Value  any
	Time   int64
	Writer int
}

func (r record) isAfter(other record) bool {
	return r.Time > other.Time || r.Time == other.Time && r.Writer > other.Writer
}

type table struct {
	mu      sync.Mutex
	records map[string]record
}

func (t *table) load(key string) record {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.records[key]
}

func (t *table) store(arrived record) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if arrived.isAfter(t.records[arrived.Key]) {
		t.records[arrived.Key] = arrived
	}
}

type peer struct {
	mu    sync.Mutex
	url   string
	hints []string
}

func (p *peer) remember(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.hints = append(p.hints, key)
}

func (p *peer) takeHints() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	keys := p.hints
	p.hints = nil
	return keys
}

func (p *peer) send(written record) bool {
	return post(p.url+"/write_request", written, &object{}, time.Second)
}

func (p *peer) handOff() {
	for range time.Tick(5 * time.Second) {
		isReachable := true
		for _, key := range p.takeHints() {
			isReachable = isReachable && p.send(own.load(key))
			if !isReachable {
				p.remember(key)
			}
		}
	}
}

var (
	id          = flag.Int("id", 0, "")
	readQuorum  = flag.Int("read-quorum", 2, "")
	writeQuorum = flag.Int("write-quorum", 2, "")
	own         = table{records: map[string]record{}}
	peers       []*peer
)

func needed(level string, quorum int) int {
	switch level {
	case "ONE":
		return 1
	case "ALL":
		return len(peers) + 1
	}
	return quorum
}

type answer struct {
	held record
	ok   bool
}

// askPeers returns the answers of the first peers that make up the count with this node, and whether enough did.
func askPeers(count int, ask func(*peer) answer) ([]answer, bool) {
	arrivals := make(chan answer, len(peers))
	for _, each := range peers {
		go func(p *peer) { arrivals <- ask(p) }(each)
	}
	var answers []answer
	for left := len(peers); left > 0 && 1+len(answers) < count; left-- {
		if next := <-arrivals; next.ok {
			answers = append(answers, next)
		}
	}
	return answers, 1+len(answers) >= count
}

func clientRead(r *http.Request, _ struct{}) (int, any) {
	key := strings.TrimPrefix(r.URL.Path, "/client_read/")
	var newest record
	decided := make(chan struct{})
	defer close(decided)
	answers, enough := askPeers(needed(r.URL.Query().Get("level"), *readQuorum), func(p *peer) answer {
		var held record
		ok := post(p.url+"/read_request", record{Key: key}, &held, time.Second)
		go func() {
			<-decided
			if ok && newest.isAfter(held) {
				p.send(newest)
			}
		}()
		return answer{held, ok}
	})
	if !enough {
		return 503, object{"error": "no quorum"}
	}
	newest = own.load(key)
	for _, each := range answers {
		if each.held.isAfter(newest) {
			newest = each.held
		}
	}
	if newest.Time == 0 {
		return 404, object{"error": "key not found"}
	}
	own.store(newest)
	return 200, object{"value": newest.Value}
}

type writeRequest struct {
	Key, Level string
	Value      any
}

func clientWrite(_ *http.Request, request writeRequest) (int, any) {
	written := record{request.Key, request.Value, time.Now().UnixNano(), *id}
	own.store(written)
	_, enough := askPeers(needed(request.Level, *writeQuorum), func(p *peer) answer {
		delivered := p.send(written)
		if !delivered {
			p.remember(written.Key)
		}
		return answer{ok: delivered}
	})
	if !enough {
		return 503, object{"error": "no quorum"}
	}
	return 200, object{"status": "success"}
}

func main() {
	port := flag.String("port", "", "")
	ports := flag.String("peers", "", "")
	flag.Parse()
	for _, url := range urls("http://127.0.0.1:", *ports) {
		p := &peer{url: url}
		peers = append(peers, p)
		go p.handOff()
	}
	route("/client_read/", clientRead)
	route("/client_write", clientWrite)
	route("/read_request", func(_ *http.Request, wanted record) (int, any) { return 200, own.load(wanted.Key) })
	route("/write_request", func(_ *http.Request, arrived record) (int, any) {
		own.store(arrived)
		return 200, object{}
	})
	serve(*port)
}
