/** Exit codes, and the kinds of errors that a command may end with. */
import type { Problem } from './results.ts';

export const exitCodes = {
  valid: 0,
  invalid: 1,
  unknown: 2,
  program: 3,
  threshold: 99,
  interrupted: 130,
  usage: 254,
  harness: 255,
} as const;

/** The person asked for something that cannot be: what was wrong, what was expected, what to do. Exit 254. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** The harness could not do its work (a port is taken, a node never got ready …): what, why, what to do. Exit 255. */
export class HarnessError extends Error {
  override name = 'HarnessError';
}

/** The program under test could not be judged: it does not start, or does not answer as was said of it. Exit 3. */
export class ProgramError extends HarnessError {
  override name = 'ProgramError';
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.explanation);
    this.problem = problem;
  }
}

/** Somebody ended the work before it had anything to tell. Exit 130. */
export class Interrupted extends HarnessError {
  override name = 'Interrupted';
}

/** What was thrown, in words; libraries may throw anything. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The stack trace of what was thrown, for reporting a bug in Ordeal. */
export function stackOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
