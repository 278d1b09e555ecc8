/**
 * What it costs to break a promise, which is a rule of the statement that generated runs and a unit's tests check for an item.
 *
 * The price is what the item has earned, less the points lost in other items that may show the same mistake (`excuses`). If an item
 * of 20 points is excused by a lost one of 8, its promise costs 12 more. A further loss thus lowers a price by no more than itself,
 * and never raises a mark that is complete. An item without `excuses` excuses every rule.
 */
import type { Doubt, GradedTrial, ItemGrade, RubricItem } from '../../contract/grading.ts';
import { inEveryLanguage, message } from '../../contract/messages/index.ts';
import { inHundredths, pointsLostIn } from './itemGrade.ts';
import type { PromiseId, TrialRecord } from './paper.ts';

/** The items of one program with their grades before the search, in the rubric's order. */
export type Grades = ReadonlyMap<RubricItem, ItemGrade>;

export interface PricedPromise extends PromiseId {
  /** The points that its item loses if it is the one that is charged. */
  readonly price: number;
  /** The test or search that broke it, or the search that ended without breaking any. Undefined while there is none. */
  readonly trial: GradedTrial | undefined;
  /** Whether the run that broke it has been given to the shrinker. */
  readonly isShrunk: boolean;
}

/** The promises of the items that have passed, or have earned a part of their points. */
export function pricedPromises(grades: Grades, records: readonly TrialRecord[]): readonly PricedPromise[] {
  const promises: PricedPromise[] = [];
  const tests = testsWithBrokenPromise(records);
  for (const [item, { status, points }] of grades) {
    if (status !== 'passed' && points === 0) continue;
    // A rubric without promises has those of its tests' unit.
    const broken = tests.filter(({ brokenPromise }) => brokenPromise!.item === item.id);
    const stated = item.promises ?? broken.map(({ brokenPromise }) => brokenPromise!);
    for (const rule of new Set(stated.map((promise) => promise.rule))) {
      const id = { item: item.id, rule };
      const price = Math.max(0, inHundredths(points - pointsPaidFor(id, grades)));
      const trial = broken.find(({ brokenPromise }) => brokenPromise!.rule === rule);
      promises.push({ ...id, price, ...(trial ? { trial, isShrunk: true } : resultOf(id, records)) });
    }
  }
  return promises;
}

/** In an order that does not depend on that of the records. */
function testsWithBrokenPromise(records: readonly TrialRecord[]): readonly GradedTrial[] {
  return records
    .filter(({ search }) => search === undefined)
    .toSorted((one, other) => (`${one.name} ${one.item}` < `${other.name} ${other.item}` ? -1 : 1))
    .map(({ runs }) => runs.at(-1)!)
    .filter(({ outcome, brokenPromise }) => outcome === 'violated' && brokenPromise !== undefined);
}

/** The points lost in the items that excuse the promise. Blocked ones count too, or a failed prerequisite could change the price. */
function pointsPaidFor({ item, rule }: PromiseId, grades: Grades): number {
  const excusing = [...grades].filter(
    ([other]) => other.id !== item && (other.excuses?.includes(rule) ?? true),
  );
  return pointsLostIn(excusing.map(([, grade]) => grade));
}

/** What the searches so far say about a promise. One that ended when another promise broke says nothing. */
function resultOf(id: PromiseId, records: readonly TrialRecord[]): Pick<PricedPromise, 'trial' | 'isShrunk'> {
  const isSame = (other: PromiseId | undefined): boolean => other?.item === id.item && other.rule === id.rule;
  const searches = records.filter(({ search }) => search?.promises.some(isSame));
  const shrunk = searches.find(({ search }) => search!.seedToShrink !== undefined)?.runs.at(-1);
  const found = searches
    .filter(({ search }) => search!.seedToShrink === undefined)
    .map(({ runs }) => runs.at(-1)!)
    .find(({ brokenPromise }) => brokenPromise === undefined || isSame(brokenPromise));
  return { trial: isSame(shrunk?.brokenPromise) ? shrunk : found, isShrunk: shrunk !== undefined };
}

export function isBroken({ trial }: PricedPromise): boolean {
  return trial?.brokenPromise !== undefined;
}

/** Whether the promise is certainly broken. A crash that is in doubt may end up costing nothing, so it must not spare cheaper ones. */
export function isChargeable(promise: PricedPromise, grades: Grades): boolean {
  return isBroken(promise) && doubtAboutCrash(promise.trial!, grades) === undefined;
}

/**
 * Why a node's crash in a search is left to the teacher: the simulator may have caused it. That is
 * possible at one of its limits, and if the program passed some test only on real processes.
 */
export function doubtAboutCrash(
  { crashOutput, isAtLimit, runtime }: GradedTrial,
  grades: Grades,
): Doubt | undefined {
  if (crashOutput === undefined || runtime === 'process') return undefined;
  const cause = { kind: 'crash' } as const;
  if (isAtLimit) return { why: inEveryLanguage(message('promise.node-at-limit')), cause };
  const real = [...grades.values()]
    .flatMap(({ trials }) => trials)
    .some(({ outcome, whyNotSimulated }) => outcome === 'held' && whyNotSimulated !== undefined);
  return real ? { why: inEveryLanguage(message('promise.doubtful-crash')), cause } : undefined;
}

export function costsMore({ price }: PricedPromise, other: PricedPromise | undefined): boolean {
  return other === undefined || price > other.price;
}

/** The promise that costs most. Of equals, the first in the rubric. */
export function highestPriced(promises: readonly PricedPromise[]): PricedPromise | undefined {
  return promises.toSorted((one, other) => other.price - one.price)[0];
}
