/**
 * Prints the rows of the manual's table of costs (docs/measurements.md), for the named rubrics or else for all.
 *
 *     npx tsx test/harness/grading/rubricCosts.ts [RUBRIC...]
 *
 * It needs an idle machine. It counts the whole machine's CPU time, since that of a process which dies with its sandbox is
 * credited to no parent.
 */
import { execFileSync } from 'node:child_process';
import { cpus } from 'node:os';
import { join } from 'node:path';
import type { Gradebook } from '../../../harness/contract/grading.ts';
import { families } from '../../../harness/grading/catalogue/index.ts';
import { unitSources, writeUnitProgram } from '../../../harness/grading/catalogue/unitPrograms.ts';
import { writeVariant } from '../../../harness/grading/catalogue/variant.ts';
import { builtInUnitFolder, unitNames } from '../../../harness/grading/units/index.ts';
import { withTemporaryFolder } from '../../../harness/runtime/temporaryFolder.ts';

const named = process.argv.slice(2);
for (const rubric of named.length > 0 ? named : [...families.map(({ model }) => model), ...unitNames]) {
  const row = await withTemporaryFolder('ordeal-costs-', (folder) => Promise.resolve(rowOf(rubric, folder)));
  process.stdout.write(`${row}\n`);
}

function rowOf(rubric: string, folder: string): string {
  const flags = ['--rubric', rubric, '--out', join(folder, 'grades'), '--json'];
  const args = ['harness/cli/start.js', 'grade', writeSolution(rubric, folder), ...flags];
  const busyBeforeMs = busyMs();
  const startedMs = performance.now();
  const book = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as Gradebook;
  const { score, max } = book.submissions[0]!;
  if (score !== max) throw new Error(`the solution of ${rubric} earned ${score} of ${max} points`);
  const seconds = [busyMs() - busyBeforeMs, performance.now() - startedMs].map((ms) => Math.round(ms / 1000));
  return `|\`${rubric}\`|${seconds.join('|')}|`;
}

function writeSolution(rubric: string, parent: string): string {
  const family = families.find(({ model }) => model === rubric);
  if (family !== undefined) return writeVariant({ family }, parent);
  const unit = builtInUnitFolder(rubric);
  return writeUnitProgram(unit, { name: 'solution', sources: unitSources(unit, 'solution') }, parent);
}

function busyMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
}
