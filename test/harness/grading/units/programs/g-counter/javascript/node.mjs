// A counter as the set of its increments. Each node numbers its own, and pulls those that it lacks from each peer.
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { post, serve } from './web.mjs';

const string = { type: 'string' };
const { values: flags } = parseArgs({
  options: { id: string, port: string, peers: string, 'num-nodes': string },
});
const pauseMs = 1000;

/** The amounts that each node has acknowledged, in its order. */
const amounts = { [flags.id]: [] };

function total() {
  return Object.values(amounts)
    .flat()
    .reduce((sum, amount) => sum + amount, 0);
}

function lengths() {
  return Object.fromEntries(Object.entries(amounts).map(([origin, list]) => [origin, list.length]));
}

function newsFor(known) {
  return Object.entries(amounts).map(([origin, list]) => {
    const start = known[origin] ?? 0;
    return { origin, start, added: list.slice(start) };
  });
}

/** Another peer may have brought some of the news meanwhile. */
function learn({ origin, start, added }) {
  const list = (amounts[origin] ??= []);
  list.push(...added.slice(list.length - start));
}

async function pullFrom(peer) {
  for (;;) {
    await sleep(pauseMs);
    const news = await post(peer, '/sync', lengths());
    news?.forEach(learn);
  }
}

serve(flags.port, {
  value: () => [200, { value: total() }],
  async increment({ body }) {
    amounts[flags.id].push(body.amount ?? 1);
    return [200, { status: 'success' }];
  },
  sync: ({ body }) => [200, newsFor(body)],
});
for (const peer of flags.peers.split(',')) void pullFrom(peer);
