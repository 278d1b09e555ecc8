/** Records which assignment an output folder belongs to, and keeps gradings out of every other folder. */
import { existsSync, lstatSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { visible } from '../../../reports/data/text.ts';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { schemaMessages } from '../../contract/schemas/validate.ts';
import { writeAtomically } from '../../store/runFolder.ts';
import { assignmentOf, type Assignment } from '../assignment.ts';
import { allNamesIn } from '../submissions/folders.ts';
import { readGradebook } from './gradeFolder.ts';

/** Empty from the start of a folder's first grading until its submissions have been read. */
const recordName = '.ordeal-assignment.json';

/** A folder with only these is empty: what file managers, Git and file systems leave, and Ordeal's locks and temporary files. */
const litter =
  /^(\.DS_Store|\._.*|\.directory|Thumbs\.db|desktop\.ini|\.git(keep|ignore)|\.keep|lost\+found|\.lock-.*|\.ordeal-.*)$/;
/** What a grading writes before its gradebook. */
const workingName = /^(journal\.jsonl|submissions|downloads)$/;
/** These outlast `rm -r grades/*`. */
const hiddenName = /^(\.builds|\.manifests|\.solution|\.grades\.csv\.sha256)$/;

/** Throws UsageError unless the folder is new, empty, or made by a grading. `handedIn` are the paths of the submissions. */
export function requireGradeFolder(folder: string, handedIn: readonly string[] = []): void {
  const own = resolve(folder, 'submissions');
  // Even a gradebook beside the class does not make its folder one of results.
  const holdsClass = handedIn.some((path) => [resolve(path), resolve(path, '..')].includes(own));
  const name = holdsClass ? 'submissions' : foreignNamesIn(folder)[0];
  if (name !== undefined)
    throw new UsageError(message('folder.foreign', { folder, name: visible(name, 200) }));
}

/** A teacher may add files to a folder of results, so none is foreign there. Throws UsageError. */
function foreignNamesIn(folder: string): readonly string[] {
  const all = allNamesIn(folder).toSorted();
  const has = (...names: readonly string[]): boolean => names.some((name) => all.includes(name));
  if (has(recordName, '.grades.csv.sha256') && has('gradebook.json', 'journal.jsonl')) return [];
  if (readGradebook(folder) !== undefined) return [];
  const isBegun = has(recordName, 'journal.jsonl');
  return all
    .filter((name) => !litter.test(name) && !hiddenName.test(name) && !(isBegun && workingName.test(name)))
    .filter((name) => !holdsNoFile(join(folder, name)));
}

/** True of a folder that has just been made for the file of `--reporter`. */
function holdsNoFile(path: string): boolean {
  const isEmpty = (): boolean => readdirSync(path).every((name) => holdsNoFile(join(path, name)));
  return orElse(() => lstatSync(path).isDirectory() && isEmpty(), false);
}

/** Call it before the first file is written, so that a grading that stops at any point can be resumed. */
export function claimFolder(out: string): void {
  writeFileSync(join(out, recordName), '', { flag: 'a' });
}

export function recordAssignment(out: string, assignment: Assignment): void {
  const sources = assignment.sources?.map((path) => relative(out, path));
  writeAtomically(join(out, recordName), `${JSON.stringify({ ...assignment, sources }, null, 2)}\n`);
}

/** Undefined if the folder has no results. */
export function assignmentIn(folder: string): Assignment | undefined {
  const grades = orElse(() => readGradebook(folder), undefined)?.submissions ?? [];
  if (grades.length === 0 && !existsSync(join(folder, 'journal.jsonl'))) return undefined;
  const graded = assignmentOf(
    grades.map(({ rubric: { title }, items }) => ({ title, items })),
    grades,
  );
  const record = orElse((): unknown => JSON.parse(readFileSync(join(folder, recordName), 'utf8')), undefined);
  if (schemaMessages('assignment', record).length > 0) return grades.length === 0 ? undefined : graded;
  const { sources, builtIn, titles, items, work } = record as Assignment;
  return {
    sources: sources?.map((path) => resolve(folder, path)),
    builtIn,
    titles,
    items,
    // After `--only`, the gradebook knows more of the class than the last grading saw.
    work: [...new Set([...work, ...graded.work])],
  };
}

export function otherAssignment(folder: string, { titles: [title = '?'] }: Assignment): UsageError {
  return new UsageError(message('folder.other-assignment', { folder, title: visible(title, 200) }));
}
