/** How long a user's code may take. The table in docs/own-tests.md lists the same deadlines. */
import { UsageError } from '../../contract/exit.ts';

export const deadlinesMs = {
  /** Loading a file, including its imports and its top-level `await`. */
  load: 30_000,
  /** Keeping the event loop from turning. */
  blocking: 20_000,
  /** One call of a checker in a run: the budget of the run's whole check. */
  checker: 60_000,
} as const;

const overrideVariable = 'ORDEAL_HOOK_SECONDS';

export const deadlineAdvice = `If it needs more time, set ${overrideVariable}`;

/** The deadline that the environment sets, or else `defaultMs`. Throws UsageError. */
export function deadlineOr(defaultMs: number): number {
  const text = process.env[overrideVariable] ?? '';
  if (text === '') return defaultMs;
  if (Number(text) > 0) return 1000 * Number(text);
  throw new UsageError(`${overrideVariable} must be a number of seconds above 0, not '${text}'`);
}

export function inSeconds(ms: number): string {
  return `${Math.round(ms / 100) / 10} s`;
}

/**
 * A timeout in short steps, so that time in which the process was suspended or stalled counts as one step. Returns a
 * function that cancels it.
 */
export function afterRunningFor(ms: number, callback: () => void): () => void {
  const stepMs = 250;
  let timer: NodeJS.Timeout;
  const wait = (leftMs: number): void => {
    timer = setTimeout(leftMs > stepMs ? () => wait(leftMs - stepMs) : callback, Math.min(leftMs, stepMs));
  };
  wait(ms);
  return () => clearTimeout(timer);
}
