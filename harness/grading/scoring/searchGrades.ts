/**
 * Puts the results of a program's finished searches into its grades. The broken promise with the highest price costs its item that
 * price (prices.ts). If a node's crash might cost more, but is in doubt, the item at stake is withheld. So is each item with a
 * promise that might cost more, and whose search could not be completed, as after a crash. All others keep their points.
 */
import type { Doubt, GradedTrial, ItemGrade, Rubric, RubricItem } from '../../contract/grading.ts';
import { searchName } from '../../contract/statement.ts';
import { doubtIn, gradeOfItem, withEarningsWithheld, withheldItem, withPointsLeft } from './itemGrade.ts';
import type { Paper } from './paper.ts';
import {
  costsMore,
  doubtAboutCrash,
  highestPriced,
  isBroken,
  isChargeable,
  type Grades,
  type PricedPromise,
} from './prices.ts';

/** The new grades of the items that have any of `promises`. */
export function afterSearches(grades: Grades, promises: readonly PricedPromise[], { rubric }: Paper): Grades {
  const costly = promises.filter(({ price }) => price > 0);
  const charged = highestPriced(costly.filter((each) => isChargeable(each, grades)));
  const crashed = highestPriced(
    costly.filter((each) => costsMore(each, charged) && isBroken(each) && !isChargeable(each, grades)),
  );

  const searched = new Map<RubricItem, ItemGrade>();
  for (const [item, before] of grades) {
    const own = promises.filter((each) => each.item === item.id);
    if (own.length === 0) continue;
    const deciding = [crashed, charged].find((each) => each?.item === item.id);
    const grade =
      deciding === undefined
        ? withEvidence(before, own)
        : withLoss(item, before, deciding, own, doubtAbout(deciding, grades, rubric));
    const unchecked = own.find(
      (each) =>
        each.price > 0 &&
        costsMore(each, charged) &&
        isUnchecked(each, charged !== undefined || each.price < before.points),
    )?.trial;
    searched.set(
      item,
      unchecked ? withEarningsWithheld(item, grade, unchecked.why!, unchecked.cause) : grade,
    );
  }
  return searched;
}

/** A rare storm probably follows from a mistake that the program has paid for, if it has. The other runs then decide. */
function isUnchecked({ trial }: PricedPromise, hasPaid: boolean): boolean {
  return trial?.outcome === 'undecided' && !(hasPaid && trial.cause?.isRare === true);
}

/** A reason not to charge the promise, from its search or from any other failure of the program. */
function doubtAbout({ trial }: PricedPromise, grades: Grades, rubric: Rubric): Doubt | undefined {
  const failures = [...grades.values()]
    .filter(({ status }) => status !== 'passed')
    .flatMap(({ trials }) => trials);
  return doubtIn([trial!, ...failures], rubric) ?? doubtAboutCrash(trial!, grades);
}

/** Charges the item for one of its `promises`, or withholds it if there is a doubt. */
function withLoss(
  item: RubricItem,
  before: ItemGrade,
  { trial, price }: PricedPromise,
  promises: readonly PricedPromise[],
  doubt: Doubt | undefined,
): ItemGrade {
  // A report explains a withheld item by an inconclusive trial, and a failed one by its first violation.
  const shown: GradedTrial = doubt === undefined ? trial! : { ...trial!, outcome: 'disturbed' };
  const trials = before.status === 'passed' ? [...before.trials, shown] : [shown, ...before.trials];
  // The item's hints are about other mistakes than a crash.
  const evidence = { trials, ...(shown.crashOutput !== undefined && { hints: [] }) };
  if (doubt !== undefined) return { ...before, ...withheldItem(item, doubt.why, doubt.cause), ...evidence };
  const refuted = { ...before, ...gradeOfItem({ ...item, policy: 'all' }, [shown], 1), ...evidence };
  return withPointsLeft(
    { ...refuted, trials: [...trials, ...searchCutShort(promises)] },
    before.points - price,
  );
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
