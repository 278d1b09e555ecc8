/** Finds the failures in a folder of runs. It may also hold passes, real runs, scenario files and anything else. */
import { existsSync, lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { orElse } from '../../base/orElse.ts';
import { readResults, runPaths, scenarioPath } from '../../store/runFolder.ts';
import { textOf } from '../../text/encoding.ts';
import { readScenario } from '../stored/scenarioFile.ts';

export interface SkippedRun {
  readonly path: string;
  /** `real-failure`: it failed on real processes, so it has no scenario. `duplicate`: an earlier one has the same scenario. */
  readonly reason: 'no-failure' | 'real-failure' | 'duplicate' | 'not-a-run';
}

export function isFolderOfRuns(path: string): boolean {
  return isFolder(path) && !isRun(path);
}

/** In order of name, which is the order of time. Malformed scenarios are among the failures, so that they get reported. */
export function storedFailuresIn(folder: string): { failures: string[]; skipped: SkippedRun[] } {
  const failures: string[] = [];
  const skipped: SkippedRun[] = [];
  const seen: unknown[] = [];
  for (const path of entriesOf(folder)) {
    const identity = orElse(() => identityOf(path), path);
    const isDuplicate = seen.some((other) => isDeepStrictEqual(other, identity));
    const reason = isDuplicate ? 'duplicate' : whyNotReplayed(path);
    if (reason === undefined) {
      failures.push(path);
      seen.push(identity);
    } else skipped.push({ path, reason });
  }
  return { failures, skipped };
}

/** The folders and scenario files, without links to each other such as `latest`. */
function entriesOf(folder: string): readonly string[] {
  const real = realpathSync(folder);
  const isAlias = (path: string): boolean =>
    lstatSync(path).isSymbolicLink() && dirname(realpathSync(path)) === real;
  return readdirSync(folder)
    .filter((name) => !name.startsWith('.'))
    .sort()
    .map((name) => join(folder, name))
    .filter((path) => (isFolder(path) || isScenarioFile(path)) && !isAlias(path));
}

function whyNotReplayed(path: string): SkippedRun['reason'] | undefined {
  if (!isFolder(path)) return undefined;
  if (!isRun(path)) return 'not-a-run';
  const valid = readResults(path)?.valid;
  if (!existsSync(scenarioPath(path))) return valid === false ? 'real-failure' : 'no-failure';
  // A seed without a verdict was stored because it went wrong. A session is stored in any case.
  const isSession = orElse(() => readScenario(path).scenario.script.kind === 'session', false);
  return valid === true || (valid === 'unknown' && isSession) ? 'no-failure' : undefined;
}

/** Equal for a failure and the copy that its replay stored. */
function identityOf(path: string): unknown {
  const { options, scenario } = readScenario(path);
  return { options: { ...options, profile: undefined, isolation: undefined }, scenario };
}

function isFolder(path: string): boolean {
  return orElse(() => statSync(path).isDirectory(), false);
}

function isRun(folder: string): boolean {
  return existsSync(scenarioPath(folder)) || existsSync(runPaths(folder).history);
}

/** Also if it is damaged. */
function isScenarioFile(path: string): boolean {
  return path.endsWith('.json') && orElse(() => /"scenario"\s*:/.test(textOf(readFileSync(path))), false);
}
