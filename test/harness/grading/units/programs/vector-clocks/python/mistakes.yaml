no-replication:
  - replace: courier.start()
    with: pass
forwards:
  - replace: courier.start()
    with: pass
  - replace: web.serve(args.port)
    with: |-
      def forward(request):
          body = request.body if request.route == "/put" else None
          status, reply = web.send(couriers[0].url, f"{request.route}/{request.key}", body)
          return (status, reply) if status else (503, {"error": "no response"})


      if args.id != "1":
          web.route("GET", "/get")(forward)
          web.route("POST", "/put")(forward)
      web.serve(args.port)
needs-a-peer:
  - replace: key = request.body["key"]
    with: |-
      key = request.body["key"]
          if not any(courier.deliver([]) for courier in couriers):
              return 503, {"error": "no peer"}
waits-under-lock:
  - replace: 'status, _ = web.send(self.url, "/sync", {key: store.versions(key) for key in keys})'
    with: |-
      with store.lock:
                  status, _ = web.send(self.url, "/sync", {key: store.siblings[key] for key in keys}, timeout=20)
fails-on-missing-key:
  - replace: return self.siblings.get(key, [])
    with: return self.siblings[key]
sends-once:
  - replace: |-
      self.owe(keys)
                      time.sleep(RETRY_SECONDS)
    with: pass
syncs-after-writes:
  - replace: |-
      self.owe(keys)
                      time.sleep(RETRY_SECONDS)
    with: pass
  - replace: courier.owe([key])
    with: courier.owe(list(store.siblings))
syncs-rarely:
  - replace: keys = self.take()
    with: |-
      time.sleep(15)
                  keys = self.take()
  - replace: RETRY_SECONDS = 1
    with: RETRY_SECONDS = 0
gives-up:
  - replace: 'while True:'
    with: |-
      failures = 0
              while failures < 5:
  - replace: 'if not self.deliver(keys):'
    with: |-
      failures = 0 if self.deliver(keys) else failures + 1
                  if failures:
stops-at-failure:
  - replace: 'if not self.deliver(keys):'
    with: 'if not all(courier.deliver(keys) for courier in couriers):'
  - replace: courier.start()
    with: |-
      pass
      couriers[0].start()
stored-clock-ignored:
  - replace: joined([seen, *(version["clock"] for version in self.siblings.get(key, []))])
    with: dict(seen)
client-clock-ignored:
  - replace: 'joined([seen, '
    with: joined([
client-clock-replaces:
  - replace: joined([seen, *(version["clock"] for version in self.siblings.get(key, []))])
    with: '{**joined(version["clock"] for version in self.siblings.get(key, [])), **seen}'
read-without-clock:
  - replace: ', "vector_clock": joined(each["clock"] for each in versions)'
    with: ''
last-arrival-wins:
  - replace: held = self.siblings.get(key, [])
    with: held = []
wall-clock:
  - replace: '"writer": self.name'
    with: '"time": [time.time(), self.name]'
  - replace: 'key=lambda version: version["writer"])'
    with: 'key=lambda version: version["time"])'
  - replace: held = self.siblings.get(key, [])
    with: |-
      self.siblings[key] = [max([*self.siblings.get(key, []), version], key=lambda each: each["time"])]
                  return
no-tie-break:
  - replace: 'max(versions, key=lambda version: version["writer"])'
    with: versions[0]
first-key-tie-break:
  - replace: '[*concurrent, version]'
    with: |-
      [version]
                  for own in concurrent:
                      kept = own if self.name > next(iter(version["clock"])) else version
                      self.siblings[key] = [{**kept, "clock": joined([own["clock"], version["clock"]])}]
larger-value-joined:
  - replace: covers(each["clock"], version["clock"]) for each in held)
    with: covers(each["clock"], version["clock"]) and each["clock"] != version["clock"] for each in held)
  - replace: if not covers(version["clock"], each["clock"])]
    with: if not covers(version["clock"], each["clock"]) or each["clock"] == version["clock"]]
  - replace: '[*concurrent, version]'
    with: |-
      [{
                      **max([*concurrent, version], key=lambda each: each["value"]),
                      "clock": joined(each["clock"] for each in [*concurrent, version]),
                  }]
writer-tie-break:
  - replace: '[*concurrent, version]'
    with: '[max([*concurrent, version], key=lambda each: each["writer"])]'
scalar-clock:
  - replace: clock[self.name] = clock.get(self.name, 0) + 1
    with: clock["all"] = clock.get("all", 0) + 1
  - replace: '"writer": self.name'
    with: '"writer": int(self.name)'
  - replace: 'if any(covers(each["clock"], version["clock"]) for each in held):'
    with: 'if any((each["clock"]["all"], each["writer"]) >= (version["clock"]["all"], version["writer"]) for each in held):'
own-count-only:
  - replace: '"success", "vector_clock": clock'
    with: '"success", "vector_clock": {store.name: clock[store.name]}'
