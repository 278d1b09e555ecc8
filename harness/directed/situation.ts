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

export class Situation {
  /** Node 1 when the first fault started, and whether it was known to lead. */
  aimed: { readonly node: NodeId; readonly isKnown: boolean } | null = null;
  private readonly run: DirectedRun;
  private readonly mayRetry: boolean;
  private early: AttemptEnd | null = null;
  /** When node 1 was first cut off, paused or killed, and the number of elections until then. */
  private removed: { readonly atNs: number; readonly elections: number } | null = null;
  private hasFailedOver = false;
  private wasUninterrupted = false;
  private wasRead = false;

  /** `mayRetry`: if node 1 refuses, another attempt will follow. */
  constructor(run: DirectedRun, mayRetry: boolean) {
    this.run = run;
    this.mayRetry = mayRetry;
  }

  get end(): AttemptEnd {
    const isMissed =
      this.wasUninterrupted && this.removed?.elections === this.run.faults.leaderWatch.elections;
    return this.early ?? (isMissed ? { kind: 'missed', isRead: this.wasRead } : { kind: 'played' });
  }

  /** Call it before the fault starts. */
  onFault({ nodes }: Start, nodeOne: NodeId): void {
    const { leader, elections } = this.run.faults.leaderWatch;
    this.aimed ??= { node: nodeOne, isKnown: leader === nodeOne };
    if (Array.isArray(nodes) && nodes.includes(1)) this.removed ??= { atNs: this.run.port.nowNs, elections };
  }

  onSuccess({ step, isWrite, isFirstAttempt }: RetryingOperation): void {
    const { removed, run } = this;
    if (step.at !== 'others' || removed === null || this.hasFailedOver) return;
    this.hasFailedOver = true;
    this.wasRead = !isWrite;
    // A follower may serve reads by itself, which is too little to doubt a known leader.
    const isTelling = isWrite || this.aimed?.isKnown === false;
    this.wasUninterrupted =
      isTelling && isFirstAttempt && run.port.nowNs - removed.atNs < failoverMinMs * 1e6;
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
    this.early ??= { kind: 'stalled', isFailover: at === 'others' && !this.hasFailedOver };
  }
}
