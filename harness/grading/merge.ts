/** Merges the output folders of several shards. The result is the same as grading on a single machine. */
import { cpSync, existsSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { orElse } from '../base/orElse.ts';
import { UsageError } from '../contract/exit.ts';
import type { Gradebook } from '../contract/grading.ts';
import { message } from '../contract/messages/index.ts';
import { combined, isSameAssignment } from './assignment.ts';
import { loadDecisions } from './decisions/load.ts';
import {
  assignmentIn,
  otherAssignment,
  recordAssignment,
  requireGradeFolder,
} from './exports/folderOwner.ts';
import {
  loadRoster,
  readGradebook,
  withGradeFolder,
  writeGrades,
  type RosterOptions,
} from './exports/gradeFolder.ts';
import { collectReports } from './exports/returnedReports.ts';
import type { GradeOptions } from './grade.ts';
import { mergeGradebooks } from './scoring/gradebook.ts';
import { reconcileMerged } from './scoring/reconcile.ts';
import { requireAllShards } from './scoring/shards.ts';

export interface MergeOptions
  extends RosterOptions, Pick<GradeOptions, 'decisions' | 'language' | 'out' | 'onProgress'> {
  /** The `out` folder of each shard. */
  readonly folders: readonly string[];
}

/** Throws UsageError. */
export async function mergeGrades(options: MergeOptions): Promise<Gradebook> {
  const { folders, out: given = 'grades', onProgress } = options;
  const shards = new Map(folders.map((folder) => [folder, shardIn(folder)]));
  const books = [...shards.values()];
  const merged = mergeGradebooks(books);
  requireAllShards(shards);
  requireGradeFolder(given);
  return withGradeFolder(options, (out) => {
    const assignment = combined(folders.flatMap((folder) => assignmentIn(folder) ?? []));
    const earlier = assignmentIn(out);
    if (earlier !== undefined && !isSameAssignment(earlier, assignment))
      throw otherAssignment(given, earlier);
    const stored = orElse(() => readGradebook(out), undefined);
    const accounts = reconcileMerged(books, merged.submissions, stored);
    const decisions = loadDecisions(options.decisions, new Map([[out, stored], ...shards]));
    const ungraded = accounts.reconciliation.ungraded.map((name) => ({ name }));
    const roster = loadRoster({ ...options, out, stored }, [...merged.submissions, ...ungraded]);
    recordAssignment(out, assignment);
    for (const grade of merged.submissions) {
      const shard = folders.find((folder) => shards.get(folder)?.submissions.includes(grade)) ?? out;
      replaceFolder(resolve(shard, 'submissions', grade.name), join(out, 'submissions', grade.name));
    }
    const language = options.language ?? stored?.language ?? 'en';
    const written = writeGrades(out, { ...merged, ...accounts }, { language, roster, decisions, onProgress });
    return collectReports(out, written);
  });
}

function shardIn(folder: string): Gradebook {
  const book = readGradebook(folder);
  if (book !== undefined) return book;
  throw new UsageError(
    existsSync(join(folder, 'journal.jsonl'))
      ? message('shard-without-book', { folder })
      : message('no-gradebook', { folder }),
  );
}

function replaceFolder(from: string, to: string): void {
  if (from === to || !existsSync(from)) return;
  rmSync(to, { recursive: true, force: true });
  cpSync(from, to, { recursive: true, verbatimSymlinks: true });
}
