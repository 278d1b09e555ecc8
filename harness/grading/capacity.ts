/** How much of a grading this machine does at once. */
import { availableParallelism } from 'node:os';
import { usableMemoryBytes } from '../runtime/platform.ts';

export interface Capacity {
  /** Submissions in progress. */
  readonly jobs: number;
  /** The cores that may be used: one for each worker's simulated run, if no real one is in progress. */
  readonly cores: number;
  /** Real runs at the full rate. */
  readonly clusters: number;
}

/** A cluster and its clients keep about two cores busy. */
export const coresPerCluster = 2;
/** For one submission. More would mostly start up. */
export const workersMax = 8;
/** A submission waits for its real runs for up to a third of its time, in which another can have its core. */
const jobsPerCore = 1.5;
/** A worker, the sandboxes of its nodes and a real run, with some room to spare. */
const bytesPerJob = 1.5 * 2 ** 30;
/** A worker and the sandboxes of its nodes. */
const bytesPerWorker = 0.75 * 2 ** 30;

/**
 * Memory caps every number, down to one. `jobs` is the user's choice: that many submissions then run at once, in either runtime,
 * whatever the memory.
 */
export function capacityFor(
  jobs: number | undefined,
  cores: number = availableParallelism(),
  memoryBytes: number = usableMemoryBytes(),
): Capacity {
  const workers = wholeCount(Math.min(cores, memoryBytes / bytesPerWorker));
  if (jobs !== undefined) return { jobs, cores: Math.max(workers, jobs), clusters: jobs };
  const fitting = wholeCount(Math.min(cores * jobsPerCore, memoryBytes / bytesPerJob));
  const clusters = wholeCount(Math.min(cores / coresPerCluster, fitting));
  return { jobs: fitting, cores: workers, clusters };
}

function wholeCount(count: number): number {
  return Math.max(1, Math.floor(count));
}

/** The workers of each of this many submissions, when they share out the cores. */
export function workersEach({ cores }: Capacity, submissions: number): number {
  return Math.max(1, Math.min(workersMax, Math.floor(cores / submissions)));
}

/** For estimates: a class takes as long as if `lanes` submissions at a time each had `workers` cores to itself. */
export function lanesOf(
  capacity: Capacity,
  submissions: number,
): Readonly<Record<'lanes' | 'workers', number>> {
  const lanes = Math.max(1, Math.min(capacity.clusters, submissions));
  return { lanes, workers: Math.min(workersMax, capacity.cores / lanes) };
}
