/** Reads and writes the grading output folder. Every file is replaced atomically. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { textOf } from '../../text/encoding.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { Gradebook } from '../../contract/grading.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { makeFolder } from '../../store/makeFolder.ts';
import { writeAtomically } from '../../store/runFolder.ts';
import type { JobOptions } from '../jobs.ts';
import { gradeColumns } from './gradeColumns.ts';
import { gradesCsv } from './gradesCsv.ts';
import { writePages } from './pages.ts';
import { labelOf, matchRoster, readRoster, type MatchedRoster } from './roster.ts';

const gradebookName = 'gradebook.json';

/** Returns the absolute path. */
export function makeGradeFolder(path: string): string {
  const out = resolve(path);
  makeFolder(out, (folder, why) => `cannot create ${folder}: ${why}. Choose another folder with --out`);
  return out;
}

interface Output extends Pick<JobOptions, 'onProgress'> {
  readonly language: string;
  readonly roster?: MatchedRoster | undefined;
}

/** Returns the gradebook as written, which includes the roster's names and missing students. */
export function writeGrades(
  out: string,
  book: Gradebook,
  { language, roster, onProgress }: Output,
): Gradebook {
  const gradebook = roster === undefined ? book : withStudents(book, roster);
  const maxima = [...new Set(book.submissions.map(({ max }) => max))].sort((one, other) => one - other);
  if (maxima.length > 1) onProgress?.({ kind: 'maxima', maxima });
  if (roster !== undefined && gradeColumns(roster.roster, roster.column).grade >= 0)
    onProgress?.({
      kind: 'provisional',
      names: book.submissions.filter(({ needsPerson }) => needsPerson).map(({ name }) => name),
    });
  writeAtomically(join(out, gradebookName), `${JSON.stringify(gradebook, null, 2)}\n`);
  writePages(out, gradebook, language);
  writeAtomically(join(out, 'grades.csv'), gradesCsv(gradebook.submissions, language, roster));
  return gradebook;
}

function withStudents(book: Gradebook, { roster, matched }: MatchedRoster): Gradebook {
  const submissions = book.submissions.map(({ student: _, ...grade }) => {
    const rows = roster.rows.filter((row) => matched.submissionOf.get(row) === grade.name);
    const student = rows.map((row) => labelOf(roster.columns, row)).join('; ');
    return student === '' ? grade : { ...grade, student };
  });
  return { ...book, submissions, missing: matched.missing };
}

/** Returns undefined if the folder has no gradebook. Throws UsageError if the gradebook is corrupt. */
export function readGradebook(folder: string): Gradebook | undefined {
  const file = join(folder, gradebookName);
  if (!existsSync(file)) return undefined;
  let gradebook: unknown;
  try {
    gradebook = JSON.parse(textOf(readFileSync(file)));
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${messageOf(error)}`);
  }
  const problems = schemaProblems('gradebook', gradebook);
  if (problems.length > 0) throw new UsageError(`${file} is not a valid gradebook: ${problems.join('; ')}`);
  return gradebook as Gradebook;
}

/** Reads the roster, if one was given, and matches it against the submission names. Throws UsageError. */
export function loadRoster(
  { roster: file, column, onProgress }: JobOptions & { readonly roster?: string; readonly column?: string },
  submissions: readonly string[],
): MatchedRoster | undefined {
  if (file === undefined && column !== undefined) throw new UsageError('--column needs --roster');
  if (file === undefined) return undefined;
  let text: string;
  try {
    text = textOf(readFileSync(file));
  } catch (error) {
    throw new UsageError(`cannot read the roster ${file}: ${messageOf(error)}`);
  }
  const roster = readRoster(text, file);
  // Fail early if the grade column is ambiguous.
  gradeColumns(roster, column);
  const matched = matchRoster(roster, submissions);
  onProgress?.({ kind: 'roster', missing: matched.missing, unmatched: matched.unmatched });
  return { roster, matched, column };
}
