/** What the marker (mark.ts) is given, and what it answers. */
import type { GradedTrial, ItemGrade, Rubric, RubricItem } from '../../contract/grading.ts';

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

export interface TrialId {
  /** The item under whose settings it runs. */
  readonly item: string;
  /** As in the paper. */
  readonly name: string;
  /** It measures the program's pace, and is none of the item's own trials. */
  readonly isMeasurement: boolean;
  /** Whether the item's random runs may crash nodes. */
  readonly crashes: boolean;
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
  /** For a search: the items whose promises it checks. */
  readonly searched?: readonly RubricItem[];
}

/** The grades are in the rubric's order. The first needed trial has to run, and its result may spare any of the others. */
export type Marking = { readonly grades: readonly ItemGrade[] } | { readonly needed: readonly NeededTrial[] };

/** Empty for an item whose grade is certain. */
export function trialNamesOf({ plans }: Paper, item: string): readonly string[] {
  const plan = plans.get(item)!;
  return 'names' in plan ? plan.names : [];
}
