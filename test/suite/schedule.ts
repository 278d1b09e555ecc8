/** Runs jobs side by side, as many as the cores can serve. On overloaded cores, every limit on hangs would measure load. */

export interface Job {
  /** How many cores it keeps busy, on average. */
  readonly cores: number;
  run(): Promise<void>;
}

/** Even a job that mostly waits has bursts of work, and needs memory. */
const coresMin = 0.25;

/**
 * Whenever there is room, starts the first job that fits. A job that is larger than the capacity runs alone.
 * `capacity` is in cores.
 */
export async function runJobs(jobs: readonly Job[], capacity: number): Promise<void> {
  const shareOf = (job: Job): number => Math.min(Math.max(job.cores, coresMin), capacity);
  const waiting = new Set(jobs);
  const running = new Map<Job, Promise<Job>>();
  while (waiting.size > 0 || running.size > 0) {
    let free = capacity;
    for (const job of running.keys()) free -= shareOf(job);
    for (const job of waiting) {
      if (shareOf(job) > free) continue;
      free -= shareOf(job);
      waiting.delete(job);
      const ended = job.run().then(() => job);
      running.set(job, ended);
    }
    running.delete(await Promise.race(running.values()));
  }
}
