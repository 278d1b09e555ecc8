/** The engine's public entry point. Everything that it imports is loaded with the library, so it must stay small. */
import {
  runLimits,
  type RunProgress,
  type RunResult,
  type RunSettings,
  type RunTestOptions,
  type WorkerSettings,
} from '../contract/runOptions.ts';
import { settingsOf } from './options.ts';
import { runUndisturbed } from './repeatedRun.ts';

/**
 * Starts a cluster, drives it under faults, checks the history and writes a run folder. Resolves to what
 * `ordeal jepsen --json` prints, whatever the verdict. If the program under test does not start or does not understand its
 * requests, `valid` is `'unknown'` and `problem` says why. Prints nothing, and several calls may run at once.
 *
 * A run that a disturbance leaves without a verdict is repeated once.
 *
 * With `repeat`, it stops at the first run that fails or cannot start, and resolves to that run. Otherwise it resolves to the
 * first run without a verdict, or else to the last one.
 *
 * @throws UsageError if the options are invalid.
 * @throws Interrupted if `signal` aborts before the cluster is up. After that, the history so far is checked and returned.
 * @throws HarnessError if the harness fails, for example on a full disk.
 */
export function runTest(options: RunTestOptions): Promise<RunResult> {
  return runTestWith(options, {});
}

/** `runTest`, with the settings that only a command gives. */
export async function runTestWith(
  options: RunTestOptions,
  ofCommand: Omit<WorkerSettings, keyof RunSettings>,
): Promise<RunResult> {
  const settings = settingsOf(options);
  const { effectiveSettings } = await import('./userSettings.ts');
  return runRepeatedly({ ...effectiveSettings(settings), ...ofCommand }, options);
}

/** `runTest`, for settings that have been checked. */
export async function runRepeatedly(
  { repeat = 1, ...settings }: WorkerSettings,
  options: Pick<RunTestOptions, 'signal' | 'onProgress'>,
): Promise<RunResult> {
  const { signal } = options;
  let interrupted = false;
  const onProgress = (progress: RunProgress): void => {
    if (progress.kind === 'checked') ({ interrupted } = progress);
    options.onProgress?.(progress);
  };
  let firstUnknown: RunResult | undefined;
  for (let run = 0; ; run++) {
    const seed = settings.seed === undefined ? {} : { seed: (settings.seed + run) % (runLimits.seed[1] + 1) };
    const result = await runUndisturbed({ ...settings, ...seed }, { signal, onProgress });
    if (hasFailed(result)) return result;
    if (result.valid === 'unknown') firstUnknown ??= result;
    if (interrupted || run + 1 >= repeat) return firstUnknown ?? result;
  }
}

function hasFailed({ valid, problem, traffic }: RunResult): boolean {
  return valid === false || problem !== undefined || traffic?.missed !== undefined;
}
