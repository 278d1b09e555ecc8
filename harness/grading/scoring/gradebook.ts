/** Assembles gradebooks from shards and from earlier grading runs. */
import { UsageError } from '../../contract/exit.ts';
import type { Gradebook, Rubric, SubmissionGrade } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { compareNames } from '../../text/nameOrder.ts';
import { rubricName } from '../rubrics/identity.ts';

export function sortedByName<T extends { readonly name: string }>(submissions: readonly T[]): readonly T[] {
  return [...submissions].sort((one, other) => compareNames(one.name, other.name));
}

/** Throws UsageError if the shards contradict each other. */
export function mergeGradebooks(books: readonly Gradebook[]): Omit<Gradebook, 'reconciliation'> {
  const [first, ...others] = books;
  if (first === undefined) throw new UsageError(message('nothing-to-merge'));
  const differing = others.find(({ release }) => release !== first.release);
  if (differing !== undefined)
    throw new UsageError(
      message('releases-differ', { release: first.release, otherRelease: differing.release }),
    );
  const submissions = new Map<string, SubmissionGrade>();
  for (const grade of books.flatMap((book) => book.submissions)) {
    const known = submissions.get(grade.name);
    if (known !== undefined && (known.hash !== grade.hash || known.rubric.hash !== grade.rubric.hash))
      throw new UsageError(message('graded-twice', { name: grade.name }));
    if (known !== undefined && known.descriptionHash !== grade.descriptionHash)
      throw new UsageError(message('description.shards-differ', { name: grade.name }));
    submissions.set(grade.name, known ?? grade);
  }
  requireSameFiles(books.flatMap((book) => book.submissions));
  const sandboxes = [...new Set(books.map(({ sandbox }) => sandbox))];
  return {
    version: 1,
    release: first.release,
    sandbox: sandboxes.join('; '),
    submissions: sortedByName([...submissions.values()]),
  };
}

/** Grades by one rubric are comparable only if it had the same functions and overlay. */
function requireSameFiles(grades: readonly SubmissionGrade[]): void {
  for (const { name, rubric } of grades) {
    const first = grades.find((other) => other.rubric.hash === rubric.hash)!;
    if (first.rubric.filesHash !== rubric.filesHash)
      throw new UsageError(message('rubric.files-differ', { name: first.name, other: name }));
  }
}

interface Pending {
  readonly name: string;
  readonly hash: string;
  readonly rubric: Rubric;
  readonly description?: { readonly hash: string };
  readonly teacher?: { readonly hash: string } | undefined;
}

/**
 * The stored grades that are still valid. A pending submission keeps its grade if its files and rubric are unchanged,
 * which matters when grading is interrupted before reaching it. Other submissions keep their grades only with
 * `keepOthers`.
 */
export function retainedGrades(
  stored: readonly SubmissionGrade[],
  pending: readonly Pending[],
  { keepOthers }: { readonly keepOthers: boolean },
): readonly SubmissionGrade[] {
  return stored.filter((grade) => {
    const current = pending.find(({ name }) => name === grade.name);
    if (current === undefined) return keepOthers;
    if (current.description?.hash !== grade.descriptionHash) return false;
    const { hash, filesHash } = rubricName(current.rubric, current.teacher?.hash);
    return current.hash === grade.hash && hash === grade.rubric.hash && filesHash === grade.rubric.filesHash;
  });
}

/** The grades of `stored`, for a gradebook of `release`. Each remembers which release made it, since built-in tests change. */
export function carriedOver(stored: Gradebook | undefined, release: string): readonly SubmissionGrade[] {
  if (stored === undefined) return [];
  return stored.submissions.map((grade) =>
    stored.release === release ? grade : { release: stored.release, ...grade },
  );
}

/** The names of the submissions, grouped by the rubric, the teacher's files and the release that graded them. */
export function testVersions(book: Gradebook): readonly (readonly string[])[] {
  // Without `--rubric`, each program has a rubric fitted to it, so their differences mean nothing.
  const hasOneRubric = book.submissions.some(
    ({ rubric }) => rubric.isGiven === true || rubric.filesHash !== undefined,
  );
  const groups = new Map<string, readonly string[]>();
  for (const { name, rubric, release = book.release } of book.submissions) {
    const key = JSON.stringify(hasOneRubric ? [release, rubric.hash, rubric.filesHash] : [release]);
    groups.set(key, [...(groups.get(key) ?? []), name]);
  }
  return [...groups.values()];
}
