/**
 * Finds and reads the table of decisions. It is the file that the teacher names, now or for an earlier grading. No folder is
 * searched for it, since a student could have put one there.
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import type { Gradebook } from '../../contract/grading.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { textOf } from '../../text/encoding.ts';
import type { SubmissionSource } from '../submissions/discover.ts';
import { parseDecisions, type DecisionTable } from './table.ts';

export interface Decisions extends DecisionTable {
  /** Absolute path. */
  readonly file: string;
  /** The gradebooks that the teacher may have had in mind, the likeliest first. */
  readonly earlier: readonly Gradebook[];
}

/** `books` are the gradebooks that are replaced or merged, by folder. Throws UsageError. */
export function loadDecisions(
  given: string | undefined,
  books: ReadonlyMap<string, Gradebook | undefined>,
  submissions: readonly SubmissionSource[] = [],
): Decisions | undefined {
  const file = given === undefined ? rememberedFile(books) : resolve(given);
  if (file === undefined) return undefined;
  let text: string;
  try {
    text = textOf(readFileSync(file));
  } catch (error) {
    throw new UsageError(message('cannot-read', { file, error: phraseOfError(error) }));
  }
  const handedIn = [
    ...submissions.flatMap((source) => source.parts ?? [source]).map(({ path }) => path),
    ...[...books.keys()].flatMap((out) => [join(out, 'downloads'), join(out, 'submissions')]),
  ];
  if (handedIn.some((path) => existsSync(path) && contains(realpathSync(path), realpathSync(file))))
    throw new UsageError(message('decisions.handed-in', { file }));
  const earlier = [...books.values()].filter((book) => book !== undefined);
  return { ...parseDecisions(text, file), file, earlier };
}

function rememberedFile(books: ReadonlyMap<string, Gradebook | undefined>): string | undefined {
  const [file, other] = new Set(
    [...books].flatMap(([folder, book]) => (book?.decisions ? [resolve(folder, book.decisions.file)] : [])),
  );
  if (file === undefined) return undefined;
  if (other !== undefined) throw new UsageError(message('decisions.several-files', { file, other }));
  if (!existsSync(file)) throw new UsageError(message('decisions.file-gone', { file }));
  return file;
}
