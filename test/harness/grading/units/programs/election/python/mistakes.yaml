needs-all:
  - replace: lengths[self.majority - 1]
    with: lengths[-1]
stale-leader-cached:
  - replace: self.starting_at(self.leader)
    with: '[self.leader]'
acknowledges-at-once:
  - replace: 'self.changed.wait_for(lambda: self.disk.committed >= length, WRITE_SECONDS)'
    with: 'True'
no-election-restriction:
  - replace: ' and is_current'
    with: ''
votes-twice:
  - replace: ' and is_free'
    with: ''
never-loads:
  - replace: self.apply(json.loads(line))
    with: |-
      self.apply(json.loads(line))
              self.log, self.committed = [], 0
never-steps-down:
  - replace: 'if term > self.disk.term:'
    with: 'if term > self.disk.term and self.role != "leader":'
  - replace: batch.term < self.disk.term
    with: batch.term != self.disk.term
catches-up-on-write:
  - replace: self.disk.log[peer.next:]]
    with: self.disk.log[peer.next:] if self.disk.committed < len(self.disk.log)]
data-in-proxy:
  - replace: |-
      import time

      import grpc

      import kv_pb2_grpc
    with: |-
      import time

      import grpc

      import kv_pb2
      import kv_pb2_grpc
  - replace: self.reader = 1
    with: self.values = {}
  - replace: 'for index in sorted(self.starting_at(self.reader), key=lambda each: each == self.leader)'
    with: |-
      return kv_pb2.ReadResponse(value=self.values.get(request.key, ""))
              for index in []
  - replace: deadline = time.monotonic() + PATIENCE_SECONDS
    with: |-
      self.values[request.key] = request.value
              return kv_pb2.WriteResponse()
never-elects:
  - replace: 'if self.role == "leader":'
    with: 'if self.role == "leader" or self.id != 1:'
second-leads-first:
  - replace: node_id == 1
    with: node_id == 2
reads-one-follower:
  - replace: each == self.leader)
    with: each == self.leader)[:1]
never-reads-leader:
  - replace: each == self.leader)
    with: each == self.leader)[:-1]
waits-for-frozen:
  - replace: min(left, 2.2)
    with: '60'
elects-late:
  - replace: (1.5, 3)
    with: (15, 20)
elects-once:
  - replace: 'if self.role == "leader":'
    with: 'if self.role == "leader" or self.disk.term_before(len(self.disk.log)) >= 2:'
waits-for-next-write:
  - replace: self.propose("", "")
    with: self.wake_peers()
acknowledges-timeout:
  - replace: 'not decided or '
    with: ''
acknowledges-replaced:
  - replace: ' or self.disk.term_before(length) != term'
    with: ''
follower-does-not-save:
  - replace: record(start=start + offset, entries=entries[offset:])
    with: apply(dict(start=start + offset, entries=entries[offset:]))
leader-does-not-save:
  - replace: record(start=len(self.disk.log), entries=[entry])
    with: log.append(entry)
longer-log-wins:
  - replace: (ballot.last_term, ballot.length) >= (self.disk.term_before(length), length)
    with: ballot.length >= length
last-term-wins:
  - replace: (ballot.last_term, ballot.length) >= (self.disk.term_before(length), length)
    with: ballot.last_term >= self.disk.term_before(length)
never-truncates:
  - replace: self.disk.term_before(start + offset + 1) != entry["term"]
    with: start + offset >= len(self.disk.log)
ignores-previous-term:
  - replace: self.disk.term_before(batch.start) != batch.previous_term
    with: batch.start > len(self.disk.log)
obeys-old-leader:
  - replace: batch.term < self.disk.term
    with: 'False'
leads-after-restart:
  - replace: else self.deadline + 2
    with: |-
      else self.deadline + 2
              elif node_id == 1:
                  self.lead()
one-for-each-heartbeat:
  - replace: log[peer.next:]
    with: log[peer.next:peer.next + 1]
only-leader-reads:
  - replace: return kv_pb2.ReadResponse(
    with: |-
      if self.role != "leader":
                      context.abort(grpc.StatusCode.UNAVAILABLE, "not the leader")
                  return kv_pb2.ReadResponse(
