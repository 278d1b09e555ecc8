/** The limits on hooks: the functions of a deployment that run when a node starts, and users' faults. */
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import type { ReadyClock } from '../../runtime/process/readyClock.ts';
import { callHook, HookOverdue } from '../../runtime/userCode.ts';
import type { PlacedNode } from './roleNodes.ts';

/** How long a hook may go on after Ctrl-C, once the run has begun. */
export const hookGraceMs = 5000;

/** Runs a hook of the node's role, if it has one. Throws NotStarted if it is overdue, or Interrupted. */
export async function runHook(
  name: 'prepare' | 'started',
  { role, own }: PlacedNode,
  clock: ReadyClock,
  signal: AbortSignal,
): Promise<void> {
  const { hooks, readyMs: deadlineMs } = role;
  if (hooks?.[name] === undefined) return;
  try {
    await callHook(`${name} on ${own.name}`, () => hooks[name]?.(own), { deadlineMs, clock, signal });
  } catch (error) {
    if (!(error instanceof HookOverdue)) throw error;
    throw new NotStarted(message('slow-hook', { error: phraseOfError(error) }));
  }
}

/**
 * Calls `use` with a signal that aborts `graceMs` after `signal` does, or after this call if that is later. An
 * interrupted run still heals, so the hooks that restart nodes and undo faults must get a chance to finish.
 */
export async function withGrace<T>(
  signal: AbortSignal,
  use: (signal: AbortSignal) => Promise<T>,
  graceMs = hookGraceMs,
): Promise<T> {
  const late = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const onAbort = (): void => void (timer = setTimeout(() => late.abort(), graceMs));
  if (signal.aborted) onAbort();
  // A signal of its own, since one listener for each node would exceed the limit at which Node warns.
  const own = AbortSignal.any([signal]);
  own.addEventListener('abort', onAbort);
  try {
    return await use(late.signal);
  } finally {
    clearTimeout(timer);
    own.removeEventListener('abort', onAbort);
  }
}
