/** Parallel jobs, cancellation and progress events, shared by grading and calibration. */
import type { Phrase } from '../contract/messages/index.ts';

/** All `seconds` are estimates of wall time. */
export type GradingProgress =
  /** Another grading has the output folder. `claim` is its lock file. */
  | { readonly kind: 'waiting'; readonly claim: string }
  /** Students without a submission, and submissions that do not match exactly one student, before grading starts. */
  | { readonly kind: 'roster'; readonly missing: readonly string[]; readonly unmatched: readonly string[] }
  /** The rubric's adapter, which is used for every submission. */
  | { readonly kind: 'adapter'; readonly file: string }
  /** A remark or a warning for the teacher about the rubric. */
  | { readonly kind: 'rubric'; readonly note: Phrase }
  /** The submissions do not all have the same maximum score. */
  | { readonly kind: 'maxima'; readonly maxima: readonly number[] }
  /** `runsMax` is the limit on random runs per item, or null if none were dropped. */
  | {
      readonly kind: 'budget';
      readonly budget: number;
      readonly seconds: number;
      readonly runsMax: number | null;
    }
  | { readonly kind: 'grading'; readonly total: number; readonly seconds: number }
  | { readonly kind: 'calibrating'; readonly runs: number; readonly bugs: number; readonly seconds: number }
  /** Calibration goes on to grade the catalogue's correct styles. */
  | { readonly kind: 'styles'; readonly total: number; readonly seconds: number }
  | { readonly kind: 'step'; readonly label: Phrase }
  /** A submission starts, after `done` others have finished. */
  | { readonly kind: 'submission'; readonly name: string; readonly done: number; readonly total: number }
  /** Advances the progress by this many of the estimated seconds. Work that was skipped or reused has not run. */
  | { readonly kind: 'advance'; readonly seconds: number; readonly hasRun?: boolean };

export interface JobOptions {
  /** Number of programs to test in parallel. */
  readonly jobs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((event: GradingProgress) => void) | undefined;
}

/**
 * Starts no new task after an abort. Waits for all jobs to end before rethrowing the first failure, so that none is
 * left running.
 */
export async function runJobs<Task>(
  tasks: readonly Task[],
  { jobs, signal }: JobOptions & { readonly jobs: number },
  run: (task: Task) => Promise<void>,
): Promise<void> {
  const queue = [...tasks];
  const job = async (): Promise<void> => {
    for (let task = queue.shift(); task !== undefined && signal?.aborted !== true; task = queue.shift())
      await run(task);
  };
  const running = Array.from({ length: jobs }, job);
  await Promise.allSettled(running);
  await Promise.all(running);
}
