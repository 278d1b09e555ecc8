/** Accounts for what a grading found and what it graded, and checks that shards add up to a class. */
import { createHash } from 'node:crypto';
import { UsageError } from '../../contract/exit.ts';
import type { Gradebook, SubmissionGrade } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import type { FoundClass } from '../submissions/classDownload.ts';
import { sortedByName } from './gradebook.ts';

type Named = { readonly name: string };
type Accounts = Pick<Gradebook, 'classHash' | 'shard' | 'unfinished' | 'entered' | 'reconciliation'>;

const namesOf = (all: readonly Named[]): readonly string[] => all.map(({ name }) => name);
const without = (names: readonly string[], all: readonly Named[]): readonly string[] =>
  [...new Set(names)].filter((name) => !all.some((one) => one.name === name)).sort();

/** Submissions are assigned to shards round-robin in name order, so that every machine computes the same split. */
export function shareOf<T extends Named>(submissions: readonly T[], shard: Gradebook['shard']): readonly T[] {
  return sortedByName(submissions).filter(
    (_, at) => shard === undefined || at % shard.of === shard.number - 1,
  );
}

export interface Grading {
  readonly shard: Gradebook['shard'];
  readonly found: FoundClass;
  readonly selected: readonly Named[];
  /** All grades in the new gradebook. */
  readonly graded: readonly Named[];
  /** The gradebook that it replaces. */
  readonly stored: Gradebook | undefined;
  /** Whether it only amends that gradebook. */
  readonly keepsOthers: boolean;
}

export function reconcile(grading: Grading): Accounts {
  const { found, selected, graded, stored, keepsOthers } = grading;
  const names = namesOf(sortedByName(found.submissions));
  const foundHash = createHash('sha256').update(JSON.stringify(names)).digest('hex');
  // Regrading one student in a shard's folder leaves it that shard of that class, even if only their path is given.
  const amended =
    keepsOthers && grading.shard === undefined && stored?.shard !== undefined ? stored : undefined;
  const { classHash = foundHash, shard } = amended ?? { shard: grading.shard };
  const isWholeClass = classHash === foundHash;
  const share = isWholeClass ? shareOf(found.submissions, shard) : selected;
  const {
    files = found.files,
    leftOver,
    submissions,
  } = (isWholeClass ? undefined : amended?.reconciliation) ?? {
    ...found,
    submissions: new Set([...names, ...namesOf(graded)]).size,
  };
  const inherited = keepsOthers ? without(stored?.unfinished ?? [], selected) : [];
  const due = without(namesOf(shard === undefined ? selected : share), graded);
  const unfinished = [...new Set([...due, ...inherited])].sort();
  return {
    classHash,
    ...(shard && { shard }),
    ...(unfinished.length > 0 && { unfinished }),
    ...(stored?.entered && { entered: stored.entered }),
    reconciliation: {
      files,
      leftOver,
      submissions,
      ungraded: without([...namesOf(share), ...unfinished], graded),
      dropped: without(namesOf(stored?.submissions ?? []), [...graded, ...selected]),
    },
  };
}

/** `graded` are the merged grades, and `stored` is the gradebook that they replace. */
export function reconcileMerged(
  books: readonly Gradebook[],
  graded: readonly Named[],
  stored: Gradebook | undefined,
): Accounts {
  // Every shard has seen all the files of its class.
  const classes = [
    ...new Map(books.map(({ classHash, reconciliation }) => [classHash, reconciliation])).values(),
  ];
  const counts = classes.flatMap((account) => account?.files ?? []);
  const ungraded = without(
    books.flatMap(({ reconciliation }) => reconciliation?.ungraded ?? []),
    graded,
  );
  const entered = [...new Set([stored, ...books].flatMap((book) => book?.entered ?? []))];
  return {
    ...(entered.length > 0 && { entered }),
    reconciliation: {
      ...(counts.length === classes.length && { files: counts.reduce((sum, count) => sum + count, 0) }),
      leftOver: classes.flatMap((account) => account?.leftOver ?? []),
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

/** `books` are keyed by their folders. Throws UsageError. */
export function requireAllShards(books: ReadonlyMap<string, Gradebook>): void {
  for (const [folder, { unfinished = [] }] of books)
    if (unfinished.length > 0)
      throw new UsageError(message('shard-unfinished', { folder, unfinished: unfinished.join(', ') }));
  const all = [...books.values()];
  // Earlier releases did not record the shard, so each of their gradebooks may be any one.
  const unknown = all.filter(({ reconciliation }) => reconciliation === undefined).length;
  for (const [folder, { shard, classHash }] of books) {
    if (shard === undefined) continue;
    const siblings = all.filter((book) => book.classHash === classHash && book.shard?.of === shard.of);
    const numbers = new Set(siblings.map((book) => book.shard?.number));
    if (numbers.size + unknown >= shard.of) continue;
    let absent = 1;
    while (numbers.has(absent)) absent++;
    const more = shard.of - numbers.size - 1;
    throw new UsageError(
      all.some((book) => book.shard !== undefined && !siblings.includes(book))
        ? message('shards-differ', { folder })
        : message('shard-missing', {
            absent,
            count: shard.of,
            more: more > 0 ? message('more-shards', { more }) : '',
          }),
    );
  }
}
