/**
 * Ends a failed run without waiting for its cluster. After the faults, a run waits up to a minute for nodes to recover,
 * for missing writes to appear, and for one more write to succeed. None of that can undo a violation.
 */
import { deadlineBudget } from '../checkers/budget.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { Phase, RunView } from '../contract/runView.ts';
import type { InvariantCheck } from '../contract/state.ts';
import { judge, type JudgedPlan } from '../results/judge.ts';
import type { Plan } from './plan.ts';

/** From which phases a run may end, and how long after it has reached them. */
interface Patience {
  readonly phases: readonly Phase[];
  readonly firstWaitMs: number;
}

/** A healthy cluster has finished by then, so a pass is seldom checked twice. */
const forModels: Patience = { phases: ['recovery', 'final-reads'], firstWaitMs: 2000 };
/** Users need to know whether their own system lost a write or showed it late, and a missing write is read again for 8 s. */
const forOtherSystems: Patience = { phases: ['final-reads'], firstWaitMs: 12_000 };
/** The check blocks the clients, so it has to end within their timeout. */
const checkBudgetMs = 750;
/** The nodes' record is checked in slices, between which the clients work. */
const sliceMs = 40;
const verdictOnly = { strongest: 'never', measured: 'never', minimisedMax: 0 } as const;

export class EarlyEnd {
  private readonly plan: Plan;
  private readonly recordedSoFar: () => Recorded;
  private readonly ofNodes: Pick<InvariantCheck, 'advance'> | undefined;
  private readonly patience: Patience;
  private waitingSinceMs: number | undefined;
  private waitMs: number;

  constructor(plan: Plan, recordedSoFar: () => Recorded, ofNodes?: Pick<InvariantCheck, 'advance'>) {
    this.plan = plan;
    this.recordedSoFar = recordedSoFar;
    this.ofNodes = ofNodes;
    this.patience = plan.target.isSimulatable === true ? forModels : forOtherSystems;
    this.waitMs = this.patience.firstWaitMs;
  }

  /** Why to abandon the run now, if it would still have a violation. Checks the history whenever the wait has doubled. */
  reasonAt({ phase, elapsedMs }: Pick<RunView, 'phase' | 'elapsedMs'>): Phrase | undefined {
    const { phases, firstWaitMs } = this.patience;
    if (!phases.includes(phase)) return undefined;
    this.waitingSinceMs ??= elapsedMs;
    const waitedMs = elapsedMs - this.waitingSinceMs;
    if (waitedMs < firstWaitMs || !mayEndEarly(this.plan)) return undefined;
    const abandoned = message('ended-at-violation');
    if (this.ofNodes?.advance(sliceMs) === true) return abandoned;
    if (waitedMs < this.waitMs) return undefined;
    this.waitMs *= 2;
    return isViolatedSoFar(this.plan, this.recordedSoFar()) ? abandoned : undefined;
  }
}

/** Whether a run would have a violation if it ended now. False if a quick check cannot tell. */
export function isViolatedSoFar(plan: JudgedPlan, recorded: Recorded): boolean {
  const effort = { budget: deadlineBudget(() => performance.now(), checkBudgetMs), depth: verdictOnly };
  return judge(plan, { ...recorded, abandoned: message('ended-at-violation') }, effort).valid === false;
}

/**
 * The final reads are the point of a directed test, of a claim to converge, and of two guarantees. A user's own checker may
 * rely on them, and take their absence for a violation.
 */
function mayEndEarly({ description, workload, config }: Plan): boolean {
  const { converges, guarantees, isStated } = description.claim;
  const requested = config.guarantee ?? (isStated ? guarantees[0] : undefined);
  if (requested === 'no-lost-writes' || requested === 'convergence') return false;
  return config.test === undefined && converges === undefined && workload.hasUserCheckers !== true;
}
