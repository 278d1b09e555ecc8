/** Message latencies on named networks in the simulator. */
import assert from 'node:assert/strict';
import type { Legs, NetworkLatency } from '../../../harness/contract/latency.ts';
import { openLink } from '../../../harness/contract/runtime.ts';
import { networkNamed } from '../../../harness/latency/networks.ts';
import { SimCluster } from '../../../harness/simulator/cluster.ts';
import { SimNetwork } from '../../../harness/simulator/network.ts';
import { quietPersonality } from '../../../harness/simulator/personality.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';
import { models } from '../../../nodes/index.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import { defaultOptions } from '../../../harness/contract/options.ts';
import { createPrng } from '../../../harness/base/prng.ts';

const [n1, n2, n3] = [nodeId(1), nodeId(2), nodeId(3)];

/**
 * Sends `count` messages each to n2 and n3, one per millisecond. Returns the send time and latency of those to n2, in
 * order of arrival.
 */
function travelsOf(travel: NetworkLatency, count: number, isDisturbed = false): readonly [number, number][] {
  const scheduler = new Scheduler();
  const travels: [number, number][] = [];
  const network = new SimNetwork(
    scheduler,
    { ...quietPersonality.network, travel },
    createPrng(1),
    (_, to, sentUs) => {
      if (to === n2) travels.push([sentUs as number, scheduler.nowUs - (sentUs as number)]);
    },
  );
  if (isDisturbed) network.setRule(n1, n3, { ...openLink, jitterMs: 10, duplicateRatio: 0.5 });
  for (let at = 0; at < count; at++)
    scheduler.at(at * 1000, () => {
      network.send(n1, n2, scheduler.nowUs);
      network.send(n1, n3, scheduler.nowUs);
    });
  while (scheduler.step());
  return travels;
}

/** Write messages take 50 ms, all others 1 ms. */
const slowWrites: NetworkLatency = (() => {
  const legs: Legs = { write: { kind: 'constant', ms: 50 }, other: { kind: 'constant', ms: 1 } };
  return { name: 'slow-writes', places: ['here'], between: { here: { here: legs } } };
})();

/** The latency of a client's write, in ms, once the cluster has had time to elect a leader. */
function writeMs(model: string, path: string): number {
  const found = models.find(({ name }) => name === model);
  assert(found);
  const scheduler = new Scheduler();
  const setup = { nodes: [n1, n2, n3], options: defaultOptions(found), bug: null, flaw: null };
  const personality = { ...quietPersonality, network: { ...quietPersonality.network, travel: slowWrites } };
  const cluster = new SimCluster(
    { ...setup, model: found, personality, scheduler, prng: createPrng(1) },
    {
      stepping: () => undefined,
      released: () => undefined,
      probe: () => undefined,
      failed: (_node, error) => assert.fail(String(error)),
    },
  );
  cluster.startAll();
  scheduler.runUntil(3_000_000);
  let endUs = 0;
  for (const node of [n1, n2, n3])
    cluster.ask(node, { method: 'POST', path, body: { key: 'x', value: 1 } }, 1000, (outcome) => {
      if (outcome.kind === 'answer' && outcome.status === 200) endUs ||= scheduler.nowUs;
    });
  scheduler.runUntil(5_000_000);
  assert(endUs > 0, 'no node acknowledged the write');
  return (endUs - 3_000_000) / 1000;
}

describe('a named network in the simulator', () => {
  it('delays each message independently, according to its distribution', () => {
    assert(travelsOf(networkNamed('5ms'), 100).every(([, us]) => us === 5000));
    const heavy = travelsOf(networkNamed('lnkd-disk'), 5000);
    const sorted = heavy.map(([, us]) => us).sort((a, b) => a - b);
    assert(Math.abs((sorted[2500] ?? 0) - 252) < 5, String(sorted[2500]));
    assert(heavy.some(([sentUs], at) => sentUs < (heavy[at - 1]?.[0] ?? 0)));
  });

  it('samples the same latencies for a link, whatever happens on another link', () => {
    const travel = networkNamed('lnkd-disk');
    assert.deepEqual(travelsOf(travel, 200, true), travelsOf(travel, 200));
  });

  it('applies the write latency to messages that store data', () => {
    for (const [model, path, least, most] of [
      ['raft', '/put', 51, 58],
      ['leader-follower', '/put', 51, 58],
      ['quorum', '/client_write', 53, 62],
    ] as const) {
      const ms = writeMs(model, path);
      assert(ms >= least && ms <= most, `${model}: ${ms} ms`);
    }
  });
});
