/**
 * Tells whether two gradings are of one assignment. No single fact does: a teacher retitles a rubric, corrects its tests, renames its
 * file and receives new work, while the next lab may have the same file name, title or items.
 */
import type { Text } from '../contract/grading.ts';

/** As in harness/contract/schemas/assignment.schema.json, but with absolute paths. */
export interface Assignment {
  /** The rubric's file or, without a rubric, the folders that hold the submissions. Empty for a built-in rubric, and absent if unknown. */
  readonly sources?: readonly string[] | undefined;
  /** The name that `--rubric` had, if that is one of Ordeal's own. */
  readonly builtIn?: string | undefined;
  /** In all their languages. Empty if no rubric was given, and no submission could be read. */
  readonly titles: readonly string[];
  /** The tests of each item, by its id. */
  readonly items: Readonly<Record<string, readonly string[]>>;
  /** The hashes of the submissions. */
  readonly work: readonly string[];
}

interface Outline {
  readonly title: Text;
  readonly items: readonly { readonly id: string; readonly tests?: readonly string[] }[];
}

/** There are several `rubrics` if each submission has that of its model. */
export function assignmentOf(
  rubrics: readonly Outline[],
  submissions: readonly { readonly hash: string }[],
  sources?: readonly string[],
): Assignment {
  const byId = Map.groupBy(
    rubrics.flatMap(({ items }) => items),
    ({ id }) => id,
  );
  return {
    sources,
    titles: distinct(
      rubrics.flatMap(({ title }) => (typeof title === 'string' ? title : Object.values(title))),
    ),
    items: Object.fromEntries(
      [...byId].map(([id, items]) => [id, distinct(items.flatMap(({ tests = [] }) => tests))]),
    ),
    work: distinct(submissions.map(({ hash }) => hash)).filter((hash) => hash !== ''),
  };
}

/** The assignment of a class that was graded in `parts`. */
export function combined(parts: readonly Assignment[]): Assignment {
  const items = parts.flatMap((part) => Object.entries(part.items).map(([id, tests]) => ({ id, tests })));
  const isKnown = parts.every(({ sources }) => sources !== undefined);
  return {
    ...assignmentOf([{ title: '', items }], []),
    sources: isKnown ? distinct(parts.flatMap(({ sources = [] }) => sources)) : undefined,
    builtIn: parts[0]?.builtIn,
    titles: distinct(parts.flatMap(({ titles }) => titles)),
    work: distinct(parts.flatMap(({ work }) => work)),
  };
}

/**
 * Under the same title, one of the source, the items and the work may have changed. Under a new title, the work must be the same, and
 * the items too. So what is the same without any work is also the same with it.
 */
export function isSameAssignment(earlier: Assignment, now: Assignment): boolean {
  // Built-in rubrics have many items in common, and releases reword their titles.
  if (earlier.builtIn !== undefined && now.builtIn !== undefined) return earlier.builtIn === now.builtIn;
  const isSameSource = earlier.sources && now.sources && common(earlier.sources, now.sources) > 0;
  if (earlier.titles.length === 0 || now.titles.length === 0) return isSameSource !== false;

  const itemsBefore = Object.keys(earlier.items).length;
  const itemsNow = Object.keys(now.items).length;
  const itemsMax = Math.max(itemsBefore, itemsNow);
  const itemsKept = countKeptItems(earlier, now);
  // A rubric that is fitted to a program, or handed out, may have only a few of the items.
  const isAlike = 2 * itemsKept >= itemsMax || itemsKept === Math.min(itemsBefore, itemsNow);
  const unchanged = common(earlier.work, now.work);
  // Late submissions, a shard and `--only` make one of the two classes smaller.
  const isSameWork = unchanged > 0 && 2 * unchanged >= Math.min(earlier.work.length, now.work.length);
  if (common(earlier.titles, now.titles) > 0)
    return [isSameSource !== false, isAlike, isSameWork].filter(Boolean).length >= 2;

  // In one file, items may change. From an unknown file they may only be added, and another file must have the same.
  if (isSameSource === undefined) return isSameWork && itemsKept === itemsBefore;
  return isSameWork && (isSameSource ? isAlike : itemsKept === itemsMax);
}

/** Whether a whole class has handed in other files. One or two students may all have corrected theirs. */
export function isAllNewWork(earlier: Assignment, now: Assignment): boolean {
  return Math.min(earlier.work.length, now.work.length) > 2 && common(earlier.work, now.work) === 0;
}

/** An item is kept if it has its id, and has not had all its tests replaced. */
function countKeptItems(earlier: Assignment, now: Assignment): number {
  const before = new Map(Object.entries(earlier.items));
  return Object.entries(now.items).filter(([id, tests]) => {
    const old = before.get(id);
    return old !== undefined && (old.length === 0 || tests.length === 0 || common(old, tests) > 0);
  }).length;
}

function common(one: readonly string[], other: readonly string[]): number {
  return new Set(one).intersection(new Set(other)).size;
}

function distinct(all: readonly string[]): readonly string[] {
  return [...new Set(all)];
}
