/**
 * What the marker (mark.ts) is given, and what it answers. A rubric has items, and an item has trials: directed tests, random runs
 * and searches. A program's pace, which is how long it takes to recover from a fault, is measured in a trial of its own.
 */
import type { GradedTrial, ItemGrade, Rubric, RubricItem } from '../../contract/grading.ts';
import type { ItemPromise } from '../../contract/statement.ts';

/** A rubric as it applies to one submission. */
export interface Paper {
  readonly rubric: Rubric;
  /** By item: the names of its trials, or its grade if that is certain without any. */
  readonly plans: ReadonlyMap<string, { readonly names: readonly string[] } | ItemGrade>;
  /** By item: the directed test that measures its program's pace, under its settings. At most one for each program. */
  readonly paceTests: ReadonlyMap<string, string>;
  /** The programs whose promises can be searched. A reference model has no statement. */
  readonly searchable?: readonly (string | undefined)[];
}

/** Stands for all that one item promises under one rule. */
export type PromiseId = Pick<ItemPromise, 'item' | 'rule'>;

/** One pass over a program's generated runs. It ends at the first promise that breaks. */
export interface Search {
  /** The items from whose conditions and deadlines the runs are generated. */
  readonly items: readonly RubricItem[];
  /** Those of their promises that are checked. */
  readonly promises: readonly PromiseId[];
  /** The seed of a run that has broken them. If present, only that run is made, and it is shrunk. */
  readonly seedToShrink?: number;
}

/** Tells one trial of a submission from the others. */
export interface TrialId {
  /** The item under whose settings it runs. */
  readonly item: string;
  /** The name of a test, such as `stale-read` or `search`, or of a random run, such as `seed 7`. */
  readonly name: string;
  /** It measures the program's pace, and is none of the item's own trials. */
  readonly isMeasurement: boolean;
  /** Whether the item's random runs may crash nodes. */
  readonly crashes: boolean;
  /** Present if the trial is a search. */
  readonly search?: Search;
}

/** A trial that has ended. Nothing changes it, and it holds all that marking needs to know about it. */
export interface TrialRecord extends TrialId {
  /** One for each runtime that was tried. The last decides, and the others have held. */
  readonly runs: readonly GradedTrial[];
}

export interface NeededTrial extends TrialId {
  /** All that its item requires has passed. */
  readonly isUnlocked: boolean;
  /** An earlier item has proven that the program does not serve requests when it must. */
  readonly isUnavailable: boolean;
  /** It runs only because a violation in it could cost another item. */
  readonly isItemLost?: true;
}

/** The grades are in the rubric's order. The first needed trial has to run, and its result may spare any of the others. */
export type Marking = { readonly grades: readonly ItemGrade[] } | { readonly needed: readonly NeededTrial[] };

/** The trials that the paper plans for an item. Empty if its grade is certain without any. */
export function trialNamesOf({ plans }: Paper, item: string): readonly string[] {
  const plan = plans.get(item)!;
  return 'names' in plan ? plan.names : [];
}
