/** Types for the cases of the checker benchmark and their measurements. */

export interface BenchCase {
  readonly name: string;
  readonly meaning: string;
  /** The target for the median time. Missing it is not a failure. */
  readonly aimMs: number;
  /** The target for peak memory, in MiB. */
  readonly aimMib?: number;
  /** Whether it needs recorded histories that do not come with the project. */
  readonly needsHistories?: boolean;
  /** Creates the files that the rounds read. Runs once, in a separate process. */
  readonly makeFiles?: (place: CasePaths) => void;
  /** Untimed setup. */
  readonly prepare: (place: CasePaths) => Work;
}

export interface CasePaths {
  /** A temporary folder for the files that the case creates. */
  readonly folder: string;
  /** The folder of recorded histories, if one was given. */
  readonly histories?: string;
}

export interface Work {
  readonly operations: number;
  /** The timed part. Returns a description of its result. */
  readonly run: () => string;
  /** The expected result of `run`. */
  readonly expected: string;
}

/** One round of a case, in a fresh process. */
export interface Measured {
  readonly operations: number;
  /** Time spent reading or generating input, before the timed part. */
  readonly preparationMs: number;
  readonly milliseconds: number;
  /** CPU time of the timed part, across all threads. More reliable than wall time on a busy machine. */
  readonly cpuMs: number;
  /** The peak resident set size of the process. */
  readonly peakMib: number;
  readonly result: string;
  readonly expected: string;
}

/** The input of a round's process. */
export interface RoundRequest {
  readonly name: string;
  readonly place: CasePaths;
  readonly part: 'files' | 'round';
}
