counts-itself:
  - replace: 2 * sum(
    with: 2 + 2 * sum(
never-replicates:
  - replace: json.loads(os.environ["SEGUIDORES"])
    with: '[]'
needs-all:
  - replace: 2 * sum(
    with: sum(
stops-at-minimum:
  - replace: '            self.ship()'
    with: |2-
                  if not is_confirmed(len(log.entries)):
                      self.ship()
sends-once:
  - replace: self.logged = 0
    with: |-
      self.logged = 0
              self.sent = len(log.entries)
  - replace: 'batch = {"start": self.logged, "entries": log.since(self.logged)}'
    with: |-
      batch = {"start": self.sent, "entries": log.since(self.sent)}
              self.sent += len(batch["entries"])
  - replace: self.logged = reply["length"]
    with: self.logged = self.sent
  - replace: 'if log.since(self.logged):'
    with: 'if log.since(self.sent):'
  - replace: known = len(self.entries) - start
    with: known = 0
empties-log:
  - replace: '"a+"'
    with: '"w+"'
catches-up-on-write:
  - replace: self.wake.wait(HEARTBEAT_SECONDS)
    with: self.wake.wait()
buffers-log:
  - replace: |2
              self.file.flush()
              os.fsync(self.file.fileno())
    with: ''
  - replace: '@web.route("GET", "/heartbeat")'
    with: |-
      @web.route("GET", "/leer")
      def leer(request):
          values = [entry[request.key] for entry in log.since(0) if request.key in entry]
          return (200, {"valor": values[-1]}) if values else (404, {})


      @web.route("GET", "/heartbeat")
counts-silence:
  - replace: |2-
              if status != 200:
                  return
    with: |2-
              if status != 200:
                  with progress:
                      self.logged = batch["start"] + len(batch["entries"])
                      progress.notify_all()
                  return
counts-refusal: A batch starts where the follower said that its log ends, so it never meets a gap.
counts-living:
  - replace: self.logged = 0
    with: |-
      self.logged = 0
              self.is_alive = True
  - replace: |2-
              if status != 200:
                  return
    with: |2-
              self.is_alive = status == 200
              if status != 200:
                  return
  - replace: '>= len(shippers)'
    with: '>= sum(shipper.is_alive for shipper in shippers)'
confirms-before-logging:
  - replace: '    def write(self, entries):'
    with: |2-
          def write(self, entries):
              self.save(entries)
              self.entries.extend(entries)

          def save(self, entries):
  - replace: |-
      fileno())
              self.entries.extend(entries)
    with: fileno())
  - replace: self.write(entries[known:])
    with: |-
      self.entries.extend(entries[known:])
                      threading.Timer(0.3, self.save, [entries[known:]]).start()
follower-takes-writes:
  - replace: 'if not is_leader:'
    with: 'if False:'
logs-refused-write:
  - replace: 'if not is_leader:'
    with: |-
      if not is_leader:
              log.append(request.body)
leader-takes-replicas:
  - replace: '    if is_leader:'
    with: '    if False:'
refuses-logged-write:
  - replace: return 500,
    with: return 403,
needs-first:
  - replace: 2 * sum(shipper.logged >= length for shipper in shippers) >= len(shippers)
    with: shippers[0].logged >= length
waits-too-long:
  - replace: CONFIRM_SECONDS = 3
    with: CONFIRM_SECONDS = 10
follower-empties-log:
  - replace: '"a+"'
    with: '"a+" if is_leader else "w+"'
log-not-reloaded:
  - replace: '[json.loads(line) for line in whole]'
    with: '[] if is_leader else [json.loads(line) for line in whole]'
catches-up-late:
  - replace: HEARTBEAT_SECONDS = 2
    with: HEARTBEAT_SECONDS = 20
one-for-each-heartbeat:
  - replace: 'def ship(self):'
    with: 'def ship(self, has_write):'
  - replace: '"entries": log.since(self.logged)}'
    with: '"entries": log.since(self.logged)[:None if has_write else 1]}'
  - replace: 'if log.since(self.logged):'
    with: 'if has_write and log.since(self.logged):'
  - replace: self.wake.wait(HEARTBEAT_SECONDS)
    with: has_write = self.wake.wait(HEARTBEAT_SECONDS)
  - replace: self.ship()
    with: self.ship(has_write)
gives-up:
  - replace: self.logged = 0
    with: |-
      self.logged = 0
              self.missed = 0
  - replace: |2-
              if status != 200:
                  return
    with: |2-
              if status != 200:
                  self.missed += 1
                  return
  - replace: self.wake.wait(HEARTBEAT_SECONDS)
    with: self.wake.wait(HEARTBEAT_SECONDS if self.missed < 10 else None)
reverses-batch:
  - replace: entries[known:])
    with: entries[known:][::-1])
logs-late-copy:
  - replace: |-
      if 0 <= known < len(entries):
                      self.write(entries[known:])
                  return len(self.entries)
    with: |-
      if known < 0:
                      return len(self.entries)
                  self.write(entries)
                  return start + len(entries)
sends-latest-values:
  - replace: '        status, reply ='
    with: |2-
              latest = {tuple(entry): entry for entry in batch["entries"]}
              batch["entries"] = [entry if entry is latest[tuple(entry)] else {} for entry in batch["entries"]]
              status, reply =
