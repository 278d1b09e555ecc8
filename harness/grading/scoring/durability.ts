/**
 * Keeps a program from gaining by not storing its data. Once it has failed its tests of durability, what goes wrong after a restart
 * costs nothing more. So a program that passes them is also marked as if it had not, and the higher mark counts: mistakes that only
 * restarts show cost at most as much as having no durability at all.
 */
import { decidingTrial, textIn, type ItemGrade, type RubricItem } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { searchName } from '../../contract/statement.ts';
import { inHundredths, pointsLostIn, withPointsLeft } from './itemGrade.ts';
import { trialNamesOf, type Marking, type Paper, type TrialId, type TrialRecord } from './paper.ts';
import { restartTest } from './restarts.ts';
import { gradesIfRestHold, supposedRecord, type Marker } from './supposed.ts';

/** A trial that is supposed to have failed. */
interface Failure extends TrialId {
  readonly isRandom: boolean;
}

/** Gives back what restarts have cost beyond that limit. `grades` are what `marker` gives for `records`, in the rubric's order. */
export function withLimitedCostOfRestarts(
  paper: Paper,
  records: readonly TrialRecord[],
  grades: readonly ItemGrade[],
  marker: Marker,
): Marking {
  if (pointsLostIn(grades) === 0) return { grades };
  let result = grades;
  for (const program of new Set(paper.rubric.items.map((item) => item.program))) {
    const markings: (readonly ItemGrade[])[] = [];
    let highest = grades;
    const isHigher = (other: readonly ItemGrade[]): boolean =>
      gainIn(other, grades) > gainIn(highest, grades);
    for (const failures of waysToLackDurability(paper, program)) {
      const supposed = withFailures(failures, records);
      // Random runs without crashes are made only if they can matter.
      const atBest = gradesIfRestHold(supposed, marker);
      const marking = isHigher(atBest) ? marker(supposed) : { grades: atBest };
      if ('needed' in marking) return marking;
      if (isHigher(marking.grades)) highest = marking.grades;
      markings.push(marking.grades);
    }
    result = givenBack(gainIn(highest, grades), result, highest);
    for (const other of markings)
      if (pointsLostIn(other) < pointsLostIn(highest)) result = withUndecidedRuns(result, other);
  }
  return { grades: result };
}

/**
 * The sets of failed trials that would switch off some of the program's restarts. One failed item of a `crashesRequire` is enough,
 * and so is one that fails the test of restarts. So a set has at most one from each such list, however long that is.
 */
function waysToLackDurability(paper: Paper, program: string | undefined): readonly (readonly Failure[])[] {
  const items = paper.rubric.items.filter((each) => each.program === program);
  const trials = items.flatMap((item) => trialsOf(item, paper));
  const trialsIn = (id: string): readonly Failure[] => trials.filter(({ item }) => item === id);
  const forgetting = items
    .filter(({ points }) => points > 0)
    .map(({ id }) => trialsIn(id).filter(({ name }) => name === restartTest));
  const required = paper.rubric.items.map(({ random }) => (random?.crashesRequire ?? []).map(trialsIn));
  let ways: readonly (readonly Failure[])[] = [[]];
  for (const choices of distinct([forgetting, ...required])) {
    const extended = ways.flatMap((way) =>
      choices.map((choice) => trials.filter((trial) => way.includes(trial) || choice.includes(trial))),
    );
    ways = distinct([...ways, ...extended]);
  }
  return ways.slice(1);
}

function distinct<T>(values: readonly T[]): readonly T[] {
  return [...new Map(values.map((value) => [JSON.stringify(value), value])).values()];
}

/** The item's trials. A random run is listed both with crashes and without. */
function trialsOf({ id: item, tests = [] }: RubricItem, paper: Paper): readonly Failure[] {
  return trialNamesOf(paper, item).flatMap((name) => {
    const trial = { item, name, isMeasurement: false, crashes: true, isRandom: !tests.includes(name) };
    return trial.isRandom ? [trial, { ...trial, crashes: false }] : [trial];
  });
}

/** The records as if these trials had failed. One that did not hold stays, since what it has found may cost further items. */
function withFailures(failures: readonly Failure[], records: readonly TrialRecord[]): readonly TrialRecord[] {
  let supposed = records;
  for (const failure of failures) {
    const actual = supposed.find((record) => isSameTrial(record, failure));
    if (actual !== undefined && actual.runs.at(-1)!.outcome !== 'held') continue;
    supposed = [
      ...supposed.filter((record) => record !== actual),
      supposedRecord(failure, 'violated', records),
    ];
  }
  return supposed;
}

function isSameTrial(record: TrialId, failure: Failure): boolean {
  const hasSameFaults = !failure.isRandom || record.crashes === failure.crashes;
  return (
    !record.isMeasurement && record.item === failure.item && record.name === failure.name && hasSameFaults
  );
}

/** The points that `other` is sure to have beyond `grades`. An item that is withheld in both makes no difference. */
function gainIn(other: readonly ItemGrade[], grades: readonly ItemGrade[]): number {
  let gain = 0;
  for (const [at, { status, points, max }] of grades.entries()) {
    if (status !== 'withheld') gain += other[at]!.points - points;
    else if (other[at]!.status !== 'withheld') gain += other[at]!.points - max;
  }
  return inHundredths(gain);
}

/** Withholds the failed items whose runs without crashes were inconclusive in `other`, since those runs decide what they keep. */
function withUndecidedRuns(grades: readonly ItemGrade[], other: readonly ItemGrade[]): readonly ItemGrade[] {
  const reopened: ItemGrade[] = [];
  return grades.map((before, at) => {
    const grade = withRaisedPrerequisite(before, reopened);
    const open = other[at]!;
    const trial = decidingTrial(open.trials, true);
    if (grade.status !== 'failed' || open.status !== 'withheld' || trial === undefined) return grade;
    reopened.push(grade);
    const { uncharged: _, ...withheld } = open;
    const trials = [...new Set([...grade.trials, trial])];
    return { ...withheld, trials, ...(grade.uncharged && { uncharged: grade.uncharged }) };
  });
}

/** Gives `gain` points to the items that earn more in `highest`, in the rubric's order. They still show what failed. */
function givenBack(
  gain: number,
  grades: readonly ItemGrade[],
  highest: readonly ItemGrade[],
): readonly ItemGrade[] {
  let owed = gain;
  const raisedFromZero: ItemGrade[] = [];
  return grades.map((before, at) => {
    const grade = withRaisedPrerequisite(before, raisedFromZero);
    const given = Math.min(owed, highest[at]!.points - grade.points);
    if (grade.status === 'withheld' || given <= 0) return grade;
    if (grade.points === 0) raisedFromZero.push(grade);
    owed = inHundredths(owed - given);
    if (inHundredths(grade.points + given) === grade.max) return withViolationsOf(grade, highest[at]!);
    return withPointsLeft(grade, grade.points + given, message('promise.only-with-crashes'));
  });
}

/** An item that a prerequisite kept from running must not say that it earned nothing, once that one has points or is withheld. */
function withRaisedPrerequisite(grade: ItemGrade, raised: readonly ItemGrade[]): ItemGrade {
  const required = raised.find(({ id }) => id === grade.blockedBy);
  if (required === undefined || grade.trials.length > 0) return grade;
  const why = {
    en: `requires “${textIn(required.title, 'en')}”, which does not pass when nodes crash`,
    es: `requiere «${textIn(required.title, 'es')}», que no se supera cuando hay caídas de nodos`,
  };
  return { ...grade, why };
}

/** Reports explain only items that have lost points. So one that keeps them all lists its violations as costing nothing. */
function withViolationsOf(failed: ItemGrade, { uncharged: _, ...passed }: ItemGrade): ItemGrade {
  const violations = failed.trials.filter(({ outcome }) => outcome === 'violated' || outcome === 'vacuous');
  const uncharged = [...violations, ...(failed.uncharged ?? [])];
  // Supposed trials have no command.
  const trials = passed.trials.filter(({ repeat, name }) => repeat !== '' || name === searchName);
  return { ...passed, trials, ...(uncharged.length > 0 && { uncharged }) };
}
