/**
 * What the search of a program's promises adds to the grades of its other trials.
 *
 * One mistake breaks many promises, so only the broken promise with the highest price is charged. The price is what its item has
 * earned, less the points lost in other items that may show the same mistake (`excuses`). A further loss thus lowers a price by no
 * more than itself, and never raises the mark.
 *
 * One search ends at the first promise that breaks. It is repeated with those of a higher price until none breaks or none is left.
 * Shrinking a run costs more than finding it, so only the run that is charged is shrunk.
 */
import type { Doubt, GradedTrial, ItemGrade, RubricItem } from '../../contract/grading.ts';
import { inEveryLanguage, message } from '../../contract/messages/index.ts';
import { searchName } from '../../contract/statement.ts';
import { promisingItems } from '../trials/searchTrial.ts';
import {
  doubtIn,
  gradeOfItem,
  inHundredths,
  pointsLostIn,
  withheldItem,
  withPointsLeft,
} from './itemGrade.ts';
import type { Marking, NeededTrial, Paper, PromiseId, Search, TrialRecord } from './paper.ts';

/** The items of one program with their grades before the search, in the rubric's order. */
type Grades = ReadonlyMap<RubricItem, ItemGrade>;

interface PricedPromise extends PromiseId {
  /** The points that its item loses if it is the one that is charged. */
  readonly price: number;
  /** The search that broke it, or that ended without breaking any. Undefined while there is none. */
  readonly trial: GradedTrial | undefined;
  /** Whether the run that broke it has been given to the shrinker. */
  readonly isShrunk: boolean;
}

/** `grades` are in the rubric's order. `shrinks` is false if only the points are of interest. */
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
    else if (shrinks && charged !== undefined && charged.price > 0 && !charged.isShrunk)
      needed.push(searchOf([charged], paper, charged.trial!.seed));
    else for (const [item, grade] of afterSearches(own, promises, paper)) all.set(item, grade);
  }
  return needed.length > 0 ? { needed } : { grades: [...all.values()] };
}

/** The promises of the items that have passed, or have earned a part of their points. */
function pricedPromises(grades: Grades, records: readonly TrialRecord[]): readonly PricedPromise[] {
  return [...grades]
    .filter(([, { status, points }]) => status === 'passed' || points > 0)
    .flatMap(([item, { points }]) =>
      [...new Set(item.promises?.map(({ rule }) => rule))].map((rule) => {
        // A blocked item excuses what it would if it had failed. Otherwise a failed prerequisite could lower the price.
        const excusing = [...grades].filter(
          ([other]) => other !== item && (other.excuses?.includes(rule) ?? true),
        );
        const price = Math.max(0, inHundredths(points - pointsLostIn(excusing.map(([, grade]) => grade))));
        const id = { item: item.id, rule };
        return { ...id, price, ...resultOf(id, records) };
      }),
    );
}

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

/** The grades of the items that have any of `promises`, once no further search is needed. */
function afterSearches(grades: Grades, promises: readonly PricedPromise[], { rubric }: Paper): Grades {
  const charged = highestPriced(promises.filter((each) => isChargeable(each, grades) && each.price > 0));
  const hasOpenCrash = (each: PricedPromise): boolean =>
    isBroken(each) ? !isChargeable(each, grades) : hasUnpromisedCrash(each, promises, grades);
  const crashed = highestPriced(
    promises.filter((each) => each.price > 0 && costsMore(each, charged) && hasOpenCrash(each)),
  );
  const gradeOf = (item: RubricItem, before: ItemGrade): ItemGrade => {
    const own = promises.filter((each) => each.item === item.id);
    if (charged?.item !== item.id && crashed?.item !== item.id) return withEvidence(before, own);
    const { trial, price } = (crashed?.item === item.id ? crashed : charged)!;
    const failed = [...grades.values()].filter(({ status }) => status !== 'passed');
    const doubt =
      doubtIn([trial!, ...failed.flatMap((each) => each.trials)], rubric) ?? doubtAboutCrash(trial!, grades);
    // A report explains a withheld item by an inconclusive trial, and a failed one by its first violation.
    const shown: GradedTrial = doubt === undefined ? trial! : { ...trial!, outcome: 'disturbed' };
    const trials = before.status === 'passed' ? [...before.trials, shown] : [shown, ...before.trials];
    // The item's hints are about other mistakes than a crash.
    const evidence = { trials, ...(shown.crashOutput !== undefined && { hints: [] }) };
    if (doubt !== undefined) return { ...before, ...withheldItem(item, doubt.why, doubt.cause), ...evidence };
    const refuted = { ...before, ...gradeOfItem({ ...item, policy: 'all' }, [shown], 1), ...evidence };
    return withPointsLeft({ ...refuted, trials: [...trials, ...searchCutShort(own)] }, before.points - price);
  };
  const searched = [...grades].filter(([{ id }]) => promises.some(({ item }) => item === id));
  return new Map(searched.map(([item, grade]) => [item, gradeOf(item, grade)]));
}

/** Adds what was found to an item that keeps its points. Its search has held only if all its promises have. */
function withEvidence(grade: ItemGrade, promises: readonly PricedPromise[]): ItemGrade {
  const broken = promises.find(isBroken);
  if (broken !== undefined)
    return {
      ...grade,
      trials: [...grade.trials, ...searchCutShort(promises)],
      uncharged: [...(grade.uncharged ?? []), broken.trial!],
    };
  const notFinished: GradedTrial = {
    name: searchName,
    outcome: 'undecided',
    runtime: 'sim',
    repeat: '',
    seconds: 0,
  };
  const ended = promises.flatMap(({ trial }) => trial ?? []);
  const [cutShort] = searchCutShort(promises);
  return {
    ...grade,
    trials: [...grade.trials, cutShort ?? (ended.length < promises.length ? notFinished : ended[0]!)],
  };
}

/** The first search of these promises that neither held nor broke one, if there is any. */
function searchCutShort(promises: readonly PricedPromise[]): readonly GradedTrial[] {
  const unbroken = promises.filter((each) => !isBroken(each)).flatMap(({ trial }) => trial ?? []);
  return unbroken.filter(({ outcome }) => outcome !== 'held').slice(0, 1);
}

/**
 * Whether a node crashed in the search of this promise, and no item answers for that. An item whose `answered` that search did not
 * check does: it is lost already, costs less than a promise that broke, or has a search of its own.
 */
function hasUnpromisedCrash(
  { trial }: PricedPromise,
  promises: readonly PricedPromise[],
  grades: Grades,
): boolean {
  if (trial?.crashOutput === undefined || trial.brokenPromise !== undefined) return false;
  const checked = promises.filter((each) => each.rule === 'answered' && each.trial === trial);
  return [...grades.keys()]
    .filter((item) => item.promises?.some(({ rule }) => rule === 'answered'))
    .every(({ id }) => checked.some(({ item }) => item === id));
}

/** A crash costs points only if it breaks a promise, and the simulator has decided every test that the program passed. */
function doubtAboutCrash({ crashOutput, brokenPromise }: GradedTrial, grades: Grades): Doubt | undefined {
  if (crashOutput === undefined) return undefined;
  const cause = { kind: 'crash' } as const;
  if (brokenPromise === undefined)
    return { why: inEveryLanguage(message('promise.unpromised-crash')), cause };
  const real = [...grades.values()]
    .flatMap(({ trials }) => trials)
    .some(({ outcome, whyNotSimulated }) => outcome === 'held' && whyNotSimulated !== undefined);
  return real ? { why: inEveryLanguage(message('promise.doubtful-crash')), cause } : undefined;
}

/** A crash that is in doubt may end up costing nothing, so it must not spare promises of a lower price. */
function isChargeable(promise: PricedPromise, grades: Grades): boolean {
  return isBroken(promise) && doubtAboutCrash(promise.trial!, grades) === undefined;
}

function isBroken({ trial }: PricedPromise): boolean {
  return trial?.brokenPromise !== undefined;
}

function costsMore({ price }: PricedPromise, other: PricedPromise | undefined): boolean {
  return other === undefined || price > other.price;
}

/** Of equals, the first in the rubric. */
function highestPriced(promises: readonly PricedPromise[]): PricedPromise | undefined {
  return promises.toSorted((one, other) => other.price - one.price)[0];
}
