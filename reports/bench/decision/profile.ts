/** What a decision needs to know about a subject. It is plain data, because the page carries it for its controls. */
import type { LoadResults, Measured, SubjectResults, Tolerance } from '../../../harness/contract/bench.ts';
import { toleratedFailures } from '../availability.ts';
import { claims, isFresh, isLinearizable, keeps } from '../choice.ts';
import { failuresSurvived, interruptionMs, stoppedBy, worstNodeDown } from '../findings.ts';
import { stalenesses, type Staleness } from './staleness.ts';
import { guarantees, type Guarantee } from '../../../harness/contract/guarantee.ts';
import { percentageOf } from '../../data/availability.ts';
import { describeDeployment } from '../deploymentText.ts';

export interface Profile {
  readonly name: string;
  readonly nodes: number;
  /** Mean latencies. */
  readonly readMs: number;
  readonly writeMs: number;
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
  /** How long one failure interrupts it, at worst. */
  readonly interruptionMs: number;
  /** How many nodes can be down while reads and writes succeed. */
  readonly failures: number;
  /** Null if the protocol is not known. */
  readonly tolerance: Tolerance | null;
}

/** Null if no operation succeeded. */
export function profileOf(name: string, results: SubjectResults, measured: Measured): Profile | null {
  const [load] = measured.loads;
  const meanMs = load?.all.response.meanMs ?? null;
  if (load === undefined || meanMs === null) return null;
  const down = worstNodeDown(measured);
  const estimate = measured === results.sim ? results.estimate : undefined;
  return {
    name,
    nodes: results.subject.nodes,
    readMs: estimate?.readMs ?? load.read.response.meanMs ?? meanMs,
    writeMs: estimate?.writeMs ?? load.write.response.meanMs ?? meanMs,
    isComputed: estimate !== undefined,
    geography: describeDeployment(results),
    guarantees: guarantees.filter((level) => keeps(results, level) === true),
    staleness: stalenesses.find((level) => meetsLevel(results, level)) ?? 'any',
    staleBecause: claims(results, 'regular') ? null : results.claim.because,
    interruptionMs: down ? interruptionMs(down) : 0,
    ...failuresOf(results, measured),
  };
}

/** The intended share, because the share that a run happened to have would add noise. A user's test has none. */
export function readPercentOf({ isCustom, readShare, read, all }: LoadResults): number {
  return isCustom ? Math.round((100 * read.count) / Math.max(1, all.count)) : percentageOf(readShare);
}

function meetsLevel(results: SubjectResults, level: Staleness): boolean {
  if (level === 'any') return true;
  return (level === 'linearizable' ? isLinearizable(results) : isFresh(results, level)) === true;
}

/** A measured outage overrules what the protocol should tolerate. */
function failuresOf(
  { subject, tolerance }: SubjectResults,
  measured: Measured,
): Pick<Profile, 'failures' | 'tolerance'> {
  if (tolerance === undefined)
    return { failures: failuresSurvived(measured, subject.nodes), tolerance: null };
  const failures = toleratedFailures(tolerance);
  const down = worstNodeDown(measured);
  const isRefuted = failures > 0 && down !== undefined && stoppedBy(down).length > 0;
  return isRefuted ? { failures: 0, tolerance: null } : { failures, tolerance };
}
