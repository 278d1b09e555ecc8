/** What the runner sends to a lane, and what it gets back. */
import type { Part } from './tiers.ts';

/** A test file with its compiled module, or a check, which is an npm script. */
export type Task =
  | { readonly kind: 'tests'; readonly name: string; readonly module: string; readonly part?: Part }
  | { readonly kind: 'check'; readonly name: string };

export interface Failure {
  /** The full title of what failed, or of the suite whose hook failed. */
  readonly title: string;
  /** The message as mocha prints it, with the diff and the stack trace. */
  readonly text: string;
}

export interface Outcome {
  readonly passed: number;
  readonly skipped: number;
  /** The tests that only `npm run test:long` runs. */
  readonly leftToLong: number;
  readonly failures: readonly Failure[];
  readonly slowest?: { readonly title: string; readonly seconds: number };
  /** Whether it called `needs`, opened a connection, or started a process without waiting for it. */
  readonly usesSystem: boolean;
}

/** The outcome of a task that failed outside any test. */
export function wholeFailure(text: string): Outcome {
  return { passed: 0, skipped: 0, leftToLong: 0, failures: [{ title: '', text }], usesSystem: false };
}
