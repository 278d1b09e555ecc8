/**
 * Accounts for every file and every student in a gradebook, so that nobody goes without a mark unnoticed. It compares the
 * submissions that were found, those that were graded, and those in the gradebook that is being replaced.
 */
import { createHash } from 'node:crypto';
import type { Gradebook, Reconciliation, SubmissionGrade } from '../../contract/grading.ts';
import { compareNames } from '../../text/nameOrder.ts';
import type { FoundClass } from '../submissions/classDownload.ts';
import { shareOf } from './shards.ts';

type Named = { readonly name: string };

/** The fields of a gradebook that say what it covers. */
type Accounts = Pick<Gradebook, 'classHash' | 'shard' | 'unfinished' | 'entered' | 'reconciliation'>;

/** One run of `grade`. */
export interface Grading {
  readonly shard: Gradebook['shard'];
  /** All that the given paths hold. */
  readonly found: FoundClass;
  /** The submissions that it set out to grade. */
  readonly selected: readonly Named[];
  /** All grades in the new gradebook. */
  readonly graded: readonly Named[];
  /** The gradebook that the output folder had before. */
  readonly stored: Gradebook | undefined;
  /** Whether the stored grades of submissions that were not selected stay. */
  readonly keepsOthers: boolean;
}

/** The class that a gradebook is about, and its part of that class. */
interface Scope {
  readonly classHash: string;
  readonly shard: Gradebook['shard'];
  /** The submissions that should have a grade in it, as far as this grading knows them. */
  readonly expected: readonly Named[];
  readonly counts: Pick<Reconciliation, 'files' | 'leftOver' | 'submissions'>;
}

export function reconcile(grading: Grading): Accounts {
  const { selected, graded, stored, keepsOthers } = grading;
  const { classHash, shard, expected, counts } = scopeOf(grading);
  // A shard is finished only once its whole part is graded, since a merge relies on that.
  const due = shard === undefined ? selected : expected;
  const leftNow = without(namesOf(due), graded);
  const leftEarlier = keepsOthers ? without(stored?.unfinished ?? [], selected) : [];
  const unfinished = [...new Set([...leftNow, ...leftEarlier])].sort(compareNames);
  return {
    classHash,
    ...(shard && { shard }),
    ...(unfinished.length > 0 && { unfinished }),
    ...(stored?.entered && { entered: stored.entered }),
    reconciliation: {
      ...counts,
      ungraded: without([...namesOf(expected), ...unfinished], graded),
      dropped: without(namesOf(stored?.submissions ?? []), [...graded, ...selected]),
    },
  };
}

function scopeOf({ shard, found, selected, graded, stored, keepsOthers }: Grading): Scope {
  const names = namesOf(found.submissions).toSorted();
  const classHash = createHash('sha256').update(JSON.stringify(names)).digest('hex');
  const counts = {
    files: found.files,
    leftOver: found.leftOver,
    submissions: new Set([...names, ...namesOf(graded)]).size,
  };
  const amendsShard = keepsOthers && shard === undefined && stored?.shard !== undefined;
  if (!amendsShard) return { classHash, shard, expected: shareOf(found.submissions, shard), counts };

  // Regrading a student in a shard's folder leaves it that shard of that class.
  if (stored.classHash === undefined || stored.classHash === classHash)
    return { classHash, shard: stored.shard, expected: shareOf(found.submissions, stored.shard), counts };

  // Only the student's own path was given, so what is known of the class comes from the stored gradebook.
  const { files = found.files, leftOver, submissions } = stored.reconciliation;
  return {
    classHash: stored.classHash,
    shard: stored.shard,
    expected: selected,
    counts: { files, leftOver, submissions },
  };
}

/** The accounts of merged `books`. `graded` are their grades, and `stored` is the gradebook that the result replaces. */
export function reconcileMerged(
  books: readonly Gradebook[],
  graded: readonly Named[],
  stored: Gradebook | undefined,
): Accounts {
  // Every shard has seen all the files of its class.
  const classes = [
    ...new Map(books.map(({ classHash, reconciliation }) => [classHash, reconciliation])).values(),
  ];
  const counts = classes.flatMap((account) => account.files ?? []);
  const ungraded = without(
    books.flatMap(({ reconciliation }) => reconciliation.ungraded),
    graded,
  );
  const entered = [...new Set([stored, ...books].flatMap((book) => book?.entered ?? []))];
  return {
    ...(entered.length > 0 && { entered }),
    reconciliation: {
      ...(counts.length === classes.length && { files: counts.reduce((sum, count) => sum + count, 0) }),
      leftOver: classes.flatMap((account) => account.leftOver),
      submissions: graded.length + ungraded.length,
      ungraded,
      dropped: without(namesOf(stored?.submissions ?? []), graded),
    },
  };
}

/** The names of submissions that have the same files and rubric, but not the same score. A provisional score is not compared. */
export function unequalMarks(grades: readonly SubmissionGrade[]): readonly (readonly string[])[] {
  const byContent = new Map<string, readonly SubmissionGrade[]>();
  for (const grade of grades.filter(({ needsPerson }) => !needsPerson)) {
    const key = `${grade.hash} ${grade.rubric.hash}`;
    byContent.set(key, [...(byContent.get(key) ?? []), grade]);
  }
  return [...byContent.values()]
    .filter((equal) => new Set(equal.map(({ score }) => score)).size > 1)
    .map(namesOf);
}

function namesOf(all: readonly Named[]): readonly string[] {
  return all.map(({ name }) => name);
}

/** The names that none of `others` has, sorted and each once. */
function without(names: readonly string[], others: readonly Named[]): readonly string[] {
  const taken = new Set(namesOf(others));
  return [...new Set(names)].filter((name) => !taken.has(name)).sort(compareNames);
}
