/** Finds the marks that a command has changed, so that none changes unnoticed. */
import { withoutDecisions } from '../../contract/decisions.ts';
import { onScale, type FinalScore, type MarkChange } from '../../contract/enteredMark.ts';
import type { Gradebook, SubmissionGrade } from '../../contract/grading.ts';

/** A submission that is not in the `stored` gradebook is compared with Ordeal's own result. */
export function markChanges(
  stored: Gradebook | undefined,
  grades: readonly SubmissionGrade[],
): readonly MarkChange[] {
  const earlier = stored?.submissions ?? [];
  return grades.flatMap((grade) => {
    const before = finalScoreOf(earlier.find(({ name }) => name === grade.name) ?? undecided(grade));
    const after = finalScoreOf(grade);
    if (isSame(before, after)) return [];
    return [{ submission: grade.name, ...(before && { before }), ...(after && { after }) }];
  });
}

/** Whether a mark of `stored` is lower in `book`, or is no longer there: in the gradebook, or in its column of the class list. */
export function losesMarks(stored: Gradebook, book: Gradebook): boolean {
  const columnOf = ({ reconciliation }: Gradebook): string | undefined =>
    reconciliation.roster?.scale?.column;
  return stored.submissions.some((before) => {
    const after = book.submissions.find(({ name }) => name === before.name);
    if (after === undefined || (after.needsPerson && !before.needsPerson)) return true;
    if (after.score < before.score || after.score * before.max < before.score * after.max) return true;
    if (before.entered === undefined) return false;
    if (after.entered === undefined || after.entered.mark < before.entered.mark) return true;
    return after.student !== before.student || columnOf(book) !== columnOf(stored);
  });
}

function undecided(grade: SubmissionGrade): SubmissionGrade {
  const own = withoutDecisions(grade);
  if (grade.entered === undefined || own.score === grade.score) return own;
  return { ...own, entered: onScale(own, grade.entered.outOf) };
}

function finalScoreOf({ needsPerson, score, max, entered }: SubmissionGrade): FinalScore | undefined {
  return needsPerson ? undefined : { score, max, ...(entered && { entered }) };
}

/** A class list that only one side has changes no mark. */
function isSame(before: FinalScore | undefined, after: FinalScore | undefined): boolean {
  if (before === undefined || after === undefined) return before === after;
  if (before.score !== after.score || before.max !== after.max) return false;
  if (before.entered === undefined || after.entered === undefined) return true;
  return before.entered.mark === after.entered.mark && before.entered.outOf === after.entered.outOf;
}
