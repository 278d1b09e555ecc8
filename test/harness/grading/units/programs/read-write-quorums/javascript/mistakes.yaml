no-replication:
  - replace: "[own, ...flags.peers.split(',').map((port) => new Peer(port))]"
    with: '[own]'
  - replace: '{ ONE: 1, ALL: replicas.length }[level] ?? Number(quorum)'
    with: '1'
forwards:
  - replace: "[own, ...flags.peers.split(',').map((port) => new Peer(port))]"
    with: '[own]'
  - replace: '{ ONE: 1, ALL: replicas.length }[level] ?? Number(quorum)'
    with: '1'
  - replace: async client_read({ key, query }) {
    with: |-
      async client_read({ key, query }) {
          if (flags.id !== '1') return forward(`/client_read/${key}`, {});
  - replace: async client_write({ body }) {
    with: |-
      async client_write({ body }) {
          if (flags.id !== '1') return forward('/client_write', body);
  - replace: let lastTime = 0;
    with: |-
      async function forward(path, body) {
        const options = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(1000) };
        return fetch(`http://127.0.0.1:${flags.peers.split(',')[0]}${path}`, options)
          .then(async (response) => [response.status, await response.json()])
          .catch(() => noQuorum);
      }

      let lastTime = 0;
ignores-failures:
  - replace: |-
      add(record);
          return reply;
    with: |-
      add(record);
          return {};
confirms-before-storing:
  - replace: await own.write(body)
    with: '{ timer: Number(setTimeout(() => own.write(body), 1000)) }'
waits-for-quorum:
  - replace: "return confirmed ? [200, { status: 'success' }] : noQuorum;"
    with: |-
      if (confirmed) return [200, { status: 'success' }];
          await new Promise((resolve) => setTimeout(resolve, 1000));
          return routes.client_write({ body });
  - replace: serve(flags.port, {
    with: |-
      let routes;
      serve(flags.port, routes = {
fails-with-200:
  - replace: '}] : noQuorum;'
    with: '}] : [200, noQuorum[1]];'
first-copy-wins:
  - replace: 'isNewer(reply?.record, best) ? reply.record : best'
    with: best ?? reply.record
largest-value-wins:
  - replace: isNewer(reply?.record, best)
    with: '!best || reply.record?.value > best.value'
undoes-refused-write:
  - replace: const writes = replicas.map((replica) => replica.write([record]));
    with: |-
      const before = own.records.get(body.key);
          const writes = replicas.map((replica) => replica.write([record]));
  - replace: return confirmed ?
    with: |-
      if (!confirmed && before) own.records.set(body.key, before);
          return confirmed ?
reads-without-quorum:
  - replace: |-
      if (!replies) return noQuorum;
          const record = newest(replies);
    with: const record = newest(replies ?? (await Promise.all(reads)));
refuses-with-200:
  - replace: if (!replies) return noQuorum;
    with: if (!replies) return [200, noQuorum[1]];
missing-without-quorum:
  - replace: if (!replies) return noQuorum;
    with: "if (!replies) return own.records.has(key) ? noQuorum : [404, { error: 'key not found' }];"
counts-writes:
  - replace: Math.max(Date.now(), lastTime + 0.01)
    with: lastTime + 1
whole-seconds:
  - replace: Math.max(Date.now(), lastTime + 0.01)
    with: Math.floor(Date.now() / 1000)
ignores-missing-copies:
  - replace: '[200, await own.read(body.key)]'
    with: '[own.records.has(body.key) ? 200 : 404, await own.read(body.key)]'
needs-all:
  - replace: ?? Number(quorum)
    with: ?? replicas.length
waits-for-frozen-node:
  - replace: "'/write_request', records)"
    with: "'/write_request', records, 10_000)"
  - replace: const confirmed =
    with: |-
      await Promise.all(writes);
          const confirmed =
no-write-back:
  - replace: replicas.forEach((replica, index) => void repair(replica, reads[index], record));
    with: ''
repairs-others-only:
  - replace: reply && isNewer(record, reply.record)
    with: replica !== own && reply && isNewer(record, reply.record)
repairs-missing-only:
  - replace: reply && isNewer(record, reply.record)
    with: reply && record && !reply.record
repairs-older-only:
  - replace: reply && isNewer(record, reply.record)
    with: reply?.record && isNewer(record, reply.record)
repairs-one-peer:
  - replace: async function repair(replica, call, record) {
    with: async function repair(replica, call, record, read) {
  - replace: reply && isNewer(record, reply.record)
    with: reply && isNewer(record, reply.record) && (replica === own || ++read.repairs === 1)
  - replace: replicas.forEach((replica, index) => void repair(replica, reads[index], record));
    with: |-
      const read = { repairs: 0 };
          replicas.forEach((replica, index) => void repair(replica, reads[index], record, read));
repairs-late:
  - replace: replicas.forEach((replica, index) => void repair(replica, reads[index], record));
    with: setTimeout(() => replicas.forEach((replica, index) => void repair(replica, reads[index], record)), 5000);
ignores-level:
  - replace: '{ ONE: 1, ALL: replicas.length }[level] ?? Number(quorum)'
    with: Number(quorum)
ignores-read-level:
  - replace: query.level
    with: undefined
all-is-peers:
  - replace: 'ALL: replicas.length'
    with: 'ALL: replicas.length - 1'
one-by-default:
  - replace: body.level
    with: body.level ?? 'ONE'
reads-one-by-default:
  - replace: query.level
    with: query.level ?? 'ONE'
fixed-write-quorum:
  - replace: flags['write-quorum']
    with: '2'
fixed-read-quorum:
  - replace: flags['read-quorum']
    with: '2'
writes-to-quorum-only:
  - replace: |-
      const writes = replicas.map((replica) => replica.write([record]));
          const confirmed = await gather(writes, needed(body.level, flags['write-quorum']));
    with: |-
      let left = needed(body.level, flags['write-quorum']);
          for (const replica of replicas) if (left > 0 && (await replica.write([record]))) left--;
          const confirmed = left === 0;
no-handoff:
  - replace: setInterval(() => this.handOff(), 3000);
    with: ''
hint-tried-once:
  - replace: await this.write(records);
    with: await post(this.port, '/write_request', records);
hands-off-rarely:
  - replace: '3000'
    with: 40_000
hint-gets-new-timestamp:
  - replace: '[...this.hints]'
    with: '[...this.hints].map((record) => ({ ...record, time: timestamp() }))'
