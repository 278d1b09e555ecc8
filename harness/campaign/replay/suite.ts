/** `sim --replay` of a folder of runs: its stored failures are a regression suite. */
import { realpathSync } from 'node:fs';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { errorIn } from '../../contract/messages/index.ts';
import type { Validity } from '../../contract/verdict.ts';
import type { SimResult } from '../result.ts';
import { replayScenario, type ReplayOptions } from './replay.ts';
import { storedFailuresIn, type SkippedRun } from './storedFailures.ts';

/** `error` says why it could not be replayed, such as a malformed scenario or a program that has moved. */
export type SuiteRun =
  | { readonly path: string; readonly valid: Validity; readonly result: SimResult }
  | { readonly path: string; readonly valid: 'unknown'; readonly error: string };

/** The output of `--json`; see replaySuite.schema.json. */
export interface SuiteResult {
  /** True only if every stored failure was replayed and passed. */
  readonly valid: Validity;
  /** The number of stored failures. `runs` has fewer if the signal aborted. */
  readonly count: number;
  readonly runs: readonly SuiteRun[];
  readonly skipped: readonly SkippedRun[];
}

/** Never adds to the suite: failures are stored only if `out` is another folder. Rejects with UsageError if it has no failure. */
export async function replaySuite(
  folder: string,
  options: ReplayOptions = {},
  onRun?: (run: SuiteRun) => void,
): Promise<SuiteResult> {
  const { failures, skipped } = storedFailuresIn(folder);
  if (failures.length === 0)
    throw new UsageError(
      `--replay needs a run folder that sim wrote, a folder of them, or a scenario file: ${folder} has no simulated failure`,
    );
  const { out = folder, signal } = options;
  const store = options.store !== false && orElse(() => realpathSync(out), out) !== realpathSync(folder);
  const runs: SuiteRun[] = [];
  for (const path of failures) {
    if (signal?.aborted) break;
    const run = await replayScenario(path, { ...options, store }).then(
      (result): SuiteRun => ({ path, valid: result.valid, result }),
      (error: unknown): SuiteRun => ({
        path,
        valid: 'unknown',
        error: errorIn(error, options.describeIn ?? 'en'),
      }),
    );
    runs.push(run);
    onRun?.(run);
  }
  const passes = runs.filter((run) => run.valid === true).length;
  const valid = runs.some((run) => run.valid === false) ? false : passes === failures.length || 'unknown';
  return { valid, count: failures.length, runs, skipped };
}
