/** Predictions for the reference quorum store, compared with hand calculations and with simulated nodes. */
import assert from 'node:assert/strict';
import { LoadRun } from '../../../../harness/bench/load/loadRun.ts';
import { predictSystem } from '../../../../harness/bench/staleness/predictSystem.ts';
import { describeSystem } from '../../../../harness/contract/systemDescription.ts';
import { referenceTarget } from '../../../../harness/targets/reference/target.ts';
import { submissionTarget } from '../../../../harness/targets/submission/target.ts';
import type { SystemUnderTest } from '../../../../harness/targets/systemUnderTest.ts';
import { readSubmission } from '../../../../harness/targets/submission/manifest.ts';
import { predict, type QuorumSystem } from '../../../../harness/bench/staleness/predict.ts';
import { apiProfileOf } from '../../../../harness/client/profiles/index.ts';
import type { Distribution } from '../../../../harness/contract/latency.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { simulate } from '../../../../harness/simulator/simulation.ts';
import { models } from '../../../../nodes/index.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';
import { createPrng } from '../../../../harness/base/prng.ts';

const defaults = { n: 3, nodes: 3, timestamps: 'logical', readRepair: 'off' } as const;
const near = (found: number, expected: number, by = 0.01): void =>
  assert(Math.abs(found - expected) <= by, `${found}, not ${expected}`);

describe('quorum predictions with a constant latency of 5 ms', () => {
  const of = (system: Partial<QuorumSystem> & { readonly r: number; readonly w: number }) =>
    predict({ ...defaults, network: networkNamed('5ms'), ...system }, 20_000, createPrng('by hand'));

  it('with r=1 and w=1, a read is fresh immediately only at the node that took the write', () => {
    const one = of({ r: 1, w: 1 });
    near(one.freshAt(0), 1 / 3);
    near(one.freshAt(4.999), 1 / 3);
    assert.equal(one.freshAt(5), 1);
    assert.equal(one.freshAfterMs(0.999), 5);
    assert.deepEqual([one.readMs(99), one.writeMs(99)], [0, 0]);
  });

  it('the two of five nodes without a replica need round trips to read and to write', () => {
    const some = of({ nodes: 5, r: 1, w: 1 });
    assert.deepEqual([some.readMs(59), some.readMs(61)], [0, 10]);
    assert.deepEqual([some.writeMs(59), some.writeMs(61)], [0, 20]);
  });

  it('a write takes two round trips with logical timestamps, and one with wall clocks', () => {
    assert.equal(of({ r: 2, w: 2 }).writeMs(50), 20);
    assert.equal(of({ r: 2, w: 2, timestamps: 'wall' }).writeMs(50), 10);
    assert.equal(of({ r: 1, w: 2 }).writeMs(50), 10);
  });

  it('a read with synchronous repair waits for w replicas', () => {
    assert.equal(of({ r: 1, w: 2, readRepair: 'async' }).readMs(50), 0);
    assert.equal(of({ r: 1, w: 2, readRepair: 'sync' }).readMs(50), 10);
  });

  it('client and disk latencies are included', () => {
    const [client, disk]: Distribution[] = [
      { kind: 'constant', ms: 1 },
      { kind: 'constant', ms: 3 },
    ];
    assert(client && disk);
    const slow = of({ r: 1, w: 2, client, disk });
    // The client's round trip, the coordinator's disk, and the replica's disk.
    assert.deepEqual([slow.readMs(50), slow.writeMs(50)], [2, 2 + 3 + 10 + 3]);
    assert.equal(of({ r: 1, w: 1, client }).freshAfterMs(1), 3);
  });
});

describe('quorum predictions', () => {
  it('say that strict quorums are always fresh, and that larger ones are never staler', () => {
    for (const network of ['lnkd-disk', 'wan']) {
      const freshAt0 = (r: number, w: number): number =>
        predict(
          { ...defaults, n: 4, nodes: 5, r, w, network: networkNamed(network) },
          2000,
          createPrng('plane'),
        ).freshAt(0);
      for (const r of [1, 2, 3, 4]) {
        for (const w of [1, 2, 3, 4]) {
          if (r + w > 4) assert.equal(freshAt0(r, w), 1, `r=${r} w=${w}`);
          else assert(freshAt0(r, w) <= freshAt0(r + 1, w), `r=${r} w=${w}`);
        }
      }
    }
  });

  it('match the reference nodes on a simulated network with slow disks', () => {
    const quorum = models.find(({ name }) => name === 'quorum');
    assert(quorum);
    const quorums = { n: 3, r: 1, w: 2 };
    const nodes = 5;
    const network = networkNamed('lnkd-disk');
    const options = {
      ...defaultOptions(quorum),
      ...quorums,
      ...{ readRepair: 'off', handoff: 'off', antiEntropyInterval: 0 },
    };
    const probed = new Map([0, 10].map((afterMs) => [afterMs, { reads: 0, fresh: 0 }]));
    const run = new LoadRun({
      description: describeSystem(quorum, { options, nodes }),
      profile: apiProfileOf(quorum, options),
      seed: 1,
      plan: {
        ...{ keys: 1, keyChoice: 'uniform', readShare: 1, pace: { kind: 'closed', clients: 0 } },
        ...{ warmUp: { atLeastMs: 0, atMostMs: 0 }, lastsMs: 3000, timeoutMs: 1000 },
        probes: { perSecond: 1000, afterMs: [...probed.keys()] },
      },
      observer: {
        onOperation: () => undefined,
        onProbe: ({ afterMs, isFresh }) => {
          const share = probed.get(afterMs);
          assert(share);
          share.reads++;
          if (isFresh) share.fresh++;
        },
      },
    });
    const instant = { minUs: 1, meanUs: 0, tailRatio: 0 };
    const personality = {
      ...quietPersonality,
      network: { ...quietPersonality.network, travel: network },
      client: instant,
      fsync: instant,
    };
    simulate({
      ...{ model: quorum, options, bug: null, run, personality, limitMs: 60_000 },
      nodes: Array.from({ length: nodes }, (_, at) => nodeId(at + 1)),
      prng: createPrng('nodes'),
    });
    const prediction = predict({ ...defaults, ...quorums, nodes, network }, 50_000, createPrng('prediction'));
    for (const [afterMs, { reads, fresh }] of probed) {
      assert(reads > 1200, `only ${reads} reads`);
      near(fresh / reads, prediction.freshAt(afterMs), 0.03);
    }
  });
});

describe('predictions for lnkd-disk with n=3, r=1 and w=1', () => {
  const network = networkNamed('lnkd-disk');
  const on = (nodes: number) =>
    predict(
      { n: 3, r: 1, w: 1, timestamps: 'wall', readRepair: 'off', nodes, network },
      100_000,
      createPrng('paper'),
    );

  it('match Bailis et al. (VLDB 2012, §5.6) if, as they assume, the coordinator has no copy of its own', () => {
    // Only one coordinator in 100 is a replica.
    const paper = on(300);
    near(paper.freshAt(0), 0.439);
    near(paper.freshAt(45.5), 0.999, 0.0005);
    near(paper.writeMs(50), 1.5, 0.05);
  });

  it('are a third if every coordinator is a replica: only the writer’s own node has the write', () => {
    const ours = on(3);
    near(ours.freshAt(0), 1 / 3, 0.005);
    assert.equal(ours.writeMs(99), 0);
  });
});

describe('predictSystem', () => {
  const network = networkNamed('lan');
  const instant = { kind: 'constant', ms: 0 } as const;
  const options = { n: 3, r: 1, w: 1, timestamps: 'logical', readRepair: 'off' };
  const config = { nodes: 3, options };
  const predicted = (name: string, target: SystemUnderTest = referenceTarget({ model: name })): boolean =>
    predictSystem({ target, model: { name }, network, config }, { disk: instant, client: instant }) !== null;

  it('predicts only for the reference quorum store', () => {
    const submission = readSubmission('test/submissions/eventual-node', models);
    assert.deepEqual(
      [predicted('quorum'), predicted('raft'), predicted('quorum', submissionTarget(submission))],
      [true, false, false],
    );
  });
});
