/** Puts the teacher's points into a gradebook, from which every output is then made. */
import { relative } from 'node:path';
import { withItems, withoutDecisions } from '../../contract/decisions.ts';
import type { Decision, Gradebook, ItemGrade, SubmissionGrade } from '../../contract/grading.ts';
import type { DecisionRecord } from '../../contract/storedDecisions.ts';
import type { SubmissionNames } from '../exports/submissionNames.ts';
import type { Decisions } from './load.ts';
import { matchDecisions } from './match.ts';

/** Replaces the decisions that `book` has, so deleting a row restores Ordeal's result. `out` is the gradebook's folder. */
export function applyDecisions(
  book: Gradebook,
  decisions: Decisions,
  names: SubmissionNames,
  out: string,
): Gradebook {
  const { applied, suspended, removed, rejected } = matchDecisions(decisions, book, names);
  const { file, separator } = decisions;
  return {
    ...book,
    submissions: book.submissions.map((grade) => decided(withoutDecisions(grade), applied)),
    decisions: {
      file: relative(out, file),
      separator,
      records: [...applied, ...suspended],
      removed,
      rejected,
    },
  };
}

function decided(grade: SubmissionGrade, records: readonly DecisionRecord[]): SubmissionGrade {
  const own = records.filter(({ submission }) => submission === grade.name);
  if (own.length === 0) return grade;
  const items = grade.items.map((item): ItemGrade => {
    const record = own.find((one) => one.item === item.id);
    if (record === undefined) return item;
    const { status, points, max } = item;
    return {
      ...item,
      status: record.points === max ? 'passed' : 'failed',
      points: record.points,
      decision: { ...decisionOf(record, grade.hash, max), original: { status, points } },
    };
  });
  const total = own.find(({ item }) => item === undefined);
  if (total === undefined) return withItems(grade, items);
  const decision = decisionOf(total, grade.hash, grade.max);
  return { ...grade, items, score: total.points, needsPerson: false, decision };
}

function decisionOf(record: DecisionRecord, hash: string, max: number): Decision {
  const { reason } = record;
  return record.hash === hash && record.max === max ? { reason } : { reason, isStale: true };
}
