/**
 * Ends a failed run without waiting for its cluster. After the faults, a run waits up to half a minute for nodes to recover,
 * for missing writes to appear, and for one more write to succeed. None of that can undo a violation.
 */
import { deadlineBudget } from '../checkers/budget.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { RunView } from '../contract/runView.ts';
import { judge } from '../results/judge.ts';
import type { Plan } from './plan.ts';

/** A healthy cluster has finished by then, so a pass is seldom checked twice. */
const firstWaitMs = 2000;
/** The check blocks the clients, so it has to end within their timeout. */
const checkBudgetMs = 750;
const verdictOnly = { strongest: 'never', measured: 'never', minimisedMax: 0 } as const;

export class EarlyEnd {
  private readonly plan: Plan;
  private readonly recordedSoFar: () => Recorded;
  private healedMs: number | undefined;
  private waitMs = firstWaitMs;

  constructor(plan: Plan, recordedSoFar: () => Recorded) {
    this.plan = plan;
    this.recordedSoFar = recordedSoFar;
  }

  /** Why to abandon the run now, if it would still have a violation. Checks whenever the wait has doubled. */
  reasonAt({ phase, elapsedMs }: Pick<RunView, 'phase' | 'elapsedMs'>): Phrase | undefined {
    if (phase !== 'recovery' && phase !== 'final-reads') return undefined;
    this.healedMs ??= elapsedMs;
    if (elapsedMs - this.healedMs < this.waitMs || !mayEndEarly(this.plan)) return undefined;
    this.waitMs *= 2;
    const abandoned = message('ended-at-violation');
    const effort = { budget: deadlineBudget(() => performance.now(), checkBudgetMs), depth: verdictOnly };
    const { valid } = judge(this.plan, { ...this.recordedSoFar(), abandoned }, effort);
    return valid === false ? abandoned : undefined;
  }
}

/**
 * Only a built-in model's run may. Users need to know whether their own system lost a write or showed it late, and marks
 * depend on it. The final reads are also the point of a directed test, and of a claim to converge.
 */
function mayEndEarly({ target, model, config }: Plan): boolean {
  const { converges } = model.claim(config.options);
  return target.isSimulatable === true && config.test === undefined && converges === undefined;
}
