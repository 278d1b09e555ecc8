no-replication:
  - replace: peers = append(peers, p)
    with: ''
  - replace: '	return quorum'
    with: '	return 1'
forwards:
  - replace: peers = append(peers, p)
    with: ''
  - replace: '	return quorum'
    with: '	return 1'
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
      if *id != 1 {
      		first, _ := url.Parse(urls("http://127.0.0.1:", *ports)[0])
      		forward := httputil.NewSingleHostReverseProxy(first)
      		must(http.ListenAndServe("127.0.0.1:"+*port, http.TimeoutHandler(forward, time.Second, "{}")))
      	}
      	serve(*port)
ignores-failures:
  - replace: 'answer{ok: delivered}'
    with: 'answer{ok: true}'
confirms-before-storing:
  - replace: '		own.store(arrived)'
    with: '		time.AfterFunc(time.Second, func() { own.store(arrived) })'
waits-for-quorum:
  - replace: |-
      	if !enough {
      		return 503, object{"error": "no quorum"}
      	}
      	return 200
    with: |-
      	if !enough {
      		time.Sleep(time.Second)
      		return clientWrite(nil, request)
      	}
      	return 200
fails-with-200:
  - replace: |-
      	if !enough {
      		return 503, object{"error": "no quorum"}
      	}
      	return 200
    with: |-
      	if !enough {
      		return 200, object{"error": "no quorum"}
      	}
      	return 200
first-copy-wins:
  - replace: each.held.isAfter(newest)
    with: newest.Time == 0
largest-value-wins:
  - replace: each.held.isAfter(newest)
    with: newest.Time == 0 || each.held.Time != 0 && each.held.Value.(float64) > newest.Value.(float64)
undoes-refused-write:
  - replace: '	own.store(written)'
    with: |-
      	before := own.load(request.Key)
      	own.store(written)
  - replace: |-
      	if !enough {
      		return 503, object{"error": "no quorum"}
      	}
      	return 200
    with: |-
      	if !enough {
      		if before.Time != 0 {
      			own.mu.Lock()
      			own.records[request.Key] = before
      			own.mu.Unlock()
      		}
      		return 503, object{"error": "no quorum"}
      	}
      	return 200
reads-without-quorum:
  - replace: answers, enough :=
    with: answers, _ :=
  - replace: |-
      	if !enough {
      		return 503, object{"error": "no quorum"}
      	}
      	newest =
    with: '	newest ='
refuses-with-200:
  - replace: |-
      	if !enough {
      		return 503, object{"error": "no quorum"}
      	}
      	newest =
    with: |-
      	if !enough {
      		return 200, object{"error": "no quorum"}
      	}
      	newest =
missing-without-quorum:
  - replace: |-
      	if !enough {
      		return 503, object{"error": "no quorum"}
      	}
      	newest =
    with: |-
      	if !enough && own.load(key).Time != 0 {
      		return 503, object{"error": "no quorum"}
      	}
      	newest =
counts-writes:
  - replace: '"sync"'
    with: |-
      "sync"
      	"sync/atomic"
  - replace: time.Now().UnixNano()
    with: writes.Add(1)
  - replace: type writeRequest
    with: |-
      var writes atomic.Int64

      type writeRequest
whole-seconds:
  - replace: UnixNano()
    with: Unix()
ignores-missing-copies:
  - replace: answer{held, ok}
    with: answer{held, ok && held.Time != 0}
needs-all:
  - replace: '	return quorum'
    with: '	return len(peers) + 1'
waits-for-frozen-node:
  - replace: written, &object{}, time.Second
    with: written, &object{}, 10*time.Second
  - replace: ' && 1+len(answers) < count'
    with: ''
no-write-back:
  - replace: ok && newest.isAfter(held)
    with: 'false'
  - replace: own.store(newest)
    with: ''
repairs-others-only:
  - replace: own.store(newest)
    with: ''
repairs-missing-only:
  - replace: ok && newest.isAfter(held)
    with: ok && newest.isAfter(held) && held.Time == 0
repairs-older-only:
  - replace: ok && newest.isAfter(held)
    with: ok && newest.isAfter(held) && held.Time != 0
repairs-one-peer:
  - replace: var newest record
    with: |-
      var newest record
      	var once sync.Once
  - replace: p.send(newest)
    with: once.Do(func() { p.send(newest) })
repairs-late:
  - replace: <-decided
    with: |-
      <-decided
      			time.Sleep(5 * time.Second)
  - replace: own.store(newest)
    with: time.AfterFunc(5*time.Second, func() { own.store(newest) })
ignores-level:
  - replace: switch level {
    with: switch "" {
ignores-read-level:
  - replace: r.URL.Query().Get("level")
    with: '""'
all-is-peers:
  - replace: return len(peers) + 1
    with: return len(peers)
one-by-default:
  - replace: '	written := record{'
    with: |-
      	if request.Level == "" {
      		request.Level = "ONE"
      	}
      	written := record{
reads-one-by-default:
  - replace: r.URL.Query().Get("level")
    with: append(r.URL.Query()["level"], "ONE")[0]
fixed-write-quorum:
  - replace: '*writeQuorum'
    with: '2'
fixed-read-quorum:
  - replace: '*readQuorum'
    with: '2'
writes-to-quorum-only:
  - replace: _, enough := askPeers(
    with: _, enough := askInTurn(
  - replace: type writeRequest
    with: |-
      func askInTurn(count int, ask func(*peer) answer) ([]answer, bool) {
      	for _, each := range peers {
      		if count > 1 && ask(each).ok {
      			count--
      		}
      	}
      	return nil, count == 1
      }

      type writeRequest
no-handoff:
  - replace: go p.handOff()
    with: ''
hint-tried-once:
  - replace: p.remember(key)
    with: ''
hands-off-rarely:
  - replace: 5 * time.Second
    with: 40 * time.Second
hint-gets-new-timestamp:
  - replace: p.send(own.load(key))
    with: p.send(record{key, own.load(key).Value, time.Now().UnixNano(), *id})
