/** The search for a deployment, against brute force and on random networks. */
import assert from 'node:assert/strict';
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';
import { placementsOf } from '../../../../harness/bench/deployment/placements.ts';
import { setupOf } from '../../../../harness/bench/plan/setup.ts';
import { standingsOf } from '../../../../reports/bench/standings.ts';
import { viewOf } from '../../../../reports/bench/view.ts';
import { planOf, resultsFor } from './planned.ts';

interface World {
  readonly regions: readonly number[];
  readonly weights: readonly number[];
  readonly ms: (a: number, b: number) => number;
}

const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at);
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Few distinct round trips, so that there are ties. */
function worldOf(prng: Prng, size = prng.int(3, 5)): World {
  const regions = upTo(size);
  const table = regions.map(() => regions.map(() => 20 * prng.int(1, 7)));
  const ms = (a: number, b: number): number => (a === b ? 1 : table[Math.min(a, b)]![Math.max(a, b)]!);
  return { regions, ms, weights: regions.map((at) => prng.int(at === 0 ? 1 : 0, 5)) };
}

function flagsOf({ regions, ms, weights }: World): { latency: string; clientsIn: string } {
  const rows = regions.map(
    (a, at) =>
      `r${a}=${regions
        .slice(0, at + 1)
        .map((b) => ms(a, b))
        .join('/')}`,
  );
  return { latency: `regions:${rows.join()}`, clientsIn: regions.map((a) => `r${a}=${weights[a]}`).join() };
}

function assignments(regions: readonly number[], nodes: number): number[][] {
  return nodes === 0
    ? [[]]
    : assignments(regions, nodes - 1).flatMap((rest) => regions.map((a) => rest.concat(a)));
}

/** The mean latency of every linearizable configuration on these nodes, and how many nodes it needs. */
function configurations(
  { regions, ms, weights }: World,
  places: readonly number[],
  reads: number,
): { needs: number; meanMs: number }[] {
  const nodes = upTo(places.length);
  const round = (from: number, count: number): number =>
    places.map((to, at) => (at === from ? 0 : ms(places[from]!, to))).sort((a, b) => a - b)[count - 1]!;
  const travel = (client: number, node: number): number =>
    client === places[node] ? 0 : ms(client, places[node]!);
  const mean = (of: (client: number) => number): number =>
    0.2 + sum(regions.map((a) => weights[a]! * of(a))) / sum(weights);
  const majority = Math.floor(nodes.length / 2) + 1;
  const all = [{ needs: majority, meanMs: mean((client) => travel(client, 0) + round(0, majority)) }];
  for (let r = 1; r <= nodes.length; r++)
    for (let w = nodes.length + 1 - r; w <= nodes.length; w++) {
      const needs = Math.max(r, w);
      const meanMs = mean((client) => {
        const nearest = nodes.filter((a) => nodes.every((b) => travel(client, a) <= travel(client, b)));
        const times = nearest.map(
          (a) => travel(client, a) + reads * round(a, needs) + (1 - reads) * (round(a, r) + round(a, w)),
        );
        return sum(times) / times.length;
      });
      all.push({ needs, meanMs });
    }
  return all;
}

describe('the search for a deployment', () => {
  it('finds the latency that brute force finds', () => {
    for (let seed = 0; seed < 16; seed++) {
      const prng = createPrng(seed);
      const world = worldOf(prng);
      const [nodes, percent, surviveRegions] = [prng.int(3, 6), prng.int(0, 101), prng.int(0, 2)];
      const means = assignments(world.regions, nodes).flatMap((places) => {
        const largest = Math.max(...places.map((a) => places.filter((b) => a === b).length));
        const left = nodes - (surviveRegions === 1 ? largest : 1);
        return configurations(world, places, percent / 100).filter(({ needs }) => needs <= left);
      });
      const expected = Math.min(...means.map(({ meanMs }) => meanMs));
      const flags = { ...flagsOf(world), compare: 'raft,quorum', nodes, mix: `${percent}%`, surviveRegions };
      const results = resultsFor({ ...flags, surviveNodes: 1 });
      const qualifying = standingsOf(viewOf(results, {})).filter(({ isSuitable }) => isSuitable);
      const found = Math.min(...qualifying.map(({ profile }) => profile!.meanMs));
      // Four nodes in three regions do not survive the loss of the largest.
      if (means.length === 0) assert.equal(results.answers[0]?.subject, null);
      else assert(Math.abs(found - expected) < 0.01, `seed ${seed}: ${found} ms, not ${expected} ms`);
    }
  });

  it('depends neither on the seed nor on the order of the regions', () => {
    for (let seed = 0; seed < 8; seed++) {
      const prng = createPrng(seed);
      const world = worldOf(prng);
      const [one, other] = [world.regions, prng.shuffle(world.regions)].map((regions) => {
        const { latency, clientsIn } = flagsOf({ ...world, regions });
        const flags = { latency, ...(seed % 2 === 0 && { clientsIn }), seed: prng.int(0, 1000) };
        const { subjects, answers } = resultsFor({ ...flags, compare: 'raft,quorum' });
        return { subjects, answers };
      });
      assert.deepEqual(one, other, `seed ${seed}`);
    }
  });

  it('does not make a regional level linearizable by using one region', () => {
    const { subjects, answers } = resultsFor({ set: ['level=LOCAL_QUORUM'] });
    assert(subjects.every(({ subject }) => new Set(subject.placement).size > 1));
    assert.equal(answers[0]?.subject, null);
  });

  it('measures all suitable quorum sizes if no formula can rank them', () => {
    const { subjects } = planOf({ latency: 'wan', nodes: 6, set: ['n=5'], surviveNodes: 1 });
    assert.deepEqual(
      subjects.map(({ options }) => options['r']).sort((a, b) => Number(a) - Number(b)),
      [2, 3, 4],
    );
  });

  it('refuses what pruning cannot make small enough', () => {
    const flags = { ...flagsOf(worldOf(createPrng(1), 25)), nodes: 25, set: ['n=12'] };
    assert.throws(() => planOf(flags), /too large\. Sweep fewer values/);
  });

  it('prunes a large network or cluster, and keeps the region of a fixed leader', () => {
    const { network } = setupOf({ ...flagsOf(worldOf(createPrng(1), 16)), set: [], sweep: [], seed: 1 });
    assert.equal(placementsOf(network, 3).byShape.flat().length, 816);
    for (const nodes of [8, 25]) {
      const { byShape, isPruned } = placementsOf(network, nodes, 'r9');
      assert(isPruned && byShape.flat().length <= 12_000);
      assert(byShape.every((layouts) => layouts.some(({ regions }) => regions.includes('r9'))));
    }
  });
});
