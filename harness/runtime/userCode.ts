/**
 * Runs a user's code under a name and a deadline, and distinguishes its errors from bugs in the harness. Users' clients
 * run in the harness's process, and their drivers can throw or block in sockets and timers long after the call that
 * created them has returned.
 */
import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { HookOverdue, Interrupted, messageOf } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { afterRunningFor, deadlineOr, deadlinesMs, inSeconds } from './watch/deadlines.ts';
import { noteProgress, switchToHook, watchHook } from './watch/processWatch.ts';
import { userPlaceIn } from './watch/userPlace.ts';

export { HookOverdue };

interface Hook {
  readonly origin: string;
  readonly number: number;
  readonly blockingMs: number;
}

const context = new AsyncLocalStorage<Hook>();
/** Keyed by origin. */
const hooks = new Map<string, Hook>();
let blockingMsMin: number = deadlinesMs.blocking;
/** Keyed by message, so that a repeated error is reported once. */
const errors = new Map<string, string>();
const errorsMax = 5;
/** Keyed by origin. */
const uncaughtListeners = new Map<string, (error: unknown) => void>();

/** Raises the time for which any hook may block the event loop. */
export function allowBlockingFor(ms: number): void {
  if (ms > blockingMsMin) blockingMsMin = ms;
}

/**
 * Runs a user's code. `origin` names it in messages, such as `connect on n2`. If the code, or a callback that it
 * schedules, blocks the event loop for too long, the process ends with an error that names it. `allowedMs` can
 * lengthen that deadline.
 */
export function runAsUser<T>(origin: string, code: () => T, allowedMs = 0): T {
  const hook = hookFor(origin, Math.max(allowedMs, blockingMsMin));
  noteProgress();
  const outer = switchToHook(hook.number);
  try {
    return context.run(hook, code);
  } finally {
    switchToHook(outer);
  }
}

/** Gives a synchronous function the deadline of `runAsUser`, at a cost of a few nanoseconds per call. */
export function withDeadline<Args extends unknown[], T>(
  origin: string,
  code: (...args: Args) => T,
  allowedMs = 0,
): (...args: Args) => T {
  const { number } = hookFor(origin, Math.max(allowedMs, blockingMsMin));
  return (...args) => {
    noteProgress();
    const outer = switchToHook(number);
    try {
      return code(...args);
    } finally {
      switchToHook(outer);
    }
  };
}

function hookFor(origin: string, blockingMs: number): Hook {
  const known = hooks.get(origin);
  if (known !== undefined && known.blockingMs >= blockingMs) return known;
  const hook = { origin, blockingMs, number: watchHook(origin, deadlineOr(blockingMs)) };
  if (hooks.size === 0) followCallbacks();
  hooks.set(origin, hook);
  return hook;
}

/** Attributes each callback, such as the code after an `await`, to the hook that scheduled it. */
function followCallbacks(): void {
  const outer: number[] = [];
  createHook({
    before: () => void outer.push(switchToHook(context.getStore()?.number ?? 0)),
    after: () => void switchToHook(outer.pop() ?? 0),
  }).enable();
}

export interface HookLimits {
  readonly deadlineMs: number;
  /** Asked once, at the deadline: how much longer the hook may take. */
  readonly extraMs?: () => number;
  /** A clock that may stand still. The deadline must have passed on it too. */
  readonly clock?: { readonly nowMs: number } | undefined;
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
  { deadlineMs, extraMs, clock, signal }: HookLimits,
): Promise<T> {
  const interrupted = (): Error => new Interrupted(message('hook-interrupted', { origin }));
  if (signal?.aborted === true) throw interrupted();
  const { promise: givenUp, reject: giveUp } = Promise.withResolvers<never>();
  const onAbort = (): void => giveUp(interrupted());
  const startMs = clock?.nowMs ?? 0;
  const overdue = (ms: number): void => {
    const leftMs = clock === undefined ? 0 : startMs + ms - clock.nowMs;
    if (leftMs > 0) cancel = afterRunningFor(leftMs, () => overdue(ms));
    else giveUp(new HookOverdue(message('hook-overdue', { origin, time: inSeconds(ms) })));
  };
  let cancel = afterRunningFor(deadlineMs, () => {
    const moreMs = extraMs?.() ?? 0;
    if (moreMs === 0) overdue(deadlineMs);
    else cancel = afterRunningFor(moreMs, () => overdue(deadlineMs + moreMs));
  });
  signal?.addEventListener('abort', onAbort);
  try {
    return await Promise.race([givenUp, runAsUser(origin, hook, deadlineMs)]);
  } finally {
    cancel();
    signal?.removeEventListener('abort', onAbort);
  }
}

/**
 * Call this from an `uncaughtException` listener. Returns whether a user's code caused the error, in which case the
 * run can continue.
 */
export function noteUncaught(error: unknown): boolean {
  const origin = context.getStore()?.origin;
  if (origin === undefined) return false;
  const listener = uncaughtListeners.get(origin);
  if (listener !== undefined) listener(error);
  else
    noteUserError(
      `your ${origin} caused an uncaught error in the background (is an 'error' listener missing?)`,
      error,
    );
  return true;
}

/** The listener gets the uncaught errors of this origin, which would otherwise be warnings. */
export function onUncaughtOf(origin: string, listener: (error: unknown) => void): void {
  uncaughtListeners.set(origin, listener);
}

/** Whether the caller is a user's code, or a callback that it scheduled. */
export function isInUserCode(): boolean {
  return context.getStore() !== undefined;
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
  return `${messageOf(error)}${userPlaceIn(stack)}`;
}
