/**
 * Ends a failed run without waiting for its cluster. After the faults, a run waits up to half a minute for nodes to recover,
 * for missing writes to appear, and for one more write to succeed. None of that can undo a violation.
 */
import { deadlineBudget } from '../checkers/budget.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { RunView } from '../contract/runView.ts';
import type { InvariantCheck } from '../contract/state.ts';
import { judge } from '../results/judge.ts';
import type { Plan } from './plan.ts';

/** A healthy cluster has finished by then, so a pass is seldom checked twice. */
const firstWaitMs = 2000;
/** The check blocks the clients, so it has to end within their timeout. */
const checkBudgetMs = 750;
/** The nodes' record is checked in slices, between which the clients work. */
const sliceMs = 40;
const verdictOnly = { strongest: 'never', measured: 'never', minimisedMax: 0 } as const;

export class EarlyEnd {
  private readonly plan: Plan;
  private readonly recordedSoFar: () => Recorded;
  private readonly ofNodes: Pick<InvariantCheck, 'advance'> | undefined;
  private healedMs: number | undefined;
  private waitMs = firstWaitMs;

  constructor(plan: Plan, recordedSoFar: () => Recorded, ofNodes?: Pick<InvariantCheck, 'advance'>) {
    this.plan = plan;
    this.recordedSoFar = recordedSoFar;
    this.ofNodes = ofNodes;
  }

  /** Why to abandon the run now, if it would still have a violation. Checks the history whenever the wait has doubled. */
  reasonAt({ phase, elapsedMs }: Pick<RunView, 'phase' | 'elapsedMs'>): Phrase | undefined {
    if (phase !== 'recovery' && phase !== 'final-reads') return undefined;
    this.healedMs ??= elapsedMs;
    const waitedMs = elapsedMs - this.healedMs;
    if (waitedMs < firstWaitMs || !mayEndEarly(this.plan)) return undefined;
    const abandoned = message('ended-at-violation');
    if (this.ofNodes?.advance(sliceMs) === true) return abandoned;
    if (waitedMs < this.waitMs) return undefined;
    this.waitMs *= 2;
    const effort = { budget: deadlineBudget(() => performance.now(), checkBudgetMs), depth: verdictOnly };
    const { valid } = judge(this.plan, { ...this.recordedSoFar(), abandoned }, effort);
    return valid === false ? abandoned : undefined;
  }
}

/**
 * Only a built-in model's run may. Users need to know whether their own system lost a write or showed it late, and marks
 * depend on it. The final reads are also the point of a directed test, of a claim to converge, and of two guarantees.
 */
function mayEndEarly({ target, model, config }: Plan): boolean {
  if (config.guarantee === 'no-lost-writes' || config.guarantee === 'convergence') return false;
  const { converges } = model.claim(config.options);
  return target.isSimulatable === true && config.test === undefined && converges === undefined;
}
