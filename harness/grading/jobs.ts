/** What grading and calibration share: parallel jobs, cancellation and progress events. */
import { availableParallelism } from 'node:os';

/** All `seconds` are estimates of wall time. */
export type GradingProgress =
  /** Paths that are not submissions. */
  | { readonly kind: 'skipped'; readonly paths: readonly string[] }
  /** Students without a submission, and submissions without exactly one student. */
  | { readonly kind: 'roster'; readonly missing: readonly string[]; readonly unmatched: readonly string[] }
  /** The rubric's adapter, which is used for every submission. */
  | { readonly kind: 'adapter'; readonly file: string }
  /** Submissions have these different maximum scores. */
  | { readonly kind: 'maxima'; readonly maxima: readonly number[] }
  /** Submissions whose grade was not entered in the roster, because items are withheld. */
  | { readonly kind: 'provisional'; readonly names: readonly string[] }
  /** `runsMax` is the limit on random runs per item, or null if none were dropped. */
  | {
      readonly kind: 'budget';
      readonly budget: number;
      readonly seconds: number;
      readonly runsMax: number | null;
    }
  | { readonly kind: 'grading'; readonly total: number; readonly seconds: number }
  | { readonly kind: 'calibrating'; readonly runs: number; readonly bugs: number; readonly seconds: number }
  | { readonly kind: 'step'; readonly label: string }
  /** This much of the estimate is now done. */
  | { readonly kind: 'advance'; readonly seconds: number };

export interface JobOptions {
  /** How many programs are tested at a time. */
  readonly jobs?: number;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((event: GradingProgress) => void) | undefined;
}

/** A cluster and its clients keep about two cores busy. */
export function defaultJobs(): number {
  return Math.max(1, Math.floor(availableParallelism() / 2));
}

/** Starts no task after an abort. Rethrows the first failure only once all jobs have ended, so none is left running. */
export async function runJobs<Task>(
  tasks: readonly Task[],
  { jobs = defaultJobs(), signal }: JobOptions,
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
