no-replication:
  - replace: for (const peer of flags.peers.split(',')) void pullFrom(peer);
    with: ''
forwards:
  - replace: for (const peer of flags.peers.split(',')) void pullFrom(peer);
    with: ''
  - replace: '  sync: ({ body }) => [200, newsFor(body)],'
    with: "  ...(flags.id !== '0' && { value: forward('/value'), increment: forward('/increment') }),"
  - replace: serve(flags.port, {
    with: |-
      const forward = (path) => async ({ body }) => {
        const reply = await post(flags.peers.split(',')[0], path, body);
        return reply ? [200, reply] : [503, { error: 'no response' }];
      };

      serve(flags.port, {
merge-replaces:
  - replace: known[origin] ?? 0
    with: '0'
  - replace: list.push(...added.slice(list.length - start));
    with: list.splice(0, Infinity, ...added);
one-total:
  - replace: '{ [flags.id]: [] }'
    with: '{ all: [] }'
  - replace: amounts[flags.id].push
    with: amounts.all.push
needs-amount:
  - replace: body.amount ?? 1
    with: body.amount.valueOf()
increment-unlocked:
  - replace: amounts[flags.id].push(body.amount ?? 1);
    with: |-
      const before = [...amounts[flags.id]];
          await sleep(1);
          amounts[flags.id] = [...before, body.amount ?? 1];
needs-a-peer:
  - replace: amounts[flags.id].push(body.amount ?? 1);
    with: |-
      const replies = await Promise.all(flags.peers.split(',').map((peer) => post(peer, '/value', {})));
          if (!replies.some(Boolean)) return [503, { error: 'no peer' }];
          amounts[flags.id].push(body.amount ?? 1);
waits-under-lock: It has no lock.
merge-adds:
  - replace: known[origin] ?? 0
    with: '0'
  - replace: list.push(...added.slice(list.length - start));
    with: amounts[origin] = [[...list, ...added].reduce((sum, amount) => sum + amount, 0)];
resends-differences:
  - replace: const pauseMs = 1000;
    with: |-
      const pauseMs = 1000;
      const confirmed = {};
  - replace: |-
      const news = await post(peer, '/sync', lengths());
          news?.forEach(learn);
    with: |-
      const end = amounts[flags.id].length;
          if (await post(peer, '/sync', amounts[flags.id].slice(confirmed[peer]))) confirmed[peer] = end;
  - replace: '[200, newsFor(body)]'
    with: '[200, { length: (amounts.others ??= []).push(...body) }]'
sends-once:
  - replace: for (const peer of flags.peers.split(',')) void pullFrom(peer);
    with: ''
  - replace: amounts[flags.id].push(body.amount ?? 1);
    with: |-
      amounts[flags.id].push(body.amount ?? 1);
          for (const peer of flags.peers.split(',')) void post(peer, '/sync', newsFor({}));
  - replace: '[200, newsFor(body)]'
    with: '[200, body.map(learn)]'
syncs-rarely:
  - replace: pauseMs = 1000
    with: pauseMs = 15_000
gives-up:
  - replace: for (;;) {
    with: for (let failures = 0; failures < 5; ) {
  - replace: news?.forEach(learn);
    with: |-
      news?.forEach(learn);
          failures = news ? 0 : failures + 1;
stops-at-failure:
  - replace: for (const peer of flags.peers.split(',')) void pullFrom(peer);
    with: void pullFrom();
  - replace: |-
      const news = await post(peer, '/sync', lengths());
          news?.forEach(learn);
    with: |-
      for (const peer of flags.peers.split(',')) {
            const news = await post(peer, '/sync', lengths());
            if (!news) break;
            news.forEach(learn);
          }
