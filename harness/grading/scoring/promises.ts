/**
 * Decides which of a program's promises to search for violations, after its other trials have been graded.
 *
 * One mistake breaks many promises, so only the broken promise with the highest price is charged (prices.ts). One search ends at the
 * first promise that breaks. It is repeated with those of a higher price until none breaks or none is left. Shrinking a run costs
 * more than finding it, so only the run that is charged is shrunk.
 */
import type { ItemGrade, RubricItem } from '../../contract/grading.ts';
import { searchName } from '../../contract/statement.ts';
import { promisingItems } from '../trials/searchTrial.ts';
import type { Marking, NeededTrial, Paper, PromiseId, Search, TrialRecord } from './paper.ts';
import {
  costsMore,
  highestPriced,
  isChargeable,
  pricedPromises,
  type Grades,
  type PricedPromise,
} from './prices.ts';
import { afterSearches } from './searchGrades.ts';

/** `grades` after the searches, in the rubric's order. `shrinks` is false if only the points are of interest. */
export function withSearches(
  paper: Paper,
  records: readonly TrialRecord[],
  grades: readonly ItemGrade[],
  { shrinks }: { readonly shrinks: boolean },
): Marking {
  const { rubric, searchable = [] } = paper;
  const all = new Map(rubric.items.map((item, at) => [item, grades[at]!]));
  const needed: NeededTrial[] = [];
  for (const program of searchable) {
    const own: Grades = new Map([...all].filter(([item]) => item.program === program));
    const promises = pricedPromises(own, records);
    const charged = highestPriced(promises.filter((each) => isChargeable(each, own)));
    const open = promises.filter((each) => each.trial === undefined && costsMore(each, charged));
    if (open.length > 0) needed.push(searchOf(open, paper));
    else if (shrinks && charged !== undefined && awaitsShrinking(charged))
      needed.push(searchOf([charged], paper, charged.trial!.seed));
    else for (const [item, grade] of afterSearches(own, promises, paper)) all.set(item, grade);
  }
  return needed.length > 0 ? { needed } : { grades: [...all.values()] };
}

/** A real run does not repeat, so it cannot be shrunk. */
function awaitsShrinking({ price, isShrunk, trial }: PricedPromise): boolean {
  return price > 0 && !isShrunk && trial!.runtime !== 'process';
}

/**
 * The search of the first promise, and of the others with its item's visibility. It knows nothing of items with another visibility,
 * except visible ones, since students see the command that repeats it. Its runs do not depend on what the program has lost.
 */
function searchOf(
  promises: readonly PromiseId[],
  { rubric, plans }: Paper,
  seedToShrink?: number,
): NeededTrial {
  const itemOf = ({ item }: PromiseId): RubricItem => rubric.items.find(({ id }) => id === item)!;
  const visibilityOf = ({ visibility = 'visible' }: RubricItem): string => visibility;
  const first = itemOf(promises[0]!);
  const items = promisingItems(rubric, first.program)
    .filter(({ id }) => 'names' in plans.get(id)!)
    .filter((item) => ['visible', visibilityOf(first)].includes(visibilityOf(item)));
  const search: Search = {
    items,
    promises: promises
      .filter((each) => visibilityOf(itemOf(each)) === visibilityOf(first))
      .map(({ item, rule }) => ({ item, rule })),
    ...(seedToShrink !== undefined && { seedToShrink }),
  };
  const id = { item: items[0]!.id, name: searchName, isMeasurement: false, crashes: true };
  return { ...id, search, isUnlocked: true, isUnavailable: false };
}
