no-replication:
  - replace: go s.pullFrom(peer)
    with: _ = peer
forwards:
  - replace: go s.pullFrom(peer)
    with: _ = peer
  - replace: |-
      "flag"
      	"net/http"
    with: |-
      "flag"
      	"net/http"
      	"net/http/httputil"
      	"net/url"
  - replace: serve(*port)
    with: |-
      if *id != "1" {
      		first, _ := url.Parse(urls("http://127.0.0.1:", *peers)[0])
      		forward := httputil.NewSingleHostReverseProxy(first)
      		must(http.ListenAndServe("127.0.0.1:"+*port, http.TimeoutHandler(forward, time.Second, "{}")))
      	}
      	serve(*port)
needs-a-peer:
  - replace: request putRequest) (int, any) {
    with: |-
      request putRequest) (int, any) {
      	peers := urls("http://127.0.0.1:", flag.Lookup("peers").Value.String())
      	reaches := func(peer string) bool { return post(peer+"/sync", object{}, &object{}, time.Second) }
      	if !reaches(peers[0]) && !reaches(peers[1]) {
      		return 503, object{"error": "no peer"}
      	}
waits-under-lock:
  - replace: if !post(peer+"/sync", object{}, &theirs, time.Second) {
    with: |-
      s.mu.Lock()
      		ok := post(peer+"/sync", object{}, &theirs, 20*time.Second)
      		s.mu.Unlock()
      		if !ok {
fails-on-missing-key:
  - replace: 'return 404, object{"error": "key not found"}'
    with: panic("no such key")
sends-once:
  - replace: go s.pullFrom(peer)
    with: _ = peer
  - replace: route("/sync", s.sync)
    with: |-
      route("/sync", func(_ *http.Request, theirs map[string]version) (int, any) {
      		for key, arrived := range theirs {
      			s.merge(key, arrived)
      		}
      		return 200, object{}
      	})
  - replace: 'return 200, object{"status": "success", "vector_clock": next}'
    with: |-
      news := object{request.Key: s.versions[request.Key]}
      	for _, peer := range urls("http://127.0.0.1:", flag.Lookup("peers").Value.String()) {
      		go post(peer+"/sync", news, &object{}, time.Second)
      	}
      	return 200, object{"status": "success", "vector_clock": next}
syncs-after-writes:
  - replace: go s.pullFrom(peer)
    with: _ = peer
  - replace: route("/sync", s.sync)
    with: |-
      route("/sync", func(_ *http.Request, theirs map[string]version) (int, any) {
      		for key, arrived := range theirs {
      			s.merge(key, arrived)
      		}
      		return 200, object{}
      	})
  - replace: 'return 200, object{"status": "success", "vector_clock": next}'
    with: |-
      news := object{}
      	for key, held := range s.versions {
      		news[key] = held
      	}
      	for _, peer := range urls("http://127.0.0.1:", flag.Lookup("peers").Value.String()) {
      		go post(peer+"/sync", news, &object{}, time.Second)
      	}
      	return 200, object{"status": "success", "vector_clock": next}
syncs-rarely:
  - replace: 2 * time.Second
    with: 15 * time.Second
gives-up:
  - replace: '	for range time.Tick('
    with: |-
      	failures := 0
      	for range time.Tick(
  - replace: |-
      			continue
      		}
    with: |-
      			if failures++; failures == 5 {
      				return
      			}
      			continue
      		}
      		failures = 0
stops-at-failure:
  - replace: range urls("http://127.0.0.1:", *peers)
    with: range []string{*peers}
  - replace: '		var theirs'
    with: |-
      		for _, peer := range urls("http://127.0.0.1:", peer) {
      		var theirs
  - replace: continue
    with: break
  - replace: |-
      s.merge(key, arrived)
      		}
    with: |-
      s.merge(key, arrived)
      		}
      		}
stored-clock-ignored:
  - replace: s.seen[request.Key].join(request.Clock)
    with: request.Clock.join(nil)
client-clock-ignored:
  - replace: s.seen[request.Key].join(request.Clock)
    with: s.seen[request.Key].join(nil)
client-clock-replaces:
  - replace: s.seen[request.Key].join(request.Clock)
    with: |-
      s.seen[request.Key].join(nil)
      	for node, count := range request.Clock {
      		next[node] = count
      	}
read-without-clock:
  - replace: return 200, held
    with: 'return 200, object{"value": held.Value}'
last-arrival-wins:
  - replace: arrived.beats(held)
    with: arrived.beats(held) || true
wall-clock:
  - replace: '`json:"writer"`'
    with: |-
      `json:"writer"`
      	Time int64
  - replace: next, s.id}
    with: next, s.id, time.Now().UnixNano()}
  - replace: |-
      if v.Clock.sum() != other.Clock.sum() {
      		return v.Clock.sum() > other.Clock.sum()
    with: |-
      if v.Time != other.Time {
      		return v.Time > other.Time
no-tie-break:
  - replace: if v.Clock.sum() != other.Clock.sum() {
    with: if joined := v.Clock.join(other.Clock).sum(); v.Clock.sum() != other.Clock.sum() && (joined == v.Clock.sum() || joined == other.Clock.sum()) {
  - replace: return v.Writer > other.Writer
    with: return false
first-key-tie-break:
  - replace: |-
      !ok || arrived.beats(held) {
      		s.versions[key] = arrived
      	}
    with: |-
      !ok {
      		s.versions[key] = arrived
      	} else if joined := held.Clock.join(arrived.Clock); joined.sum() == arrived.Clock.sum() && joined.sum() > held.Clock.sum() {
      		s.versions[key] = arrived
      	} else if joined.sum() > held.Clock.sum() {
      		first := "9"
      		for node := range arrived.Clock {
      			if node < first {
      				first = node
      			}
      		}
      		if s.id <= first {
      			held = arrived
      		}
      		s.versions[key] = version{held.Value, joined, held.Writer}
      	}
larger-value-joined:
  - replace: |-
      !ok || arrived.beats(held) {
      		s.versions[key] = arrived
      	}
    with: |-
      !ok {
      		s.versions[key] = arrived
      	} else if joined := held.Clock.join(arrived.Clock); joined.sum() == arrived.Clock.sum() && joined.sum() > held.Clock.sum() {
      		s.versions[key] = arrived
      	} else if joined.sum() > held.Clock.sum() || joined.sum() == arrived.Clock.sum() {
      		if arrived.Value.(float64) > held.Value.(float64) {
      			held = arrived
      		}
      		s.versions[key] = version{held.Value, joined, held.Writer}
      	}
writer-tie-break:
  - replace: if v.Clock.sum() != other.Clock.sum() {
    with: if joined := v.Clock.join(other.Clock).sum(); v.Clock.sum() != other.Clock.sum() && (joined == v.Clock.sum() || joined == other.Clock.sum()) {
scalar-clock:
  - replace: next[s.id]++
    with: next["all"]++
own-count-only:
  - replace: '"vector_clock": next}'
    with: '"vector_clock": clock{s.id: next[s.id]}}'
