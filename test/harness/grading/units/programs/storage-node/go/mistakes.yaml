counts-itself:
  - replace: confirmations := 0
    with: confirmations := 1
never-replicates:
  - replace: must(json.Unmarshal([]byte(os.Getenv("SEGUIDORES")), &followers))
    with: ''
  - replace: '	confirmations := 0'
    with: |-
      	confirmations := 0
      	if len(followers) == 0 {
      		return 200, object{"status": "success"}
      	}
needs-all:
  - replace: 2*confirmations >= len(followers)
    with: confirmations == len(followers)
stops-at-minimum:
  - replace: go watch(follower)
    with: _ = follower
  - replace: go func(follower string) { results <- replicate(follower, []line{written}, number) >= number }(each)
    with: |-
      isConfirmed := replicate(each, []line{written}, number) >= number
      		results <- isConfirmed
      		if isConfirmed {
      			break
      		}
sends-once:
  - replace: go watch(follower)
    with: _ = follower
  - replace: numberOf(each) == len(j.lines)+1
    with: 'true'
  - replace: post(follower+"/replicar", book.after(last), &last, time.Second)
    with: return wanted
empties-log:
  - replace: os.O_CREATE
    with: os.O_CREATE|os.O_TRUNC
catches-up-on-write:
  - replace: go watch(follower)
    with: _ = follower
buffers-log:
  - replace: |-
      "bytes"
      	"encoding/json"
      	"net/http"
    with: |-
      "bufio"
      	"bytes"
      	"encoding/json"
      	"net/http"
  - replace: |-
      	lines []line
      }
    with: |-
      	lines []line
      	buffer *bufio.Writer
      }
  - replace: '	content, err := os.ReadFile'
    with: |-
      	j.buffer = bufio.NewWriter(j.file)
      	content, err := os.ReadFile
  - replace: NewEncoder(j.file)
    with: NewEncoder(j.buffer)
  - replace: '	route("/escribir"'
    with: |-
      	route("/leer/", func(r *http.Request, _ struct{}) (int, any) {
      		status, body := 404, object{}
      		for _, each := range book.after(0) {
      			if value, ok := each[r.URL.Path[len("/leer/"):]]; ok {
      				status, body = 200, object{"valor": value}
      			}
      		}
      		return status, body
      	})
      	route("/escribir"
counts-silence:
  - replace: wanted int) (last int) {
    with: |-
      wanted int) (last int) {
      	last = wanted
counts-refusal:
  - replace: post(follower+"/replicar", book.after(last), &last, time.Second)
    with: |-
      if lines != nil {
      			return wanted
      		}
      		post(follower+"/replicar", book.after(last), &last, time.Second)
counts-living:
  - replace: '		replicate(follower, nil,'
    with: |-
      		silent.Store(follower, !post(follower+"/heartbeat", object{}, &object{}, time.Second))
      		replicate(follower, nil,
  - replace: '	book      journal'
    with: |-
      	book      journal
      	silent    sync.Map
  - replace: '	confirmations := 0'
    with: |-
      	confirmations, living := 0, 0
      	for _, each := range followers {
      		if isSilent, _ := silent.Load(each); isSilent != true {
      			living++
      		}
      	}
  - replace: 2*confirmations >= len(followers)
    with: 2*confirmations >= living
confirms-before-logging:
  - replace: '			j.write(each)'
    with: |-
      			j.lines = append(j.lines, each)
      			late := each
      			time.AfterFunc(300*time.Millisecond, func() { json.NewEncoder(j.file).Encode(late) })
follower-takes-writes:
  - replace: |-
      	if !isLeader {
      		return 403, object{"error": "not the leader"}
    with: |-
      	if !isLeader {
      		book.add(written)
      		return 200, object{"status": "success"}
logs-refused-write:
  - replace: if !isLeader {
    with: |-
      if !isLeader {
      		book.add(written)
leader-takes-replicas:
  - replace: |-
      	if isLeader {
      		return 403
    with: |-
      	if false {
      		return 403
refuses-logged-write:
  - replace: return 500,
    with: return 403,
needs-first:
  - replace: number) >= number }
    with: number) >= number && follower == followers[0] }
waits-too-long:
  - replace: lines, &last, time.Second
    with: lines, &last, 10*time.Second
follower-empties-log:
  - replace: '	book.open('
    with: |-
      	if !isLeader {
      		os.Remove("log_" + os.Getenv("NODE_ID") + ".txt")
      	}
      	book.open(
log-not-reloaded:
  - replace: decoder.More();
    with: '!isLeader && decoder.More();'
catches-up-late:
  - replace: 3 * time.Second
    with: 20 * time.Second
one-for-each-heartbeat:
  - replace: post(follower+"/replicar", book.after(last), &last, time.Second)
    with: |-
      missed := book.after(last)
      		if lines == nil {
      			missed = missed[:1]
      		}
      		post(follower+"/replicar", missed, &last, time.Second)
gives-up:
  - replace: '	for range time.Tick(3 * time.Second) {'
    with: |-
      	missed := 0
      	for range time.Tick(3 * time.Second) {
      		if !post(follower+"/heartbeat", object{}, &object{}, time.Second) {
      			if missed++; missed == 10 {
      				return
      			}
      			continue
      		}
reverses-batch:
  - replace: |-
      	for _, each := range lines {
      		if numberOf(each) == len(j.lines)+1 {
    with: |-
      	known := len(j.lines)
      	for at := range lines {
      		if each := lines[len(lines)-1-at]; numberOf(lines[0]) <= known+1 && numberOf(each) > known {
logs-late-copy:
  - replace: numberOf(each) == len(j.lines)+1
    with: numberOf(each) <= len(j.lines)+1
sends-latest-values:
  - replace: post(follower+"/replicar", book.after(last), &last, time.Second)
    with: |-
      missed, newer := book.after(last), map[string]bool{}
      		for at := len(missed) - 1; at >= 0; at-- {
      			for key := range missed[at] {
      				if key != "_seq" && newer[key] {
      					missed[at] = line{"_seq": missed[at]["_seq"]}
      				}
      				newer[key] = true
      			}
      		}
      		post(follower+"/replicar", missed, &last, time.Second)
