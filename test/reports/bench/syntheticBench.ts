/**
 * Realistic benchmark results, without running anything. Latencies are sampled from a crude quorum model (each
 * message has a random delay, and a phase ends with its r-th or w-th response), then aggregated as in the benchmark.
 */
import { withTotals } from '../../harness/bench/plan/measured.ts';
import type {
  BenchResults,
  Capacity,
  Comparison,
  FailureResults,
  LoadResults,
  Measured,
  Percentiles,
  Staleness,
  BenchSubject,
  SubjectResults,
  Times,
} from '../../../harness/contract/bench.ts';
import { withAnswers } from '../../../harness/bench/recommendations.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';
import { createPrng, type Prng } from '../../../harness/base/prng.ts';

const sample = 2000;

/** A subject as this model sees it: the number of responses that each phase waits for. */
interface Shape {
  readonly subject: BenchSubject;
  readonly claim: readonly Guarantee[];
  readonly readPhases: readonly number[];
  readonly writePhases: readonly number[];
  /** The read quorum, the write quorum and the number of replicas. */
  readonly r: number;
  readonly w: number;
  readonly n: number;
}

const legMs = (prng: Prng): number => 0.25 - 0.7 * Math.log(1 - prng.next());

/**
 * One phase: send to all replicas and wait for `needed` responses. The coordinator is a replica and responds
 * immediately.
 */
function phaseMs(prng: Prng, n: number, needed: number): number {
  const responses = [0, ...Array.from({ length: n - 1 }, () => legMs(prng) + legMs(prng))];
  return responses.sort((a, b) => a - b)[needed - 1] ?? 0;
}

function percentilesOf(times: readonly number[]): Percentiles {
  const sorted = [...times].sort((a, b) => a - b);
  const at = (share: number): number | null =>
    sorted.length * (1 - share) < 9.99
      ? null
      : (sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? null);
  const shares = [0, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.995, 0.999];
  return {
    meanMs: sorted.length === 0 ? null : sorted.reduce((sum, ms) => sum + ms, 0) / sorted.length,
    at: { p50: at(0.5), p90: at(0.9), p95: at(0.95), p99: at(0.99), 'p99.9': at(0.999) },
    curve: shares.flatMap((share) => {
      const ms = at(share);
      return ms === null ? [] : [[share * 100, ms] as const];
    }),
    histogram: '',
  };
}

function timesOf(times: readonly number[], errors: number): Times {
  const response = percentilesOf(times);
  return { count: times.length, errors, dropped: 0, response, service: response };
}

function loadOf(prng: Prng, shape: Shape, readShare: number, overheadMs: number): LoadResults {
  const sampleMs = (phases: readonly number[]): number =>
    0.1 +
    phases.reduce((sum, needed) => sum + phaseMs(prng, shape.n, needed), 0) +
    overheadMs * (0.6 - Math.log(1 - prng.next()));
  const reads = Array.from({ length: sample * readShare }, () => sampleMs(shape.readPhases));
  const writes = Array.from({ length: sample * (1 - readShare) }, () => sampleMs(shape.writePhases));
  const [read, write, all] = [timesOf(reads, 0), timesOf(writes, 2), timesOf([...reads, ...writes], 2)];
  const { p50, p90, p99 } = all.response.at;
  const three = { p50, p90, p99 };
  const run = { all: three, read: three, write: three, perSecond: 200, lagMs: overheadMs / 10, repeated: 0 };
  return {
    readShare,
    keys: readShare === 0.5 ? 'uniform' : 'zipfian',
    perSecond: 200,
    ofCapacity: overheadMs > 0 ? 0.5 : null,
    read,
    write,
    all,
    runs: Array.from({ length: overheadMs > 0 ? 8 : 1 }, (_run, block) => ({
      seed: block + 1,
      block,
      ...run,
    })),
  };
}

function capacityOf(load: LoadResults, fastest: number): Capacity {
  const meanMs = load.all.response.meanMs ?? 1;
  const steps = [1, 2, 4, 8, 16, 32, 64].map((clients) => {
    const perSecond = 1 / (meanMs / 1000 / clients + 1 / fastest);
    const waitMs = (clients / perSecond) * 1000;
    return { clients, perSecond, p50: waitMs * 0.9, p99: waitMs * 2.6, errors: 0 };
  });
  const best = steps.at(-1);
  return { perSecond: best?.perSecond ?? 0, clients: best?.clients ?? 1, steps, isSaturated: true };
}

/**
 * The WARS model: a write is acknowledged by w replicas; a read that starts t later queries all and takes the first r
 * responses.
 */
function isFresh(prng: Prng, { n, r, w }: Shape, afterMs: number): boolean {
  const arrives = Array.from({ length: n }, (_, at) => (at === 0 ? 0 : legMs(prng)));
  const acknowledged = arrives.map((ms, at) => (at === 0 ? 0 : ms + legMs(prng))).sort((a, b) => a - b)[
    w - 1
  ];
  const reader = prng.int(0, n);
  const responses = arrives
    .map((written, at) => {
      const requestMs = at === reader ? 0 : legMs(prng);
      const isNew = (acknowledged ?? 0) + afterMs + requestMs >= written;
      return { isNew, ms: at === reader ? 0 : requestMs + legMs(prng) };
    })
    .sort((a, b) => a.ms - b.ms);
  return responses.slice(0, r).some(({ isNew }) => isNew);
}

function stalenessOf(prng: Prng, shape: Shape, reads: number): Staleness {
  const isStrict = shape.r + shape.w > shape.n;
  const shareOf = (count: number, afterMs: number): number =>
    isStrict
      ? 1
      : Array.from({ length: count }, () => isFresh(prng, shape, afterMs)).filter(Boolean).length / count;
  const fresh = [0, 1, 2, 5, 10, 100].map((afterMs) => {
    const share = shareOf(reads, afterMs);
    const [z, middle] = [1.96, (share + 1.92 / reads) / (1 + 3.84 / reads)];
    const half = (z * Math.sqrt((share * (1 - share)) / reads + 0.96 / reads ** 2)) / (1 + 3.84 / reads);
    const predicted = shareOf(1500, afterMs);
    return { afterMs, fresh: share, reads, low: middle - half, high: Math.min(1, middle + half), predicted };
  });
  const since = (key: 'fresh' | 'predicted'): number | null =>
    fresh.find((point) => (point[key] ?? 0) >= 0.999)?.afterMs ?? null;
  const first = fresh[0]?.fresh ?? 1;
  return {
    fresh,
    freshAfterMs: { measured: since('fresh'), predicted: since('predicted') },
    versions: [
      { behind: 0, share: first, reads: 5000 },
      { behind: 1, share: (1 + first) / 2, reads: 5000 },
      { behind: 2, share: 1, reads: 5000 },
    ],
    excluded: 3,
  };
}

function failuresOf({ n, r, w }: Shape): FailureResults[] {
  const share = (needed: number, left: number): number => (needed <= left ? 1 : 0);
  const of = (failure: FailureResults['failure'], left: number, reached: number): FailureResults => {
    const [read, write] = [share(r, left) * reached, share(Math.max(r, w), left) * reached];
    const all = (read + write) / 2;
    return withTotals({
      failure,
      goodput: all * 0.96,
      available: { read, write, all },
      recoveredMs: all > 0.5 ? 140 : null,
    });
  };
  return [of('node-down', n - 1, 1), of('minority-cut', n - Math.floor((n - 1) / 2), 0.82)];
}

function measuredOf(prng: Prng, shape: Shape, mode: 'sim' | 'real'): Measured {
  const overheadMs = mode === 'sim' ? 0 : 0.5;
  const load = loadOf(prng, shape, 0.5, overheadMs);
  const strict = shape.claim.some((level) => level === 'linearizable' || level === 'strict-serializable');
  return {
    loads: [load, loadOf(prng, shape, 0.95, overheadMs)],
    capacity: capacityOf(load, 9000 / (shape.r + 2 * shape.w) + (mode === 'sim' ? 2000 : 0)),
    staleness: stalenessOf(prng, shape, mode === 'sim' ? 1200 : 400),
    failures: mode === 'sim' ? failuresOf(shape) : [],
    lostWrites: { lost: shape.w === 1 ? 12 : 0, acknowledged: 140, outageMs: 5 * shape.w },
    verdict: strict
      ? { valid: true, linearizable: true, runs: 20 }
      : {
          valid: true,
          linearizable: false,
          runs: 20,
          why: 'read of k3 by process 2 answered 4, but 5 was written and acknowledged before it began',
          repro: `npm run sim -- --model quorum --set r=${shape.r} --set w=${shape.w} --guarantee linearizable --seed 4`,
        },
  };
}

function resultsOf(prng: Prng, shape: Shape, isReal: boolean): SubjectResults {
  return {
    subject: shape.subject,
    claim: {
      guarantees: shape.claim,
      because: shape.claim.includes('linearizable')
        ? 'r + w > n'
        : 'r + w ≤ n, so a read may miss the last write',
    },
    sim: measuredOf(prng.fork('sim'), shape, 'sim'),
    ...(isReal ? { real: measuredOf(prng.fork('real'), shape, 'real') } : {}),
  };
}

function quorumShape(n: number, r: number, w: number, sweepsN: boolean): Shape {
  const swept = { ...(sweepsN ? { n } : {}), r, w };
  const words = Object.entries(swept).map(([name, value]) => `${name}=${value}`);
  return {
    subject: { name: `quorum ${words.join(' ')}`, model: 'quorum', nodes: n, options: { n, r, w }, swept },
    claim: r + w > n ? ['linearizable'] : ['convergence'],
    readPhases: [r],
    writePhases: [r, w],
    ...{ n, r, w },
  };
}

function benchOf(subjects: readonly SubjectResults[], comparisons: readonly Comparison[]): BenchResults {
  const lan = { kind: 'exponential', minMs: 0.25, meanMs: 0.7 } as const;
  return withAnswers({
    version: 1,
    effort: 'long',
    failureProbability: 0.01,
    seed: 1,
    repro: 'npm run bench -- --seed 1',
    network: { name: 'lan', places: ['here'], between: { here: { here: { write: lan, other: lan } } } },
    subjects,
    comparisons,
  });
}

/** Every (r, w) for these cluster sizes. Those of the first size with r = w also have results on real processes. */
export function quorumBench(seed: number, sizes: readonly number[]): BenchResults {
  const prng = createPrng(seed);
  const shapes = sizes.flatMap((n) =>
    Array.from({ length: n * n }, (_, at) =>
      quorumShape(n, 1 + Math.floor(at / n), 1 + (at % n), sizes.length > 1),
    ),
  );
  const isReal = ({ r, w, n }: Shape): boolean => r === w && n === sizes[0];
  const subjects = shapes.map((shape) => resultsOf(prng.fork(shape.subject.name), shape, isReal(shape)));
  const real = subjects.filter((results) => results.real).map(({ subject }) => subject.name);
  const [a = '', b = '', c = ''] = real;
  const pair = { pairs: 8, p: 0.023, isSignificant: true };
  return benchOf(subjects, [
    { a, b, figure: 'p50', differenceMs: 1.9, low: 1.7, high: 2.2, ...pair },
    { a, b, figure: 'p99', differenceMs: 2.4, low: 1.1, high: 4.6, ...pair },
    { a: b, b: c, figure: 'p50', differenceMs: 2.1, low: 1.9, high: 2.5, ...pair },
    {
      a: b,
      b: c,
      figure: 'p99',
      differenceMs: 0.7,
      low: -1.2,
      high: 2.9,
      pairs: 8,
      p: 0.31,
      isSignificant: false,
    },
  ]);
}

/** A sweep without quorum sizes: `raft reads=…`. */
export function raftBench(seed: number): BenchResults {
  const prng = createPrng(seed);
  const reads = { 'read-index': [2], lease: [1], leader: [1], follower: [1] } as const;
  const shapes = Object.entries(reads).map(([name, readPhases]): Shape => {
    const isCurrent = name === 'read-index' || name === 'lease';
    return {
      subject: {
        name: `raft reads=${name}`,
        model: 'raft',
        nodes: 3,
        options: { reads: name },
        swept: { reads: name },
      },
      claim: isCurrent ? ['strict-serializable'] : ['monotonic-reads'],
      readPhases,
      writePhases: [2],
      ...{ n: 3, r: isCurrent ? 2 : 1, w: 2 },
    };
  });
  return benchOf(
    shapes.map((shape) => resultsOf(prng.fork(shape.subject.name), shape, false)),
    [],
  );
}

/** A comparison of models, with no swept options. */
export function modelsBench(seed: number): BenchResults {
  const prng = createPrng(seed);
  const models: readonly (readonly [model: string, claim: Guarantee, r: number, w: number])[] = [
    ['raft', 'linearizable', 2, 2],
    ['leader-follower', 'linearizable', 1, 3],
    ['quorum', 'linearizable', 2, 2],
    ['eventual', 'convergence', 1, 1],
  ];
  const subjects = models.map(([model, claim, r, w]) => {
    const subject = { name: model, model, nodes: 3, options: {}, swept: {} };
    const shape = { subject, claim: [claim], readPhases: [r], writePhases: [w], n: 3, r, w };
    return resultsOf(prng.fork(model), shape, false);
  });
  return benchOf(subjects, []);
}

/** An interrupted benchmark: some subjects have no results, and others have partial ones. */
export function partialBench(seed: number): BenchResults {
  const whole = quorumBench(seed, [3]);
  const subjects = whole.subjects.map((results, at): SubjectResults => {
    const { subject, claim, sim } = results;
    if (at < 4 || !sim) return results;
    if (at > 5) return { subject, claim };
    const verdict = {
      valid: 'unknown',
      linearizable: 'unknown',
      runs: 0,
      why: 'it was interrupted',
    } as const;
    return { subject, claim, sim: { ...sim, capacity: null, staleness: null, failures: [], verdict } };
  });
  return withAnswers({ ...whole, subjects, comparisons: [], isPartial: true });
}
