/** Says when a campaign has failed often enough to stop, or has met storms. */
import { inEnglish, message, phraseOf, type Phrase } from '../contract/messages/index.ts';
import { stoppedGaps } from '../results/evidence/campaign.ts';
import { isOnlyInState } from './kinds.ts';
import type { Summary } from './trials/tally.ts';
import type { Trial } from './trials/trial.ts';

interface Limits {
  /** Failures that are more than a broken invariant of a program's state. */
  readonly plain: number;
  /** All failures, and the seeds that seemed to stall. */
  readonly all: number;
}

/** As many as the summary shows. One shallow bug may show in every seed, so those that do no harm get most of a rotation. */
export const ofSlowPrograms: Limits = { plain: 5, all: 20 };
export const firstFailure: Limits = { plain: 1, all: 1 };
export const anyFailures: Limits = { plain: Infinity, all: Infinity };

/** One may need the rare faults of its seed, and the other seeds may still find a violation. */
const stormsMax = 2;

export class FailureLimit {
  private readonly limits: Limits;
  private calmStorm: Phrase | undefined;
  private storms = 0;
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
    if (this.plain >= this.limits.plain || this.failures + this.suspects >= this.limits.all) return true;
    // A pass rests on the seeds, so a directed test without a verdict ends nothing.
    if (trial.test !== undefined) return false;
    if (trial.isStormy) this.storms++;
    if (trial.calmStorm !== undefined) this.calmStorm = phraseOf(trial, trial.calmStorm);
    return this.isAtStorm;
  }

  private get isAtStorm(): boolean {
    return this.calmStorm !== undefined || this.storms >= stormsMax;
  }

  /** For a campaign that this has stopped. After a storm without faults, its one seed may have passed, which is too little. */
  judged(summary: Summary): Summary {
    const { calmStorm } = this;
    if (calmStorm === undefined || summary.valid === false) return summary;
    const caveats = summary.caveats.filter((text) => text !== inEnglish(calmStorm));
    return { ...summary, valid: 'unknown', gaps: stoppedGaps(calmStorm), caveats };
  }

  /** Why not all `seeds` have run. Without a number, they were to go on until a budget was used up. */
  note(seeds: number | undefined): Phrase {
    const { done, failures, suspects } = this;
    if (this.isAtStorm) return message('stopped-at-storm');
    if (seeds === undefined) return message('stopped-within-budget', { count: failures + suspects });
    if (this.limits === firstFailure) return message('stopped-at-failure', { done, seeds });
    return suspects === 0
      ? message('enough-failures', { failures, seeds })
      : message('enough-suspects', { count: failures + suspects, seeds });
  }
}
