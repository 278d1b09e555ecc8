/** The teacher's decisions in a gradebook. A decided grade has the teacher's points, and keeps Ordeal's own result beside them. */
import { sumOf, type ItemGrade, type SubmissionGrade } from './grading.ts';

export function hasDecision({ decision, penalty, items }: SubmissionGrade): boolean {
  return (decision ?? penalty) !== undefined || items.some((item) => item.decision !== undefined);
}

/** The item as Ordeal marked it. */
export function originalItem({ decision, ...item }: ItemGrade): ItemGrade {
  return { ...item, ...decision?.original };
}

/** The grade as Ordeal marked it. */
export function withoutDecisions(grade: SubmissionGrade): SubmissionGrade {
  return hasDecision(grade) || grade.isInDoubt ? withItems(grade, grade.items.map(originalItem)) : grade;
}

/** The grade that these items add up to. */
export function withItems(
  { decision: _decision, penalty: _penalty, isInDoubt: _isInDoubt, ...grade }: SubmissionGrade,
  items: readonly ItemGrade[],
): SubmissionGrade {
  const needsPerson = items.some(({ status }) => status === 'withheld');
  return { ...grade, items, score: sumOf(items, 'points'), needsPerson };
}

/** The withheld items that still wait for the teacher. A decision about the total settles them all. */
export function pendingItems({ decision, items }: SubmissionGrade): readonly ItemGrade[] {
  return decision === undefined ? items.filter(({ status }) => status === 'withheld') : [];
}

/** Whether the item was withheld, and the teacher's total now stands for its points. */
export function isSettledByTotal(item: ItemGrade, grade: SubmissionGrade): boolean {
  return item.status === 'withheld' && grade.decision !== undefined;
}

/** The items that no decision has settled, so that Ordeal's result is the one to show. */
export function undecidedItems(grade: SubmissionGrade): readonly ItemGrade[] {
  return grade.items.filter((item) => item.decision === undefined && !isSettledByTotal(item, grade));
}

/** The ids of the items, and `total`, whose decisions were made about other work. */
export function staleDecisions({ decision, penalty, items }: SubmissionGrade): readonly string[] {
  const ids = items.filter((item) => item.decision?.isStale).map(({ id }) => id);
  return decision?.isStale || penalty?.isStale ? [...ids, 'total'] : ids;
}

/** Those of them that give less than the new work earns without them, as an upheld appeal does after a better resubmission. */
export function outdoneDecisions({ decision, penalty, score, items }: SubmissionGrade): readonly string[] {
  const ids = items
    .filter(({ decision: own, points }) => own?.isStale === true && own.original.points > points)
    .map(({ id }) => id);
  const isTotalOutdone = decision?.isStale === true && sumOf(items, 'points') > (penalty?.before ?? score);
  return isTotalOutdone ? [...ids, 'total'] : ids;
}

/** The ids of the items whose decisions do not count, because the teacher set another total than their sum. */
export function overriddenDecisions({ decision, penalty, score, items }: SubmissionGrade): readonly string[] {
  if (decision === undefined || (penalty?.before ?? score) === sumOf(items, 'points')) return [];
  return items.filter((item) => item.decision !== undefined).map(({ id }) => id);
}
