/** Builders for benchmark results, with defaults for everything that a test does not set. */
import { steadyStateInTotals } from '../../../../harness/bench/upgrade.ts';
import type {
  BenchResults,
  FailureResults,
  LoadResults,
  Measured,
  Percentiles,
  SubjectResults,
  Times,
} from '../../../../harness/contract/bench.ts';

export function percentiles(at: Partial<Percentiles['at']>): Percentiles {
  const all = { p50: null, p90: null, p95: null, p99: null, 'p99.9': null, ...at };
  return { meanMs: all.p50, at: all, curve: [], histogram: '' };
}

export function times(at: Partial<Percentiles['at']>, counts: Partial<Times> = {}): Times {
  return {
    count: 1000,
    errors: 0,
    dropped: 0,
    response: percentiles(at),
    service: percentiles(at),
    ...counts,
  };
}

export function load(changes: Partial<LoadResults> = {}): LoadResults {
  const defaultTimes = times({ p50: 5, p90: 8, p99: 20 });
  return {
    readShare: 0.5,
    keys: 'uniform',
    perSecond: 100,
    ofCapacity: null,
    read: defaultTimes,
    write: defaultTimes,
    all: defaultTimes,
    runs: [],
    ...changes,
  };
}

export function measured(changes: Partial<Measured> = {}): Measured {
  return {
    loads: [load()],
    capacity: null,
    staleness: null,
    failures: [],
    verdict: { valid: true, linearizable: true, runs: 1 },
    ...changes,
  };
}

/** A failure of which a test states only the totals. */
export function withTotals(failure: Omit<FailureResults, 'steady'>): FailureResults {
  return { ...failure, steady: steadyStateInTotals(failure) };
}

export function subject(name: string, modes: Pick<SubjectResults, 'sim' | 'real'>): SubjectResults {
  return {
    subject: { name, model: name.split(' ', 1)[0] ?? name, nodes: 3, options: {}, swept: {} },
    claim: { guarantees: ['linearizable'], because: 'it is a test' },
    ...modes,
  };
}

export function results(...subjects: readonly SubjectResults[]): BenchResults {
  return {
    version: 1,
    seed: 1,
    repro: 'npm run bench -- --seed 1',
    effort: 'long',
    failureProbability: 0.01,
    network: { name: 'lan', places: ['here'], between: {} },
    subjects,
    comparisons: [],
    answers: [],
  };
}
