/** Planted bugs for `--bug NAME`. Each overrides some of a model's protocol rules. */
import type { BugSpec } from '../../harness/contract/system.ts';

export interface Bug<Rules> extends BugSpec {
  readonly rules: Partial<Rules>;
}

/** The planted bugs of a model. */
export interface Bugs<Rules> {
  /** The bugs that `list` shows and `--bug` accepts. */
  readonly bugSpecs: readonly BugSpec[];
  /** Returns the rules with the named bug applied, or the correct rules for null. */
  readonly rulesOf: (bug: string | null) => Rules;
}

export function bugsOf<Rules extends object>(
  model: string,
  correct: Rules,
  bugs: readonly Bug<Rules>[],
): Bugs<Rules> {
  return {
    bugSpecs: bugs.map(({ rules: _, ...spec }) => spec),
    rulesOf: (bug) => {
      if (bug === null) return correct;
      const planted = bugs.find(({ name }) => name === bug);
      if (planted === undefined) throw new RangeError(`${model} has no bug named ${bug}`);
      return { ...correct, ...planted.rules };
    },
  };
}

/** Mistakes in the handling of a journal. They override no rule, since the hosts make them. */
export const journalBugs = {
  ignoresFailedSync: 'failed-sync-ignored',
  endsAtDamage: 'corrupt-entry-ends-log',
} as const;
