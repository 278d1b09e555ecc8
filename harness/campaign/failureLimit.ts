/** Says when a campaign has failed often enough to stop. */
import { message, type Phrase } from '../contract/messages/index.ts';
import { isOnlyInState } from './kinds.ts';
import type { Trial } from './trials/trial.ts';

interface Limits {
  /** Failures that are more than a broken invariant of a program's state. */
  readonly plain: number;
  /** All failures, and the seeds that seemed to stall. */
  readonly all: number;
}

/** As many as the summary shows. One shallow bug may show in every seed, so those that do no harm get most of a rotation. */
const ofSlowPrograms: Limits = { plain: 5, all: 20 };
export const firstFailure: Limits = { plain: 1, all: 1 };

export class FailureLimit {
  private readonly limits: Limits;
  private done = 0;
  private plain = 0;
  private failures = 0;
  private suspects = 0;

  constructor(limits = ofSlowPrograms) {
    this.limits = limits;
  }

  isReachedWith(trial: Trial): boolean {
    if (trial.test === undefined) this.done++;
    if (trial.seemsStalled) this.suspects++;
    if (trial.kind !== null) this.failures++;
    if (trial.kind !== null && !isOnlyInState(trial)) this.plain++;
    return this.plain >= this.limits.plain || this.failures + this.suspects >= this.limits.all;
  }

  /** Why not all `seeds` have run. Without a number, they were to go on until a budget was used up. */
  note(seeds: number | undefined): Phrase {
    const { done, failures, suspects } = this;
    if (seeds === undefined) return message('stopped-within-budget', { count: failures + suspects });
    if (this.limits === firstFailure) return message('stopped-at-failure', { done, seeds });
    return suspects === 0
      ? message('enough-failures', { failures, seeds })
      : message('enough-suspects', { count: failures + suspects, seeds });
  }
}
