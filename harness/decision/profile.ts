/** What a decision needs to know about a subject. It is plain data, because the page carries it for its controls. */
import type { BenchSubject, LostWrites, Measured, SubjectResults, Tolerance } from '../contract/bench.ts';
import { toleratedFailures } from './availability.ts';
import { claims, isFresh, isLinearizable, keeps } from './choice.ts';
import { failuresSurvived, measuredMeanMs, mostLostWrites, worstNodeDown } from './findings.ts';
import { stalenesses, type Staleness } from './staleness.ts';
import { guarantees, type Guarantee } from '../contract/guarantee.ts';

export interface Profile {
  readonly name: string;
  readonly nodes: number;
  /** Mean latencies. Null for a kind of operation that the load does not have, and that was not measured. */
  readonly readMs: number | null;
  readonly writeMs: number | null;
  /** They come from the formula, so they do not vary with the seed. */
  readonly isComputed?: boolean;
  /** Sentences on where its nodes are, and on its latency without each region. */
  readonly geography?: readonly string[];
  /** All levels that its claim implies. */
  readonly guarantees?: readonly Guarantee[];
  /** The strictest level that it is known to meet. */
  readonly staleness: Staleness;
  /** Why it may return stale reads although they were fresh in the benchmark; null if it guarantees fresh reads. */
  readonly staleBecause: string | null;
  /** It orders writes by the nodes' clocks. */
  readonly hasWallClocks?: boolean;
  /** The share of reads that saw a write at once, without faults. */
  readonly freshAtOnce?: number | undefined;
  /** How long one failure interrupts it, at worst. */
  readonly interruptionMs: number;
  /** Absent if they cannot be counted. */
  readonly lostWrites?: LostWrites | undefined;
  /** The names of the subjects whose latency a test could not tell from its own. */
  readonly indistinguishable?: readonly string[];
  /** How many nodes can be down while reads and writes succeed. */
  readonly failures: number;
  /** `failures` is 0 only because it could be neither computed nor measured. */
  readonly isUntested?: boolean;
  /** Null if the protocol is not known. `failures` is then as measured. */
  readonly tolerance: Tolerance | null;
}

export type Latencies = Pick<Profile, 'readMs' | 'writeMs' | 'isComputed'>;

/** The latencies that are ranked; null if one that the load needs has too few samples. */
export function latenciesOf(results: SubjectResults, measured: Measured): Latencies | null {
  const [load] = measured.loads;
  if (load === undefined || load.all.response.meanMs === null) return null;
  // The formula ranks only simulated results. Real processes are ranked by what was measured.
  const estimate = measured === results.sim ? results.estimate : undefined;
  if (estimate) return { readMs: estimate.readMs, writeMs: estimate.writeMs, isComputed: true };
  const [readMs, writeMs] = [measuredMeanMs('read', measured), measuredMeanMs('write', measured)];
  const readShare = load.isCustom ? load.read.count / load.all.count : load.readShare;
  if ((readMs === null && readShare > 0) || (writeMs === null && readShare < 1)) return null;
  return { readMs, writeMs, isComputed: false };
}

/** Null without latencies. */
export function profileOf(name: string, results: SubjectResults, measured: Measured): Profile | null {
  const latencies = latenciesOf(results, measured);
  if (latencies === null) return null;
  const down = worstNodeDown(measured);
  return {
    name,
    nodes: results.subject.nodes,
    ...latencies,
    guarantees: guarantees.filter((level) => keeps(results, level) === true),
    staleness: stalenesses.find((level) => meetsLevel(results, level)) ?? 'any',
    staleBecause: claims(results, 'regular') ? null : results.claim.because,
    hasWallClocks: results.subject.options['timestamps'] === 'wall',
    freshAtOnce: measured.staleness?.fresh.find(({ afterMs }) => afterMs === 0)?.fresh,
    interruptionMs: down ? down.steady.afterMs : 0,
    lostWrites: mostLostWrites(results),
    ...survivalOf(results, measured),
  };
}

/** How many nodes store each key. */
export function copiesOf({ options, nodes }: Pick<BenchSubject, 'options' | 'nodes'>): number {
  return Number(options['n']) || nodes;
}

function meetsLevel(results: SubjectResults, level: Staleness): boolean {
  if (level === 'any') return true;
  return (level === 'linearizable' ? isLinearizable(results) : isFresh(results, level)) === true;
}

export type Survival = Pick<Profile, 'failures' | 'tolerance' | 'isUntested'>;

/** The only source of what a subject survives. It is computed where that is possible, and a measurement can only lower it. */
export function survivalOf({ subject, tolerance }: SubjectResults, measured: Measured): Survival {
  const down = worstNodeDown(measured);
  if (tolerance === undefined)
    return { failures: failuresSurvived(measured, subject.nodes), tolerance: null, isUntested: !down };
  const failures = toleratedFailures(tolerance);
  const isRefuted = failures > 0 && down !== undefined && down.steady.stopped.length > 0;
  return isRefuted ? { failures: 0, tolerance: null } : { failures, tolerance };
}

/** The kinds of operation that the failure of one node stops, for at least some keys. */
export function stoppedByOneNode(
  { tolerance }: SubjectResults,
  measured: Measured,
): readonly ('reads' | 'writes')[] {
  const down = worstNodeDown(measured);
  const stopped = new Set(down ? down.steady.stopped : []);
  if (tolerance?.read.failures === 0) stopped.add('reads');
  if (tolerance?.write.failures === 0) stopped.add('writes');
  return [...stopped].sort();
}
