/**
 * What the search of a program's promises adds to the grades of its other trials. One mistake breaks many promises, and has to
 * cost only its own item. So the search ends at the first broken promise, and skips those that a lost item could break.
 */
import type { GradedTrial, ItemGrade, Rubric, RubricItem } from '../../contract/grading.ts';
import { searchName, type RuleName } from '../../contract/statement.ts';
import { promisingItems } from '../trials/searchTrial.ts';
import { gradeOfItem, isDismissed, withheldItem } from './itemGrade.ts';
import type { Marking, NeededTrial, Paper, TrialRecord } from './paper.ts';

/** `grades` are in the rubric's order. */
export function withSearches(
  paper: Paper,
  records: readonly TrialRecord[],
  grades: readonly ItemGrade[],
): Marking {
  const { rubric, searchable = [] } = paper;
  const byItem = new Map(rubric.items.map((item, at) => [item, grades[at]!]));
  const hasPassed = (item: RubricItem): boolean => byItem.get(item)!.status === 'passed';
  const needed: NeededTrial[] = [];
  for (const program of searchable) {
    const lost = rubric.items.filter((item) => item.program === program && !hasPassed(item));
    const items = promisingItems(rubric, program).filter(hasPassed);
    const searched = items.map((item) => withoutExcused(item, lost));
    if (searched.every(({ promises = [] }) => promises.length === 0)) continue;
    const id = { item: items[0]!.id, name: searchName, isMeasurement: false, crashes: true };
    const trial = records.find(({ item, name }) => item === id.item && name === id.name)?.runs.at(-1);
    if (trial === undefined) needed.push({ ...id, isUnlocked: true, isUnavailable: false, searched });
    else for (const item of items) byItem.set(item, afterSearch(item, byItem.get(item)!, trial, rubric));
  }
  return needed.length > 0 ? { needed } : { grades: [...byItem.values()] };
}

function withoutExcused({ promises = [], ...item }: RubricItem, lost: readonly RubricItem[]): RubricItem {
  const isExcused = (rule: RuleName): boolean => lost.some(({ excuses }) => excuses?.includes(rule) ?? true);
  return { ...item, promises: promises.filter(({ rule }) => !isExcused(rule)) };
}

/** A broken promise refutes its item, whatever the policy. Any other outcome changes no points. */
function afterSearch(item: RubricItem, grade: ItemGrade, trial: GradedTrial, rubric: Rubric): ItemGrade {
  const trials = [...grade.trials, trial];
  if (trial.outcome !== 'violated') return { ...grade, trials };
  if (trial.brokenPromise?.item !== item.id) return grade;
  const doubt = trial.doubts?.find((each) => !isDismissed(each, rubric));
  if (doubt !== undefined) return { ...grade, ...withheldItem(item, doubt.why, doubt.cause), trials };
  return { ...grade, ...gradeOfItem({ ...item, policy: 'all' }, trials.slice(-1), 1), trials };
}
