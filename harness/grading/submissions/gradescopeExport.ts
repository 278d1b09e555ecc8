/**
 * Reads Gradescope's export of an assignment: a folder `submission_ID` for each submission, and beside them a file
 * that says who handed in each.
 */
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parse } from 'yaml';
import { fieldsOf, type Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import type { SubmissionGrade, Submitter } from '../../contract/grading.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { isFile } from '../../targets/submission/manifestFile.ts';
import { textOf } from '../../text/encoding.ts';

export const metadataName = 'submission_metadata.yml';
const folderName = /^submission_\d+$/;

/** Whether these are the entries of an export. */
export function isExport(paths: readonly string[]): boolean {
  const names = paths.map((path) => basename(path));
  return names.includes(metadataName) && names.some((name) => folderName.test(name));
}

/** Whether a path inside an archive leads through the folder that Gradescope puts around an export. */
export function isInWrappedExport(path: string): boolean {
  return /^(\.\/)?assignment_\d+_export\//.test(path);
}

/** Whether the path is one submission of an export. */
export function isExported(path: string): boolean {
  return folderName.test(basename(path)) && isFile(join(dirname(path), metadataName));
}

/** The submitters of those paths that are part of an export. Throws UsageError. */
export function submittersByPath(paths: readonly string[]): ReadonlyMap<string, readonly Submitter[]> {
  const exported = paths.filter(isExported);
  const folders = new Set(exported.map((path) => dirname(path)));
  const metadata = new Map([...folders].map((folder) => [folder, readMetadata(join(folder, metadataName))]));
  return new Map(exported.map((path) => [path, metadata.get(dirname(path))?.get(basename(path)) ?? []]));
}

/** A grade records its submitters, so that it can be matched to a roster and returned when the download is no longer at hand. */
export function withSubmitters(
  grade: SubmissionGrade,
  sources: readonly Pick<SubmissionGrade, 'name' | 'submitters' | 'moodlePrefix'>[],
): SubmissionGrade {
  const { submitters, moodlePrefix } = sources.find(({ name }) => name === grade.name) ?? {};
  return { ...grade, ...(submitters && { submitters }), ...(moodlePrefix !== undefined && { moodlePrefix }) };
}

/**
 * The submitters by folder name. Only their lists are parsed: the rest is the output of autograders for every attempt,
 * which can be very long, and which Ruby writes in forms that strict YAML parsers reject.
 */
function readMetadata(file: string): ReadonlyMap<string, readonly Submitter[]> {
  let text: string;
  try {
    text = textOf(readFileSync(file)).replaceAll('\r\n', '\n');
  } catch (error) {
    throw new UsageError(message('cannot-read', { file, error: phraseOfError(error) }));
  }
  const submitters = new Map<string, readonly Submitter[]>();
  for (const entry of text.split(/\n(?=submission_\d+:)/)) {
    const [, name, indent] = /^(submission_\d+):.*\n( +)/.exec(entry) ?? [];
    if (name === undefined) continue;
    // Earlier attempts have submitters too, indented further.
    const list = new RegExp(String.raw`\n${indent}['"]?:?submitters['"]?:(.*(?:\n${indent}[ -].*)*)`);
    submitters.set(name, submittersIn(list.exec(entry)?.[1] ?? ''));
  }
  return submitters;
}

function submittersIn(list: string): readonly Submitter[] {
  // The failsafe schema reads every value as text, so that an id keeps its leading zeros.
  const people = orElse(() => parse(list, { schema: 'failsafe', logLevel: 'error' }) as Json, null);
  if (!Array.isArray(people)) return [];
  return people.map((person: Json) => {
    const fields = fieldsOf(person);
    const field = (key: string): string => {
      const value = fields[`:${key}`] ?? fields[key];
      return typeof value === 'string' && !['null', '~'].includes(value) ? value.trim() : '';
    };
    return { name: field('name'), id: field('sid'), email: field('email') };
  });
}
