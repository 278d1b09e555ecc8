/** How much of a grading this machine does at once. */
import { availableParallelism } from 'node:os';
import { usableMemoryBytes } from '../runtime/platform.ts';

export interface Capacity {
  /** Submissions in progress. */
  readonly jobs: number;
  /** Simulated runs, if no real one is in progress. */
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

/** `jobs` is the user's choice. That many submissions then run at once, in either runtime. */
export function capacityFor(
  jobs: number | undefined,
  cores: number = availableParallelism(),
  memoryBytes: number = usableMemoryBytes(),
): Capacity {
  if (jobs !== undefined) return { jobs, cores: Math.max(cores, jobs), clusters: jobs };
  const clusters = Math.max(1, Math.floor(cores / coresPerCluster));
  const fitting = Math.floor(Math.min(cores * jobsPerCore, memoryBytes / bytesPerJob));
  return { jobs: Math.max(clusters, fitting), cores, clusters };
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
