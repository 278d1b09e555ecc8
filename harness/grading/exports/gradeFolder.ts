/** Reads and writes the output folder of a grading. Every file is replaced atomically. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { textOf } from '../../contract/encoding.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { Gradebook } from '../../contract/grading.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { makeFolder } from '../../run/makeFolder.ts';
import { writeWhole } from '../../run/runFolder.ts';
import type { JobOptions } from '../jobs.ts';
import { gradesCsv } from './gradesCsv.ts';
import { writePages } from './pages.ts';
import { matchRoster, readRoster, type MatchedRoster } from './roster.ts';

const gradebookName = 'gradebook.json';

/** Returns the absolute path. */
export function makeGradeFolder(path: string): string {
  const out = resolve(path);
  makeFolder(out, (folder, why) => `cannot create ${folder}: ${why}. Choose another folder with --out`);
  return out;
}

/** Returns the gradebook as written, which includes the roster's missing students. */
export function writeGrades(
  out: string,
  book: Gradebook,
  { language, roster }: { readonly language: string; readonly roster?: MatchedRoster | undefined },
): Gradebook {
  const gradebook = roster === undefined ? book : { ...book, missing: roster.matched.missing };
  writeWhole(join(out, gradebookName), `${JSON.stringify(gradebook, null, 2)}\n`);
  writePages(out, gradebook, language);
  writeWhole(join(out, 'grades.csv'), gradesCsv(gradebook.submissions, language, roster));
  return gradebook;
}

/** Returns undefined if the folder has none. Throws UsageError if it is damaged. */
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

/** Reads the roster, if there is one, and matches it with the submission names. Throws UsageError. */
export function loadRoster(
  { roster: file, onProgress }: JobOptions & { readonly roster?: string },
  submissions: readonly string[],
): MatchedRoster | undefined {
  if (file === undefined) return undefined;
  let text: string;
  try {
    text = textOf(readFileSync(file));
  } catch (error) {
    throw new UsageError(`cannot read the roster ${file}: ${messageOf(error)}`);
  }
  const roster = readRoster(text, file);
  const matched = matchRoster(roster, submissions);
  onProgress?.({ kind: 'roster', missing: matched.missing, unmatched: matched.unmatched });
  return { roster, matched };
}
