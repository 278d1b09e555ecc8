needs-all:
  - replace: r.isMajority(copies)
    with: copies > len(r.peers)
stale-leader-cached:
  - replace: p.leader.CompareAndSwap(leader, (leader+1)%int32(len(p.nodes)))
    with: ''
acknowledges-at-once:
  - replace: '	select {'
    with: |-
      	return 200, entry{}
      	select {
no-election-restriction:
  - replace: '|| isBehind'
    with: '|| isBehind && false'
votes-twice:
  - replace: r.VotedFor != 0 && r.VotedFor != request.Candidate
    with: 'false'
never-loads:
  - replace: must(json.Unmarshal(content, &r.lasting))
    with: |-
      must(json.Unmarshal(content, &r.lasting))
      		r.Log, r.Commit = []entry{{}}, 0
never-steps-down:
  - replace: if term > r.Term {
    with: if term > r.Term && !r.leading {
  - replace: if request.Term < r.Term {
    with: if request.Term != r.Term {
catches-up-on-write:
  - replace: '	go r.deliver('
    with: |-
      	if r.Commit == r.last() {
      		entries = nil
      	}
      	go r.deliver(
data-in-proxy:
  - replace: '"sync/atomic"'
    with: |-
      "sync"
      	"sync/atomic"
  - replace: leader atomic.Int32
    with: |-
      leader atomic.Int32
      	values sync.Map
  - replace: '	first := '
    with: |-
      	value, _ := p.values.Load(request.Key)
      	response.Value, _ = value.(string)
      	return response, true
      	first := 
  - replace: '	begin := '
    with: |-
      	p.values.Store(request.Key, request.Value)
      	return response, true
      	begin := 
never-elects:
  - replace: '		r.campaign()'
    with: |-
      		r.resetTimer()
      		if r.id == 1 {
      			r.campaign()
      		}
second-leads-first:
  - replace: 'VotedFor: 1'
    with: 'VotedFor: 2'
  - replace: r.id == 1
    with: r.id == 2
reads-one-follower:
  - replace: step := range p.nodes
    with: step := range p.nodes[:1]
never-reads-leader:
  - replace: step := range p.nodes
    with: step := range p.nodes[1:]
waits-for-frozen:
  - replace: '&response, 2*time.Second'
    with: '&response, time.Minute'
elects-late:
  - replace: 1500+rand.Intn(1500)
    with: 15000+rand.Intn(5000)
elects-once:
  - replace: '		r.campaign()'
    with: |-
      		r.resetTimer()
      		if r.Log[r.last()].Term < 2 {
      			r.campaign()
      		}
waits-for-next-write:
  - replace: 'r.Log = append(r.Log, entry{Term: r.Term})'
    with: ''
acknowledges-timeout:
  - replace: '1800 * time.Millisecond):'
    with: |-
      1800 * time.Millisecond):
      		return 200, entry{}
acknowledges-replaced:
  - replace: committed == term
    with: committed >= term
follower-does-not-save:
  - replace: |-
      			r.save()
      			break
    with: '			break'
  - replace: |-
      	}
      	r.save()
      }

      func (r *raft) read
    with: |-
      	}
      	if r.leading {
      		r.save()
      	}
      }

      func (r *raft) read
leader-does-not-save:
  - replace: |-
      wanted.Value})
      	r.save()
    with: wanted.Value})
  - replace: |-
      	}
      	r.save()
      }

      func (r *raft) read
    with: |-
      	}
      	if !r.leading {
      		r.save()
      	}
      }

      func (r *raft) read
longer-log-wins:
  - replace: ownTerm := r.Log[r.last()].Term
    with: ''
  - replace: request.LastTerm < ownTerm || request.LastTerm == ownTerm && request.LastIndex < r.last()
    with: request.LastIndex < r.last()
last-term-wins:
  - replace: request.LastTerm < ownTerm || request.LastTerm == ownTerm && request.LastIndex < r.last()
    with: request.LastTerm < ownTerm
never-truncates:
  - replace: for offset, each :=
    with: for offset :=
  - replace: ' || r.Log[index].Term != each.Term'
    with: ''
ignores-previous-term:
  - replace: ' || r.Log[request.PrevIndex].Term != request.PrevTerm'
    with: ''
obeys-old-leader:
  - replace: if request.Term < r.Term {
    with: if false {
leads-after-restart:
  - replace: must(json.Unmarshal(content, &r.lasting))
    with: |-
      must(json.Unmarshal(content, &r.lasting))
      		if r.id == 1 {
      			r.becomeLeader()
      		}
one-for-each-heartbeat:
  - replace: '	go r.deliver('
    with: |-
      	if len(entries) > 1 {
      		entries = entries[:1]
      	}
      	go r.deliver(
only-leader-reads:
  - replace: '	for index := r.Commit;'
    with: |-
      	if !r.leading {
      		return 503, object{"error": "not the leader"}
      	}
      	for index := r.Commit;
