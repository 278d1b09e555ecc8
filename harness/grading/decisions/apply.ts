/** Puts the teacher's points into a gradebook, from which every output is then made. */
import { relative } from 'node:path';
import { staleDecisions, withItems, withoutDecisions } from '../../contract/decisions.ts';
import { roundedTo } from '../../contract/enteredMark.ts';
import type { Gradebook, ItemGrade, SubmissionGrade } from '../../contract/grading.ts';
import type { Decision, DecisionRecord } from '../../contract/storedDecisions.ts';
import { pointsOf } from './amount.ts';
import type { Decisions } from './load.ts';
import { isStale, matchDecisions, type DecisionContext } from './match.ts';

/** Items have hundredths. A total has more, so that `87.5/100` is entered as 87.50 even if the rubric has one point. */
const totalDecimals = 4;

/** Replaces the decisions that `book` has, so deleting a row restores Ordeal's result. `out` is the gradebook's folder. */
export function applyDecisions(
  book: Gradebook,
  decisions: Decisions,
  context: DecisionContext,
  out: string,
): Gradebook {
  const { applied, suspended, removed, rejected, confirmations } = matchDecisions(decisions, book, context);
  const { file, separator } = decisions;
  const questioned = new Set(rejected.flatMap(({ submissions = [] }) => submissions));
  const submissions = book.submissions.map((earlier): SubmissionGrade => {
    const own = applied.filter(({ submission }) => submission === earlier.name);
    const grade = penalised(decided(withoutDecisions(earlier), own), own);
    const isInDoubt = questioned.has(grade.name) || staleDecisions(grade).length > 0;
    return isInDoubt ? { ...grade, needsPerson: true, isInDoubt } : grade;
  });
  return {
    ...book,
    submissions,
    decisions: {
      file: relative(out, file),
      separator,
      records: [...applied, ...suspended],
      removed,
      rejected,
      ...(confirmations.length > 0 && { confirmations }),
    },
  };
}

function decided(grade: SubmissionGrade, records: readonly DecisionRecord[]): SubmissionGrade {
  if (records.length === 0) return grade;
  const items = grade.items.map((item): ItemGrade => {
    const record = records.find((one) => one.item === item.id);
    if (record === undefined) return item;
    const points = roundedTo(2, pointsOf(record, item.max));
    return {
      ...item,
      status: points === item.max ? 'passed' : 'failed',
      points,
      decision: { ...decisionOf(record, grade), original: { status: item.status, points: item.points } },
    };
  });
  const total = records.find(({ item, isPenalty }) => item === undefined && isPenalty !== true);
  if (total === undefined) return withItems(grade, items);
  const score = roundedTo(totalDecimals, pointsOf(total, grade.max));
  return { ...grade, items, score, needsPerson: false, decision: decisionOf(total, grade) };
}

/** A penalty comes after all other decisions, and leaves at least 0. */
function penalised(grade: SubmissionGrade, records: readonly DecisionRecord[]): SubmissionGrade {
  const record = records.find(({ isPenalty }) => isPenalty);
  if (record === undefined) return grade;
  const { score: before, max } = grade;
  const percent = record.isPercent && record.points;
  const points = roundedTo(
    totalDecimals,
    percent === undefined ? pointsOf(record, max) : (before * percent) / 100,
  );
  const penalty = { ...decisionOf(record, grade), before, points, ...(percent !== undefined && { percent }) };
  return { ...grade, score: roundedTo(totalDecimals, Math.max(0, before - points)), penalty };
}

function decisionOf(record: DecisionRecord, grade: SubmissionGrade): Decision {
  const { reason } = record;
  return isStale(record, grade) ? { reason, isStale: true } : { reason };
}
