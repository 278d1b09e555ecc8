/** Exit codes, and the errors that can end a command. */
import { inEnglish, phraseOf, type Coded, type Message, type Phrase } from './messages/message.ts';
import type { Problem } from './problem.ts';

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

/** An error that can be shown in any language. Its `message` is English. */
export class CodedError extends Error implements Coded {
  declare readonly coded?: readonly Message[];

  constructor(phrase: Phrase = '', options?: { readonly cause?: unknown }) {
    super(inEnglish(phrase), options);
    // Not enumerable, since test runners print an error's fields.
    if (typeof phrase !== 'string') Object.defineProperty(this, 'coded', { value: [phrase] });
  }
}

/** Invalid usage or input. The message says what was wrong, what was expected, and what to do. Exit 254. */
export class UsageError extends CodedError {
  override name = 'UsageError';
}

/** A user's hook missed its deadline. The message names the hook. */
export class HookOverdue extends UsageError {}

/**
 * The harness could not run, for example because a port is in use or a node never became ready. The message gives the
 * cause and a remedy. Exit 255.
 */
export class HarnessError extends CodedError {
  override name = 'HarnessError';
}

/** The program under test could not be checked: it does not start, or does not implement its declared API. Exit 3. */
export class ProgramError extends HarnessError {
  override name = 'ProgramError';
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(phraseOf(problem, problem.explanation));
    this.problem = problem;
  }
}

/** The command was interrupted before it had a result. Exit 130. */
export class Interrupted extends HarnessError {
  override name = 'Interrupted';
}

/** The message of a thrown value, which need not be an Error. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The stack trace of what was thrown, for reporting a bug in Ordeal. */
export function stackOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
