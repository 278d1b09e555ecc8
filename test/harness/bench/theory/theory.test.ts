/** The simulated benchmark of random quorum stores, against a calculation that shares no code with it. */
import assert from 'node:assert/strict';
import { planBench, systemOf } from '../../../../harness/bench/plan/plan.ts';
import { resultsOf } from '../../../../harness/bench/results.ts';
import { measureInSim } from '../../../../harness/bench/simulated/measureInSim.ts';
import { virtualReference } from '../../../../harness/bench/simulated/virtualSystem.ts';
import { asReference } from '../../../../harness/bench/system.ts';
import type { Measured, Shares, SubjectResults } from '../../../../harness/contract/bench.ts';
import { loadFor } from '../../../../harness/decision/findings.ts';
import { latenciesOf } from '../../../../harness/decision/profile.ts';
import { itFurther, itLong } from '../../../depth.ts';
import { successAmong, trialOf, type Store, type Trial } from './calculation.ts';
import { drawNetwork, lnkdDisk, pick, plain, randomFrom, ymmr } from './networks.ts';

interface Draw extends Store {
  readonly readPercent: number;
  readonly seed: number;
}

const draws = 200;
const drawsInCi = 1;
const drawsInRelease = 12;
const trials = 30_000;
const keys = 200;
/** A mean and three percentiles of reads and of writes, and freshness at four delays. Success during failures is exact. */
const figuresPerDraw = 12;
/** A figure may err on either side with a chance of e to the minus this, so that all draws pass with a chance of 99 %. */
const surpriseMax = Math.log((2 * draws * figuresPerDraw) / 0.01);

function drawn(seed: number): Draw {
  const random = randomFrom(seed);
  const n = pick(random, [2, 3, 3, 4, 5, 7]);
  const [r, w] = [Math.ceil(random() * n), Math.ceil(random() * n)];
  const readPercent = pick(random, [0, 1, 20, 50, 50, 80, 95, 99, 100]);
  return { n, r, w, isAbd: random() < 0.5, network: drawNetwork(random), readPercent, seed };
}

/** With the benchmark's own loads, rates and timeouts, but fewer samples and no check of the guarantee. */
async function benchmarked({ n, r, w, isAbd, network, readPercent, seed }: Draw): Promise<SubjectResults> {
  const plan = planBench({
    sim: true,
    nodes: n,
    set: [`r=${r}`, `w=${w}`, ...(isAbd ? [] : ['readRepair=off', 'timestamps=wall'])],
    sweep: [],
    latency: network.name,
    ...(network.name.startsWith('regions:') && { placement: ['in-turn'] }),
    mix: `${readPercent}%`,
    seed,
  });
  const sim = {
    ...plan.effort.sim,
    keys,
    latencyRuns: 1,
    runMs: 0,
    // An even mix gets enough for a p99.
    samplesPerKind: readPercent === 50 ? 2200 : [1, 95, 99].includes(readPercent) ? 120 : 500,
    throughput: { operations: 16, warmUpMs: 0 },
    probes: { readsPerRun: 300, errorMax: 1 },
    failureRate: 80,
    seeds: 0,
    searchSeeds: 0,
  };
  const subject = plan.subjects[0]!;
  const system = virtualReference(asReference(systemOf(plan, subject)));
  const measured = new Map([[subject.name, await measureInSim(system, plan.loads, { ...plan.effort, sim })]]);
  return resultsOf(plan, { sim: measured, real: new Map(), isPartial: false, error: null }, '').subjects[0]!;
}

const meanOf = (values: readonly number[]): number =>
  values.reduce((sum, one) => sum + one, 0) / values.length;
const shareUpTo = (limit: number, values: readonly number[]): number =>
  values.filter((one) => one <= limit).length / values.length;
/** The calculation has a sampling error too. */
const effective = (samples: number): number => 1 / (1 / samples + 1 / trials);

/** Chernoff's bound, for a true share between `low` and `high`. */
function assertShare(what: string, found: number, samples: number, low: number, high = low): void {
  const nearest = Math.min(Math.max(found, low), high);
  const expected = Math.min(Math.max(nearest, 1 / trials), 1 - 1 / trials);
  const term = (a: number, b: number): number => (a === 0 ? 0 : a * Math.log(a / b));
  const divergence = term(found, expected) + term(1 - found, 1 - expected);
  assert(
    effective(samples) * divergence <= surpriseMax,
    `${what}: ${found} of ${samples}, but calculated ${nearest}`,
  );
}

/** Bernstein's bound, which allows for long tails. */
function meanBounds(times: readonly number[], samples: number): readonly [low: number, high: number] {
  const mean = meanOf(times);
  const perSample = surpriseMax / effective(samples);
  const spread = Math.sqrt(2 * perSample * meanOf(times.map((ms) => (ms - mean) ** 2)));
  const skew = (extreme: number): number => (2 / 3) * perSample * (extreme - mean);
  return [mean - spread + skew(Math.min(...times)), mean + spread + skew(Math.max(...times))];
}

function assertLatency(
  kind: 'read' | 'write',
  draw: Draw,
  results: SubjectResults,
  all: readonly Trial[],
): void {
  const load = loadFor(kind, results.sim!)!;
  const { count, errors, dropped, response } = load[kind];
  assert.deepEqual({ errors, dropped }, { errors: 0, dropped: 0 });
  assert.notEqual(response.at.p50, null, `too few ${kind}s`);
  const times = all.map((trial) => trial[kind]);
  // A read of ABD that meets a spreading write of its key has to write it back.
  const writesPerMs = (load.perSecond * (1 - load.readShare)) / 1000 / keys;
  const repairing =
    kind === 'read' && draw.isAbd ? writesPerMs * meanOf(all.map(({ spreading }) => spreading)) : 0;
  assert(repairing < 0.06, `the load is not light: ${repairing} of reads meet a write`);
  // Histograms round, and a response may wait for the sync of another operation.
  const slack = (ms: number): number => 0.002 * ms + 0.005 + draw.network.syncMs;

  const ranked = latenciesOf(results, results.sim!)?.[`${kind}Ms`] ?? NaN;
  const [low, high] = meanBounds(times, count);
  const repairMs =
    repairing === 0 ? 0 : (repairing + surpriseMax / count) * meanOf(all.map(({ write }) => write));
  assert(
    ranked >= low - slack(low) && ranked <= high + repairMs + slack(high),
    `${kind} mean: ${ranked} ms, but calculated ${low} to ${high}`,
  );
  for (const percent of [50, 90, 99] as const) {
    const ms = response.at[`p${percent}`];
    if (ms === null) continue;
    const [below, upTo] = [shareUpTo(ms - slack(ms), times), shareUpTo(ms + slack(ms), times)];
    assertShare(`${kind}s up to ${ms} ms`, percent / 100, count, below - repairing, upTo);
  }
}

function assertFreshness(
  { readPercent, network }: Draw,
  { staleness }: Measured,
  all: readonly Trial[],
): void {
  assert.equal(staleness?.fresh.length, 4);
  const from = all.map(({ freshFrom }) => freshFrom);
  for (const { afterMs, fresh, reads } of staleness.fresh)
    assertShare(
      `fresh after ${afterMs} ms`,
      fresh,
      reads,
      shareUpTo(afterMs, from),
      shareUpTo(afterMs + network.syncMs, from),
    );
  assert.equal(
    staleness.versions.length > 0,
    readPercent % 100 !== 0,
    'versions behind need reads and writes',
  );
}

function assertFailures(draw: Draw, { failures: [down, cut] }: Measured): void {
  const assertAmong = (nodes: number, shares: Shares | undefined): void =>
    assert.deepEqual(
      { nodes, read: shares?.read, write: shares?.write },
      { nodes, ...successAmong(nodes, draw) },
    );
  assertAmong(draw.n - 1, down?.steady);
  const minority = Math.floor((draw.n - 1) / 2);
  if (minority === 0) return;
  assertAmong(draw.n - minority, cut?.steady);
  assertAmong(minority, cut?.steady.cutOff);
}

async function assertAgrees(draw: Draw): Promise<void> {
  const results = await benchmarked(draw);
  const measured = results.sim!;
  assert((measured.loads[0]?.all.count ?? 0) > 0, `no operation succeeded: ${measured.verdict.why}`);
  const random = randomFrom(-draw.seed);
  const all = Array.from({ length: trials }, () => trialOf(draw, random));
  assertLatency('read', draw, results, all);
  assertLatency('write', draw, results, all);
  assertFreshness(draw, measured, all);
  assertFailures(draw, measured);
}

describe('the benchmark agrees with theory', () => {
  const writeAll = { n: 3, r: 1, w: 3, isAbd: false, readPercent: 50, seed: 1 };

  it('on writes, if the mix has none', () =>
    assertAgrees({ ...writeAll, network: lnkdDisk, readPercent: 100 }));

  it('on a long tail, which resends would cut', () => assertAgrees({ ...writeAll, network: ymmr }));

  it('on a network that is slower than the default timeouts', () =>
    assertAgrees({
      ...writeAll,
      r: 2,
      w: 2,
      isAbd: true,
      network: plain('200ms', () => 200),
      readPercent: 80,
    }));

  for (let seed = 1; seed <= draws; seed++) {
    const draw = drawn(seed);
    const { n, r, w, isAbd, network, readPercent } = draw;
    const title = `${isAbd ? 'ABD' : 'one-round'} n=${n} r=${r} w=${w}, ${readPercent} % reads on ${network.name}`;
    const define = seed <= drawsInCi ? it : seed <= drawsInRelease ? itLong : itFurther;
    define(`draw ${seed}: ${title}`, () => assertAgrees(draw));
  }
});
