/**
 * Distinguishes errors in a user's code from bugs in the harness. Users' clients run in the harness's process, and
 * their drivers can throw from sockets and timers long after the call that created them has returned.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { projectFile } from '../build/projectFile.ts';
import { Interrupted, messageOf, UsageError } from '../contract/exit.ts';

const context = new AsyncLocalStorage<string>();
/** Keyed by message, so that a repeated error is reported once. */
const errors = new Map<string, string>();
const errorsMax = 5;

/** Runs a user's code. `origin` names it in warnings, such as `connect on n2`. */
export function runAsUser<T>(origin: string, code: () => T): T {
  return context.run(origin, code);
}

/** A user's hook missed its deadline. The message names the hook. */
export class HookOverdue extends UsageError {}

export interface HookLimits {
  readonly deadlineMs: number;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs a user's hook, such as `prepare on n2`, and waits for it. A hook cannot be cancelled, so one that is given up on
 * keeps running, and its outcome is ignored.
 *
 * @throws HookOverdue if it has not settled after `deadlineMs`.
 * @throws Interrupted as soon as `signal` aborts.
 */
export async function callHook<T>(
  origin: string,
  hook: () => T | PromiseLike<T>,
  { deadlineMs, signal }: HookLimits,
): Promise<T> {
  const interrupted = (): Error => new Interrupted(`interrupted while waiting for your ${origin}`);
  if (signal?.aborted === true) throw interrupted();
  let giveUp = (_: Error): void => undefined;
  const givenUp = new Promise<never>((_, reject) => (giveUp = reject));
  const onAbort = (): void => giveUp(interrupted());
  const cancel = afterRunningFor(deadlineMs, () =>
    giveUp(new HookOverdue(`your ${origin} did not finish within ${Math.round(deadlineMs / 100) / 10} s`)),
  );
  signal?.addEventListener('abort', onAbort);
  try {
    return await Promise.race([givenUp, runAsUser(origin, hook)]);
  } finally {
    cancel();
    signal?.removeEventListener('abort', onAbort);
  }
}

/** A timeout in short steps, so that time in which the process was suspended or stalled counts as one step. */
function afterRunningFor(ms: number, callback: () => void): () => void {
  const stepMs = 250;
  let timer: NodeJS.Timeout;
  const wait = (leftMs: number): void => {
    timer = setTimeout(leftMs > stepMs ? () => wait(leftMs - stepMs) : callback, Math.min(leftMs, stepMs));
  };
  wait(ms);
  return () => clearTimeout(timer);
}

/**
 * Call this from an `uncaughtException` listener. Returns whether a user's code caused the error, in which case the
 * run can continue.
 */
export function noteUncaught(error: unknown): boolean {
  const origin = context.getStore();
  if (origin === undefined) return false;
  noteUserError(
    `your ${origin} caused an uncaught error in the background (is an 'error' listener missing?)`,
    error,
  );
  return true;
}

export function noteUserError(what: string, error: unknown): void {
  const message = messageOf(error);
  if (errors.size < errorsMax && !errors.has(message))
    errors.set(message, `${what}: ${describeUserError(error)}`);
}

/** Returns the errors recorded since the last call, as warnings. */
export function takeUserErrors(): readonly string[] {
  const warnings = [...errors.values()];
  errors.clear();
  return warnings;
}

/** The error message, followed by the innermost stack frame in the user's own files. */
export function describeUserError(error: unknown): string {
  const stack = String((error as Partial<Error> | null | undefined)?.stack);
  const frames = stack.matchAll(/^ +at (?:.*? \(|async )?(?:file:\/\/)?(\/.*:\d+):\d+\)?$/gm);
  const ours = ['harness', 'nodes', 'workloads', 'dist'].map((name) => projectFile(`${name}/`));
  const isUsers = (place: string): boolean =>
    !['/node_modules/', ...ours].some((part) => place.includes(part));
  const place = [...frames].map(([, found = '']) => found).find(isUsers);
  return place === undefined ? messageOf(error) : `${messageOf(error)} (at ${place})`;
}
