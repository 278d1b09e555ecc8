/** Follows one attempt at a directed test, to tell whether the situation that the test is about arose. */
import type { NodeId } from '../base/ids.ts';
import type { Expected } from '../checkers/expectations.ts';
import type { DirectedRun } from '../run/director.ts';
import { stepsIn, type DirectedTest, type OperationStep, type Start } from './directedTest.ts';
import type { RetryingOperation } from './retryingOperation.ts';

/** Whom a test's faults single out: node 1 as the `leader`, only a `follower`, or `nobody`. */
export type Aim = 'leader' | 'follower' | 'nobody';

export function aimOf(test: Pick<DirectedTest, 'steps'>, hasFixedLeader: boolean): Aim {
  const turns = test.steps.find((step) => 'withoutEachNode' in step);
  if (turns !== undefined) return hasFixedLeader || turns.sparesLeader === true ? 'follower' : 'nobody';
  const steps = stepsIn(test);
  const groups = steps.flatMap((step) => ('start' in step ? [step.nodes, step.from, step.to] : []));
  if (groups.some((group) => group === 'others' || (Array.isArray(group) && group.includes(1))))
    return 'leader';
  if (steps.some((step) => 'ask' in step && step.interrupt?.after === 'each')) return 'leader';
  return groups.some((group) => Array.isArray(group)) ? 'follower' : 'nobody';
}

export type AttemptEnd =
  /** The steps ran to their end, and nothing shows that they missed their aim. */
  | { readonly kind: 'played' }
  /** An operation did not end as expected. The history says so. */
  | { readonly kind: 'unmet' }
  /** The others went on without node 1, and without an election. So it seems not to have led. `isRead`: they only read. */
  | { readonly kind: 'missed'; readonly isRead: boolean }
  /** Node 1 did not serve an operation, perhaps because another node led. The history does not say so yet. */
  | { readonly kind: 'refused'; readonly expected: Expected }
  /** An operation that the remaining steps need did not succeed. `isFailover`: the very first leader was never replaced. */
  | { readonly kind: 'stalled'; readonly isFailover: boolean };

/** No cluster that waits for a timeout replaces its leader in less. */
const failoverMinMs = 100;

/**
 * Each of `aimed`, `removed` and `failover` is set at most once, and only if the one before it is set. `early` never goes back to
 * null, and then decides the attempt's end. Only the first unmet expectation can make it `refused`.
 */
export class AttemptWatch {
  /** Node 1 when the first fault started, and whether it was known to lead. */
  aimed: { readonly node: NodeId; readonly isKnown: boolean } | null = null;
  private readonly run: DirectedRun;
  private readonly mayRetry: boolean;
  /** Set once a step has ended the attempt before its time. */
  private early: AttemptEnd | null = null;
  /** When node 1 was first cut off, paused or killed, and the number of elections until then. */
  private removed: { readonly atNs: number; readonly elections: number } | null = null;
  /** The first operation that the others served after that. `isPrompt`: too soon for an election to have preceded it. */
  private failover: { readonly isRead: boolean; readonly isPrompt: boolean } | null = null;

  /** `mayRetry`: if node 1 refuses, another attempt will follow. */
  constructor(run: DirectedRun, mayRetry: boolean) {
    this.run = run;
    this.mayRetry = mayRetry;
  }

  get end(): AttemptEnd {
    const { early, failover, removed, run } = this;
    const isMissed = failover?.isPrompt === true && removed?.elections === run.faults.leaderWatch.elections;
    return early ?? (isMissed ? { kind: 'missed', isRead: failover.isRead } : { kind: 'played' });
  }

  /** Call it before the fault starts. */
  onFault({ nodes }: Start, nodeOne: NodeId): void {
    const { leader, elections } = this.run.faults.leaderWatch;
    this.aimed ??= { node: nodeOne, isKnown: leader === nodeOne };
    if (Array.isArray(nodes) && nodes.includes(1)) this.removed ??= { atNs: this.run.port.nowNs, elections };
  }

  onSuccess({ step, isWrite, isFirstAttempt }: RetryingOperation): void {
    const { removed, run } = this;
    if (step.at !== 'others' || removed === null) return;
    // A follower may serve reads by itself, which is too little to doubt a known leader.
    const isTelling = isWrite || this.aimed?.isKnown === false;
    const isPrompt = isTelling && isFirstAttempt && run.port.nowNs - removed.atNs < failoverMinMs * 1e6;
    this.failover ??= { isRead: !isWrite, isPrompt };
  }

  /** Returns whether the attempt is void, so that the expectation must not be recorded. */
  onUnmet(expected: Expected, { step, wasRejected }: RetryingOperation): boolean {
    const mayBeFollower = this.aimed !== null && (wasRejected || !this.aimed.isKnown);
    const isVoid =
      this.mayRetry &&
      this.early === null &&
      step.at === 1 &&
      expected.outcome !== 'refusal' &&
      mayBeFollower;
    this.early = isVoid ? { kind: 'refused', expected } : { kind: 'unmet' };
    return isVoid;
  }

  onStall({ at }: OperationStep): void {
    this.early ??= { kind: 'stalled', isFailover: at === 'others' && this.failover === null };
  }
}
