/** The public entry of the engine. Everything that it imports is loaded with the library, so it must stay small. */
import type { RunResult, RunTestOptions } from '../contract/runOptions.ts';
import { settingsOf } from './options.ts';
import { runInWorker } from './worker.ts';

/**
 * Starts a cluster, drives it under faults, checks the history and writes a run folder. Resolves to what
 * `ordeal jepsen --json` prints, whatever the verdict. If the program under test does not start or does not understand its
 * requests, `valid` is `'unknown'` and `problem` says why. Prints nothing, and several calls may run at once.
 *
 * @throws UsageError if the options are invalid.
 * @throws Interrupted if `signal` aborts before the cluster is up. After that, the history so far is checked and returned.
 * @throws HarnessError if the harness fails, for example on a full disk.
 */
export async function runTest(options: RunTestOptions): Promise<RunResult> {
  return runInWorker(settingsOf(options), { signal: options.signal, onProgress: options.onProgress });
}
