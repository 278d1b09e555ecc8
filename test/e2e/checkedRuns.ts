/** Makes an end-to-end test also prove that `check` agrees with every run that it stored. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { checkFile } from '../../harness/check/checkFile.ts';
import type { Results } from '../../harness/contract/results.ts';
import { readConfig, readResults } from '../../harness/store/runFolder.ts';
import { temporaryFolder } from './folder.ts';

/** Like `temporaryFolder`, and checks the run folders below it after each test that passed. */
export function folderOfCheckedRuns(): () => string {
  afterEach('check agrees with the stored runs', function () {
    if (this.currentTest?.state === 'passed') for (const run of runsIn(folder())) assertCheckAgrees(run);
  });
  const folder = temporaryFolder();
  return folder;
}

function runsIn(folder: string): readonly string[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  if (entries.some(({ name }) => name === 'history.jsonl')) return [folder];
  return entries.filter((entry) => entry.isDirectory()).flatMap(({ name }) => runsIn(join(folder, name)));
}

function assertCheckAgrees(folder: string): void {
  const results = readResults(folder);
  // A run that was killed has no verdict, and `check` runs a user's own checkers only on request.
  if (results === undefined || readConfig(folder)?.system?.hasOwnChecks === true) return;
  const { row } = checkFile(folder, { brief: true });
  assert.deepEqual(verdictOf(row), verdictOf(results));
  assert.deepEqual(row.failover, results.failover);
}

export function verdictOf(
  judged: Partial<Pick<Results, 'valid' | 'gaps' | 'problem' | 'internalFailure'>>,
): object {
  const { valid, gaps = [], problem, internalFailure } = judged;
  return {
    valid,
    gaps: gaps.map(({ code }) => code),
    problem: problem?.kind,
    failure: internalFailure?.kind,
  };
}
