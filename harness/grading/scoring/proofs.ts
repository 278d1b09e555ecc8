/**
 * Keeps a failed test from raising a mark by explaining other failures. A "proof" here is such a failed test: it proves that the program
 * has one particular mistake.
 *
 * For example, replicas may differ because they merge wrongly, or because they never repair. A failed test of repair proves the second
 * mistake, and moves those violations to its own item (owners.ts). But the program may have both mistakes. So it is also marked as if
 * it had passed that test, and the lower mark counts.
 */
import type { ItemGrade, Rubric } from '../../contract/grading.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { doubtIn, inHundredths, pointsLostIn, withheldItem, withPointsLeft } from './itemGrade.ts';
import type { Marking, Paper, TrialRecord } from './paper.ts';
import { withSearches } from './promises.ts';
import { explainsOthers } from './provenMistakes.ts';
import { obscuredItem } from './reporting.ts';
import { gradesIfRestHold, supposedRecord, type Marker } from './supposed.ts';

/**
 * Takes back what the proofs have gained. `grades` include the searches, and are in the rubric's order. `markTests` marks all trials
 * but the searches.
 */
export function withoutGainsFromProofs(
  paper: Paper,
  records: readonly TrialRecord[],
  grades: readonly ItemGrade[],
  markTests: Marker,
): Marking {
  const { rubric } = paper;
  let result = grades;
  for (const program of new Set(rubric.items.map((item) => item.program))) {
    const sets = setsOfProofs(rubric, program, records);
    if (sets.length === 0) continue;
    const tested = gradesIfRestHold(records, markTests);
    let lowest = { grades, proofs: sets[0]! };
    for (const proofs of sets) {
      const supposed = records.map((one) =>
        proofs.includes(one) ? supposedRecord(one, 'held', records) : one,
      );
      // The trials that were skipped because of the proofs run only if those have spared some item.
      const atBest = gradesIfRestHold(supposed, markTests);
      const hasSpared = atBest.some((grade, at) => pointsLostIn([grade]) > pointsLostIn([tested[at]!]));
      const unproven = markTests(supposed);
      if (!hasSpared && !reopensItem(unproven, tested, records)) continue;
      if ('needed' in unproven) return unproven;
      const marking = withSearches(paper, records, unproven.grades, { shrinks: false });
      if ('needed' in marking) return marking;
      if (pointsLostIn(marking.grades) > pointsLostIn(lowest.grades))
        lowest = { grades: marking.grades, proofs };
    }
    const gain = pointsLostIn(lowest.grades) - pointsLostIn(grades);
    result = takenBack(gain, result, lowest, rubric, program);
  }
  return { grades: result };
}

/** Whether an item had passed enough trials only thanks to the proofs. One that they spared its crashes is left to durability.ts. */
function reopensItem(
  unproven: Marking,
  tested: readonly ItemGrade[],
  records: readonly TrialRecord[],
): boolean {
  if ('grades' in unproven) return false;
  const passed = tested.filter(({ status }) => status === 'passed').map(({ id }) => id);
  return unproven.needed
    .filter(({ item, isMeasurement }) => !isMeasurement && passed.includes(item))
    .some(({ item, crashes }) => !crashes || records.every((one) => one.item !== item || one.crashes));
}

/** Each combination of the program's proofs. Those that explain the same violations go together, which leaves few combinations. */
function setsOfProofs(
  { items }: Rubric,
  program: string | undefined,
  records: readonly TrialRecord[],
): readonly (readonly TrialRecord[])[] {
  const alike = new Map<string, readonly TrialRecord[]>();
  for (const item of items.filter((each) => each.program === program))
    for (const name of item.tests ?? []) {
      const record = records.find((one) => one.item === item.id && one.name === name && !one.isMeasurement);
      if (record === undefined || !explainsOthers(record.runs.at(-1)!)) continue;
      const { points, policy, guarantee, options, visibility } = item;
      // These settings decide for which violations the item can pay (`canPay` in owners.ts).
      const key = JSON.stringify([
        directedTestNamed(name)!.owns,
        points > 0,
        policy,
        guarantee,
        options,
        visibility,
      ]);
      alike.set(key, [...(alike.get(key) ?? []), record]);
    }
  const sets: (readonly TrialRecord[])[] = [];
  for (const group of alike.values()) sets.push(group, ...sets.map((set) => [...set, ...group]));
  return sets;
}

/** Takes `gain` points from the program's items that earn less in `lowest`, in the rubric's order. */
function takenBack(
  gain: number,
  grades: readonly ItemGrade[],
  lowest: { readonly grades: readonly ItemGrade[]; readonly proofs: readonly TrialRecord[] },
  rubric: Rubric,
  program: string | undefined,
): readonly ItemGrade[] {
  const doubt = doubtIn(
    lowest.proofs.flatMap(({ runs }) => runs),
    rubric,
  );
  const provers = grades.filter(({ id }) => lowest.proofs.some(({ item }) => item === id));
  let owed = inHundredths(gain);
  return rubric.items.map((item, at) => {
    const [grade, lower] = [grades[at]!, lowest.grades[at]!];
    const taken = Math.min(owed, grade.points - lower.points);
    if (item.program !== program || lower.status === 'withheld' || taken <= 0) return grade;
    owed = inHundredths(owed - taken);
    // Supposed trials have no command.
    const trials = lower.trials.filter(({ repeat }) => repeat !== '');
    if (doubt !== undefined) return { ...withheldItem(item, doubt.why, doubt.cause), trials };
    // A student must not learn the title of a hidden item.
    const blocker = provers.find(({ id, visibility }) => id !== item.id && visibility === 'visible');
    const shown = blocker === undefined ? lower : obscuredItem(item, lower, blocker);
    return withPointsLeft({ ...shown, trials }, grade.points - taken);
  });
}
