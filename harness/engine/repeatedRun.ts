/** Repeats a run once, with the same seed, if a disturbance left it without a verdict. */
import { describeDisturbances, Disturbed, type Disturbance } from '../contract/disturbance.ts';
import { message } from '../contract/messages/index.ts';
import type { RunProgress, RunResult, RunSettings } from '../contract/runOptions.ts';
import { isVoided } from '../results/standing.ts';
import { runInWorker, type WorkerOptions } from './worker.ts';

/** The first run is then never reported as `checked`. Its folder stays, since a program may have killed itself. */
export async function runUndisturbed(settings: RunSettings, options: WorkerOptions): Promise<RunResult> {
  const isAborted = (): boolean => options.signal?.aborted === true;
  let { seed } = settings;
  let disturbances: readonly Disturbance[] | undefined;
  /** Known only if the first run got as far as its results. */
  let folder: string | undefined;
  const onProgress = (progress: RunProgress): void => {
    if (progress.kind === 'planned') ({ seed } = progress.config);
    if (progress.kind === 'checked' && isVoided(progress.result) && !progress.interrupted && !isAborted())
      ({ disturbances, folder } = progress.result);
    else options.onProgress?.(progress);
  };
  try {
    const result = await runInWorker(settings, { ...options, onProgress });
    if (disturbances === undefined) return result;
  } catch (error) {
    if (!(error instanceof Disturbed) || isAborted()) throw error;
    ({ disturbances } = error);
  }
  const repeated = message('disturbance.repeated', { what: describeDisturbances(disturbances) });
  const whyRestarted =
    folder === undefined ? repeated : message('disturbance.first-attempt', { repeated, folder });
  return runInWorker({ ...settings, ...(seed !== undefined && { seed }) }, { ...options, whyRestarted });
}
