/** Says when a campaign has failed often enough to stop, or has met a storm. */
import { message, phraseOf, type Phrase } from '../contract/messages/index.ts';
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

export class FailureLimit {
  private readonly limits: Limits;
  private readonly stopsAtStorm: boolean;
  private storm: { readonly text: string; readonly phrase: Phrase } | undefined;
  private done = 0;
  private plain = 0;
  private failures = 0;
  private suspects = 0;

  constructor(limits = ofSlowPrograms, stopsAtStorm = false) {
    this.limits = limits;
    this.stopsAtStorm = stopsAtStorm;
  }

  isReachedWith(trial: Trial): boolean {
    if (trial.test === undefined) this.done++;
    if (trial.seemsStalled) this.suspects++;
    if (trial.kind !== null) this.failures++;
    if (trial.kind !== null && !isOnlyInState(trial)) this.plain++;
    if (this.plain >= this.limits.plain || this.failures + this.suspects >= this.limits.all) return true;
    if (!this.stopsAtStorm || trial.storm === undefined) return false;
    this.storm = { text: trial.storm, phrase: phraseOf(trial, trial.storm) };
    return true;
  }

  /** The few seeds before a storm earn no pass, and the storm is the reason. */
  judged(summary: Summary): Summary {
    const { storm } = this;
    if (storm === undefined || summary.valid === false) return summary;
    const gaps = summary.firstUnknown?.reason === storm.text ? [] : stoppedGaps(storm.phrase);
    const caveats = summary.caveats.filter((text) => text !== storm.text);
    return { ...summary, valid: 'unknown', gaps, caveats };
  }

  /** Why not all `seeds` have run. Without a number, they were to go on until a budget was used up. */
  note(seeds: number | undefined): Phrase {
    const { done, failures, suspects } = this;
    if (this.storm !== undefined) return message('stopped-at-storm');
    if (seeds === undefined) return message('stopped-within-budget', { count: failures + suspects });
    if (this.limits === firstFailure) return message('stopped-at-failure', { done, seeds });
    return suspects === 0
      ? message('enough-failures', { failures, seeds })
      : message('enough-suspects', { count: failures + suspects, seeds });
  }
}
