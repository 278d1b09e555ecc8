/** Merges the output folders of several shards. The result is the same as grading on a single machine. */
import { cpSync, existsSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UsageError } from '../contract/exit.ts';
import type { Gradebook } from '../contract/grading.ts';
import { loadRoster, makeGradeFolder, readGradebook, writeGrades } from './exports/gradeFolder.ts';
import type { GradeOptions } from './grade.ts';
import { mergeGradebooks } from './scoring/gradebook.ts';

export interface MergeOptions extends Pick<
  GradeOptions,
  'roster' | 'column' | 'language' | 'out' | 'onProgress'
> {
  /** The `out` folder of each shard. */
  readonly folders: readonly string[];
}

/** Throws UsageError. */
export function mergeGrades(options: MergeOptions): Gradebook {
  const { folders, language = 'en' } = options;
  const books = folders.map((folder) => {
    const book = readGradebook(folder);
    if (book === undefined)
      throw new UsageError(`${folder} has no gradebook.json. Pass the --out folder of each shard`);
    return book;
  });
  const book = mergeGradebooks(books);
  const out = makeGradeFolder(options.out ?? 'grades');
  for (const grade of book.submissions) {
    const shard = folders.find((_, at) => books[at]?.submissions.includes(grade)) ?? out;
    replaceFolder(resolve(shard, 'submissions', grade.name), join(out, 'submissions', grade.name));
  }
  const names = book.submissions.map(({ name }) => name);
  return writeGrades(out, book, {
    language,
    roster: loadRoster(options, names),
    onProgress: options.onProgress,
  });
}

function replaceFolder(from: string, to: string): void {
  if (from === to || !existsSync(from)) return;
  rmSync(to, { recursive: true, force: true });
  cpSync(from, to, { recursive: true, verbatimSymlinks: true });
}
