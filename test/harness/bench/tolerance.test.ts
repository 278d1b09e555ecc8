import assert from 'node:assert/strict';
import type { NodeId } from '../../../harness/base/ids.ts';
import type { ReferenceSystem } from '../../../harness/bench/system.ts';
import { toleranceOf } from '../../../harness/bench/tolerance.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { Tolerance } from '../../../harness/contract/bench.ts';
import { rosterOf, type Roster } from '../../../harness/contract/roster.ts';
import { openLink } from '../../../harness/contract/runtime.ts';
import { placeOf } from '../../../harness/latency/networks.ts';
import { unavailability } from '../../../harness/decision/availability.ts';
import { runScript, type Script } from './simulated/script.ts';
import { systemNamed } from './simulated/systems.ts';

const oneRound = 'timestamps=wall readRepair=off';
const read: Action = { kind: 'read', key: 'k' };
const write = (value: number): Action => ({ kind: 'write', key: 'k', value });
/** Longer than a few rounds of an election. */
const settle = { waitMs: 2500 };

/** `description` is `model nodes option=value…`. Five nodes are spread over the regions as 2, 2 and 1. */
function systemOf(description: string): ReferenceSystem {
  const [model = '', nodes, ...set] = description.split(' ');
  const system = systemNamed(model, 'wan:virginia,ireland,oregon', set, Number(nodes));
  // The scripts run on a local network, so the timeouts keep their defaults.
  const options = Object.entries(system.config.options).filter(([name]) => !(name in system.derived));
  return { ...system, config: { ...system.config, options: Object.fromEntries(options) } };
}

function known(description: string): { system: ReferenceSystem; tolerance: Tolerance; roster: Roster } {
  const system = systemOf(description);
  const tolerance = toleranceOf(system);
  assert.ok(tolerance);
  return { system, tolerance, roster: rosterOf(system.model, system.config.options, system.config.nodes) };
}

function subsetsOf(nodes: readonly NodeId[]): readonly (readonly NodeId[])[] {
  return Array.from({ length: 2 ** nodes.length }, (_, bits) =>
    nodes.filter((_node, at) => (bits >> at) & 1),
  );
}

const without = (nodes: readonly NodeId[], lost: readonly NodeId[]): readonly NodeId[] =>
  nodes.filter((node) => !lost.includes(node));

function* succeedsAtAny(nodes: readonly NodeId[], send: Action): Script<boolean> {
  for (const to of nodes) if (yield { send, to }) return true;
  return false;
}

function* serviceWithout(
  { entrances }: Roster,
  dead: readonly NodeId[],
): Script<{ read: boolean; write: boolean }> {
  yield settle;
  assert(yield* succeedsAtAny(entrances, write(1)));
  yield { waitMs: 1500 };
  yield { perform: dead.map((node) => ({ kind: 'kill', node })) };
  yield settle;
  const live = without(entrances, dead);
  return { read: yield* succeedsAtAny(live, read), write: yield* succeedsAtAny(live, write(2)) };
}

/**
 * The worst case for a write: it is sent to the nodes `reach` while they are cut off from the others, and then the
 * doomed nodes lose their disks. Returns whether it was acknowledged although no remaining node returns it.
 */
function* losesWrite(
  { nodes }: Roster,
  doomed: readonly NodeId[],
  reach: readonly NodeId[],
): Script<boolean> {
  const links = reach.flatMap((one) =>
    without(nodes, reach).flatMap((other) => [
      { kind: 'link', from: one, to: other } as const,
      { kind: 'link', from: other, to: one } as const,
    ]),
  );
  yield settle;
  yield { perform: links.map((link) => ({ ...link, rule: { ...openLink, mode: 'drop' } })) };
  let isAcknowledged = yield* succeedsAtAny(reach, write(7));
  if (!isAcknowledged) {
    yield settle;
    isAcknowledged = yield* succeedsAtAny(reach, write(7));
  }
  if (!isAcknowledged) return false;
  yield { waitMs: 200 };
  yield { perform: doomed.map((node) => ({ kind: 'kill', node, erases: true })) };
  yield { perform: links.map((link) => ({ ...link, rule: openLink })) };
  yield settle;
  for (const to of without(nodes, doomed))
    if (JSON.stringify((yield { send: read, to })?.result ?? null).includes('7')) return false;
  return true;
}

describe('the computed tolerance of a configuration', () => {
  for (const description of [
    'raft 3',
    'raft 4 reads=lease',
    'raft 3 reads=leader',
    'raft 3 reads=follower',
    'raft 3 proxy=on',
    'raft 3 proxy=on proxyReads=quorum reads=follower',
    'leader-follower 3',
    'leader-follower 3 ack=none reads=any',
    'leader-follower 4 ack=2',
    'leader-follower 3 ack=none failover=highest-log',
    'leader-follower 3 ack=all failover=highest-log',
    'leader-follower 3 proxy=on',
    'leader-follower 3 proxy=on reads=any proxyReads=leader',
    'quorum 5 r=3 w=3',
    'quorum 3 r=1 w=3',
    'quorum 3 r=3 w=1 readRepair=async',
    'quorum 3 r=1 w=2 readRepair=off',
    'quorum 3 r=2 w=2 sloppy=on',
    'quorum 3 r=2 w=2 level=ONE',
    'quorum 4 r=3 w=3 regions=a,a,a,b writeLevel=EACH_QUORUM',
    'raft 4 commitQuorum=4',
    `quorum 3 r=3 w=1 ${oneRound}`,
    `quorum 5 n=3 r=1 w=2 ${oneRound}`,
    'eventual 3',
    'causal 3',
    'crdt 3',
  ]) {
    it(`matches the simulator for every set of dead nodes: ${description}`, () => {
      const { system, tolerance, roster } = known(description);
      const runs = subsetsOf(roster.all).map((dead) => ({
        dead,
        served: runScript(system, serviceWithout(roster, dead)),
      }));
      for (const kind of ['read', 'write'] as const) {
        const sizes = runs.filter(({ served }) => !served[kind]).map(({ dead }) => dead.length);
        const stoppingSets = Array.from(
          { length: roster.all.length + 1 },
          (_, size) => sizes.filter((one) => one === size).length,
        );
        const { failoverMs: _, ...ofSets } = tolerance[kind];
        assert.deepEqual(ofSets, { failures: Math.min(...sizes) - 1, stoppingSets }, kind);
      }
    });

    // With fewer replicas than nodes, a region's figures cover more keys than the script's one.
    if (description.includes(' n=')) continue;
    it(`matches the simulator for every lost region: ${description}`, () => {
      const { system, tolerance, roster } = known(description);
      assert.equal(tolerance.regions?.length, 3);
      for (const { region, read: reads, write: writes } of tolerance.regions) {
        const lost = roster.all.filter((node) => placeOf(system.network, node) === region);
        const served = runScript(system, serviceWithout(roster, lost));
        assert.deepEqual(served, { read: reads, write: writes }, region);
      }
    });
  }

  it('counts a local level for the worst region, and lets the other regions carry on when one is lost', () => {
    const { write: writes, lostDisks, regions } = known('quorum 8 r=5 w=5 level=LOCAL_QUORUM').tolerance;
    // Oregon has two nodes, and needs both.
    assert.deepEqual([writes.failures, writes.stoppingSets[1], lostDisks], [0, 2, 1]);
    assert.deepEqual(regions?.[0], { region: 'virginia', read: true, write: true, keepsWrites: false });
  });

  // Reads are local where the model allows it, so that a surviving copy shows even without a quorum.
  for (const description of [
    'raft 3 reads=follower',
    'raft 4 reads=follower',
    'leader-follower 3 reads=any',
    'leader-follower 3 reads=any ack=none',
    'leader-follower 3 reads=any ack=all failover=highest-log',
    'leader-follower 4 reads=any ack=1 failover=highest-log',
    ...[1, 2, 3].map((w) => `quorum 4 r=1 w=${w} ${oneRound}`),
    'eventual 3',
    'causal 3',
    'crdt 3',
  ])
    it(`keeps a write through that many lost disks, but not through one more: ${description}`, () => {
      const { system, tolerance, roster } = known(description);
      const ofSize = (size: number): readonly (readonly NodeId[])[] =>
        subsetsOf(roster.nodes).filter(({ length }) => length === size);
      const { lostDisks } = tolerance;
      const loses = (doomed: readonly NodeId[], reach = doomed): boolean =>
        runScript(system, losesWrite(roster, doomed, reach));
      for (const doomed of ofSize(lostDisks)) assert(!loses(doomed), `lost with ${doomed.join()}`);
      const fatal = ofSize(lostDisks + 1).find((doomed) => loses(doomed));
      assert.ok(fatal);
      for (const spared of fatal) assert(!loses(without(fatal, [spared]), fatal), `${spared} had no copy`);
    });

  it('says when a crash alone can lose a write', () => {
    const { tolerance } = known('leader-follower 5 reads=any ack=1 failover=highest-log');
    assert.deepEqual([tolerance.lostDisks, tolerance.crashLosesWrites], [0, true]);
    assert(tolerance.regions?.every(({ keepsWrites }) => !keepsWrites));
    assert.equal(known('crdt 3 durable=off').tolerance.crashLosesWrites, true);
    assert.equal(known('raft 3').tolerance.crashLosesWrites, undefined);
  });

  it('keeps writes through the loss of a region only if they must reach another one', () => {
    const keeps = (description: string): unknown =>
      known(description).tolerance.regions?.map(({ keepsWrites }) => keepsWrites);
    assert.deepEqual(keeps('quorum 5 r=4 w=2'), [false, false, true]);
    assert.deepEqual(keeps('quorum 5 r=3 w=3'), [true, true, true]);
    assert.deepEqual(keeps('leader-follower 3 ack=none'), [false, true, true]);
  });

  it('survives the loss of a region only if every key does', () => {
    const { regions } = known('quorum 5 n=3 r=2 w=2 regions=one').tolerance;
    assert.deepEqual(
      regions?.map((region) => region.write),
      [false, false, true],
    );
    // The ring spreads the replicas once it knows the regions.
    assert(known('quorum 5 n=3 r=2 w=2').tolerance.regions?.every(({ write: writes }) => writes));
  });

  it('is absent where it would be a guess, or where nothing can be written', () => {
    for (const description of [
      'quorum 5 n=3 r=2 w=2 sloppy=on',
      'raft 3 reads=leader checkQuorum=off',
      'leader-follower 3 proxy=on proxyReads=quorum',
      'leader-follower 3 ack=3',
    ])
      assert.equal(toleranceOf(systemOf(description)), undefined, description);
  });

  it('gives the binomial availability of a majority, up to the largest cluster', () => {
    for (const [nodes, down] of [
      [3, 2.98e-4],
      [5, 9.85e-6],
      [7, 3.417e-7],
      [25, 4.649e-20],
    ] as const) {
      const { failoverMs: _, ...ofSets } = known(`raft ${nodes}`).tolerance.write;
      const found = unavailability(ofSets, 0.01);
      assert(Math.abs(found / down - 1) < 1e-3, `${nodes} nodes: ${found}`);
    }
  });
});
