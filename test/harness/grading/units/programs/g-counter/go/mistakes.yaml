no-replication:
  - replace: go c.pushTo(peer, wake)
    with: _ = peer
forwards:
  - replace: go c.pushTo(peer, wake)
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
      if *id != 0 {
      		first, _ := url.Parse(urls("http://127.0.0.1:", *peers)[0])
      		forward := httputil.NewSingleHostReverseProxy(first)
      		must(http.ListenAndServe("127.0.0.1:"+*port, http.TimeoutHandler(forward, time.Second, "{}")))
      	}
      	serve(*port)
merge-replaces:
  - replace: count > c.slots[node]
    with: 'true'
one-total:
  - replace: c.slots[c.own] +=
    with: c.slots[0] +=
needs-amount:
  - replace: body.Amount = 1
    with: panic("no amount")
increment-unlocked:
  - replace: |-
      c.mu.Lock()
      	defer c.mu.Unlock()
      	c.slots[c.own] += amount
    with: |-
      count := c.slots[c.own]
      	time.Sleep(time.Millisecond)
      	c.slots[c.own] = count + amount
needs-a-peer:
  - replace: '	c.add(body.Amount)'
    with: |-
      	peers := urls("http://127.0.0.1:", flag.Lookup("peers").Value.String())
      	reaches := func(peer string) bool { return post(peer+"/sync", nil, &object{}, time.Second) }
      	if !reaches(peers[0]) && !reaches(peers[1]) {
      		return 503, object{"error": "no peer"}
      	}
      	c.add(body.Amount)
waits-under-lock:
  - replace: post(peer+"/sync", c.snapshot(), &object{}, time.Second)
    with: c.send(peer)
  - replace: func main() {
    with: |-
      func (c *counter) send(peer string) bool {
      	c.mu.Lock()
      	defer c.mu.Unlock()
      	return post(peer+"/sync", c.slots, &object{}, 10*time.Second)
      }

      func main() {
merge-adds:
  - replace: count > c.slots[node]
    with: 'true'
  - replace: c.slots[node] = count
    with: c.slots[node] += count
resends-differences:
  - replace: count > c.slots[node]
    with: 'true'
  - replace: c.slots[node] = count
    with: c.slots[node] += count
  - replace: '	for range wake {'
    with: |-
      	confirmed := 0
      	for range wake {
      		news := make([]int, len(c.slots))
      		news[c.own] = c.snapshot()[c.own] - confirmed
      		confirmed += news[c.own]
  - replace: '"/sync", c.snapshot(),'
    with: '"/sync", news,'
sends-once:
  - replace: time.Sleep(time.Second)
    with: break
syncs-rarely:
  - replace: for range wake {
    with: for range time.Tick(15 * time.Second) {
  - replace: time.Sleep(time.Second)
    with: break
gives-up:
  - replace: for !post(peer+"/sync", c.snapshot(), &object{}, time.Second) {
    with: |-
      for failures := 1; !post(peer+"/sync", c.snapshot(), &object{}, time.Second); failures++ {
      			if failures == 5 {
      				return
      			}
stops-at-failure:
  - replace: for _, peer := range urls("http://127.0.0.1:", *peers) {
    with: for _, peer := range []string{*peers} {
  - replace: |-
      for !post(peer+"/sync", c.snapshot(), &object{}, time.Second) {
      			time.Sleep(time.Second)
      		}
    with: |-
      for _, url := range urls("http://127.0.0.1:", peer) {
      			for !post(url+"/sync", c.snapshot(), &object{}, time.Second) {
      				time.Sleep(time.Second)
      			}
      		}
