/** `npm test` and `npm run test:all`: chooses what to run. The manual's page on contributing explains the suite. */
import { parseArgs } from 'node:util';
import { sourceFolders } from '../harness/build/compiled.js';
import { exitCodes } from '../harness/contract/exit.ts';
import { changedSince, testsNear } from './suite/changed.ts';
import { costsFile, readCosts, writeCosts, type Costs } from './suite/costs.ts';
import { reaching, readReferrers } from './suite/references.ts';
import { print, Report } from './suite/report.ts';
import { runSuite } from './suite/runSuite.ts';
import { allTestFiles, checks, isQuick, rootMark } from './suite/selection.ts';

const usage = `npm test                      the quick tests
npm test -- WORD…             the test files with one of these words in their path
npm test -- --changed [REV]   the tests near what has changed since REV (HEAD)
npm run test:all              the checks and all tests
npm run test:all -- --rest    the same, without the quick tests
With --record, each also writes the costs of what it ran to ${costsFile}.`;

function usageError(problem: unknown): never {
  const message = problem instanceof Error ? problem.message : String(problem);
  process.stderr.write(`error: ${message.trim()}\n\n${usage}\n`);
  process.exit(exitCodes.usage);
}

function orUsageError<T>(action: () => T): T {
  try {
    return action();
  } catch (error) {
    return usageError(error);
  }
}

const flag = { type: 'boolean', default: false } as const;
const { values: flags, positionals: words } = orUsageError(() =>
  parseArgs({ options: { all: flag, rest: flag, changed: flag, record: flag }, allowPositionals: true }),
);
if (flags.record && process.platform !== 'linux') usageError('--record needs Linux');
if (flags.changed && words.length > 1) usageError('--changed takes one revision');

const costs = readCosts();
const all = allTestFiles();

function filesNamed(): readonly string[] {
  const unused = words.find((word) => !all.some((file) => file.includes(word)));
  if (unused !== undefined) usageError(`no test file has ${unused} in its path`);
  return all.filter((file) => words.some((word) => file.includes(word)));
}

/** The near tests, and the quick ones that reach the change through other modules. */
function filesForChange(revision: string): readonly string[] {
  const changed = orUsageError(() => changedSince(revision));
  if (changed.length === 0) {
    print(`Nothing has changed since ${revision}. To test the last commit: npm test -- --changed HEAD~`);
    process.exit(0);
  }
  const referrers = readReferrers([...sourceFolders, 'test']);
  const near = testsNear(changed, all, referrers);
  const reached = reaching(changed, referrers);
  const chosen = all.filter((file) => near.includes(file) || (reached.has(file) && isQuick(file, costs)));
  print(`Near the changes since ${revision}: ${chosen.length} of ${all.length} test files.`);
  print('Others may be affected too: npm run test:all runs them all.');
  return chosen;
}

function allowedForUser(files: readonly string[]): readonly string[] {
  if (process.getuid?.() === 0) return files;
  const allowed = files.filter((file) => !file.includes(rootMark));
  if (allowed.length < files.length)
    print(
      `The tests that need root are left out. To run them: sudo env "PATH=$PATH" npm test -- ${rootMark}`,
    );
  return allowed;
}

function chooseFiles(): readonly string[] {
  if (flags.changed) return allowedForUser(filesForChange(words[0] ?? 'HEAD'));
  if (words.length > 0) return filesNamed();
  if (flags.rest) return allowedForUser(all.filter((file) => !isQuick(file, costs)));
  return allowedForUser(flags.all ? all : all.filter((file) => isQuick(file, costs)));
}

/** No measurement shows that a test merely looks for an installed file, so new quick tests have to be tried without. */
function record(measured: Costs): void {
  const updated = { ...costs, ...measured };
  writeCosts(updated, [...checks, ...all]);
  const joined = all.filter((file) => isQuick(file, updated) && !isQuick(file, costs));
  if (joined.length === 0) return;
  print('\nThese files have become quick. To check that they need only Node: .ci/bare npm test');
  for (const file of joined) print(`  ${file}`);
}

const hasChecks = flags.all && !flags.changed && words.length === 0;
const suite = { checks: hasChecks ? checks : [], files: chooseFiles(), costs, isMeasured: flags.record };
const report = new Report();
const measured = await runSuite(suite, report);
if (flags.record) record(measured);
process.exitCode = report.finish(performance.now() / 1000) ? 0 : 1;
