/** Runs the trials of one item. Skips trials that are in the journal or can no longer change the score. */
import { release } from '../../build/release.ts';
import type { ItemGrade, RubricItem, GradedTrial, TrialOutcome } from '../../contract/grading.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { gradeOfItem, isDecided } from '../scoring/itemGrade.ts';
import { trialKey, type Journal } from './journal.ts';
import type { PlannedTrial } from './plan.ts';
import { runTrial, type TrialContext } from './runTrial.ts';
import { flagsOf } from './trialOptions.ts';

export interface ItemContext extends TrialContext {
  /** The submission's name, recorded in the journal. */
  readonly name: string;
  /** Uniquely identifies the program in the journal. */
  readonly identity: readonly string[];
  readonly journal: Journal;
  readonly onTrial?: (trial: PlannedTrial) => void;
  /** Tries to decide a trial without starting real processes. Returns undefined if they are needed. */
  readonly shortcut?: (trial: PlannedTrial) => Promise<GradedTrial | undefined>;
}

/** These outcomes may be bad luck, so the trial gets one immediate retry. */
const inconclusive: readonly (TrialOutcome | undefined)[] = ['disturbed', 'undecided', 'vacuous'];

/** Returns undefined if interrupted; the finished trials are in the journal. */
export async function runItem(
  item: RubricItem,
  planned: readonly PlannedTrial[],
  context: ItemContext,
): Promise<ItemGrade | undefined> {
  const { name, identity, journal, shortcut, onTrial } = context;
  const trials: GradedTrial[] = [];
  for (const next of planned) {
    if (isDecided(item, trials, planned.length)) break;
    const steps = JSON.stringify(directedTestNamed(next.options.test ?? '') ?? null);
    const key = trialKey(release(), [...identity, ...flagsOf(next.options), steps]);
    const stored = journal.lookup(key);
    const trial = stored ?? (await shortcut?.(next)) ?? (await runWithRetry(next, context));
    if (trial === undefined) return undefined;
    if (stored === undefined) journal.append({ key, submission: name, item: item.id, trial });
    onTrial?.(next);
    trials.push(trial);
  }
  return gradeOfItem(item, trials, planned.length);
}

async function runWithRetry(trial: PlannedTrial, context: TrialContext): Promise<GradedTrial | undefined> {
  const first = await runTrial(trial, context);
  return inconclusive.includes(first?.outcome) ? runTrial(trial, context) : first;
}
