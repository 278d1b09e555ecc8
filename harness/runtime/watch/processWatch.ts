/**
 * Ends this process when its parent has died, or when a user's hook blocks the event loop past its deadline. No timer
 * or event handler runs in a blocked process, so a second thread watches (watchThread.cjs). The main thread only
 * stores the number of the running hook in shared memory, which is cheap enough for every step of a spec.
 */
import { closeSync, writeSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { orElse } from '../../base/orElse.ts';
import { projectFile } from '../../build/projectFile.ts';
import { exitCodes } from '../../contract/exit.ts';
import { deadlineAdvice, inSeconds } from './deadlines.ts';
import { userPlaceIn } from './userPlace.ts';

/** The indexes into the shared memory. */
const slots = {
  /** The number of the hook whose code is running; 0 in Ordeal's own code. */
  hook: 0,
  /** Changes whenever a hook is called or the event loop turns. */
  progress: 1,
  /** Set by the thread once it has killed the processes that a blocked hook started. */
  isSwept: 2,
} as const;

export interface ThreadData {
  readonly shared: Int32Array;
  readonly slots: typeof slots;
}

/** Where a missed deadline is reported: on stderr, or on a pipe to the parent. */
interface Report {
  readonly descriptor: number;
  readonly prefix: string;
}

export type ToThread =
  | { readonly kind: 'parent'; readonly pid: number }
  | ({ readonly kind: 'hook'; readonly hook: number } & WatchedHook);

export interface WatchedHook extends Report {
  readonly deadlineMs: number;
  readonly message: string;
  /** Whether the terminal's Ctrl-C is meant for this process. */
  readonly isCommand: boolean;
}

const heartbeatMs = 100;
const sweepMs = 3_000;
const shared = new Int32Array(new SharedArrayBuffer(12));
/** A test function gets another `process.exit` (functions/onProcesses.ts). */
const exit = process.exit.bind(process);
const hooks: WatchedHook[] = [];
let thread: Worker | undefined;
let parentPipe: number | undefined;

function tell(message: ToThread): void {
  if (thread === undefined) {
    const workerData: ThreadData = { shared, slots };
    // Without our flags and NODE_OPTIONS, the thread loads no preloaded modules.
    thread = new Worker(projectFile('harness/runtime/watch/watchThread.cjs'), {
      workerData,
      execArgv: [],
      env: {},
    });
    thread.unref();
  }
  thread.postMessage(message);
}

/** Kills this process, and its process group if it leads one, once `pid` is no longer its parent. */
export function dieWithParent(pid: number): void {
  tell({ kind: 'parent', pid });
}

/** For a process that leads its group: runs the exit handlers, then kills the whole group. */
export function exitWithGroup(): never {
  process.once('exit', () => orElse(() => process.kill(-process.pid, 'SIGKILL'), false));
  process.exit(exitCodes.interrupted);
}

/** Reports a missed deadline on this file descriptor instead of stderr. Call it before any hook is watched. */
export function reportToParent(descriptor: number): void {
  parentPipe = descriptor;
}

/** Whether this process has run a user's code, which may have left timers or sockets that keep it alive. */
export function hasWatchedHooks(): boolean {
  return hooks.length > 0;
}

/** Registers a hook, such as `connect on n2`, and returns its number. */
export function watchHook(origin: string, deadlineMs: number): number {
  if (hooks.length === 0) {
    setInterval(noteProgress, heartbeatMs).unref();
    Object.defineProperty(globalThis, Symbol.for('ordeal.watch'), {
      value: { exitBlocked, allowCtrlC },
      configurable: true,
    });
  }
  const isCommand = parentPipe === undefined;
  const watched: WatchedHook = {
    deadlineMs,
    message: `your ${origin} did not return within ${inSeconds(deadlineMs)}`,
    descriptor: parentPipe ?? 2,
    prefix: isCommand ? 'error: ' : '',
    isCommand,
  };
  const hook = hooks.push(watched);
  tell({ kind: 'hook', hook, ...watched });
  return hook;
}

export function noteProgress(): void {
  shared[slots.progress] = (shared[slots.progress] as number) + 1;
}

/** Records whose code runs from now on, and returns the previous number. */
export function switchToHook(hook: number): number {
  const previous = shared[slots.hook] as number;
  shared[slots.hook] = hook;
  return previous;
}

/** The thread calls this through the inspector, on top of the blocked hook's stack. */
function exitBlocked(hook: number): never {
  const { message, descriptor, prefix } = hooks[hook - 1] as WatchedHook;
  Error.stackTraceLimit = 100;
  const place = userPlaceIn(String(new Error().stack));
  Atomics.wait(shared, slots.isSwept, 0, sweepMs);
  writeSync(
    descriptor,
    `${prefix}${message}${place}. Look for an endless loop or a synchronous call that waits. ${deadlineAdvice}\n`,
  );
  // Node would add "Waiting for the debugger to disconnect".
  process.once('exit', () => closeSync(2));
  return exit(exitCodes.usage);
}

/**
 * The thread calls this through the inspector. A listener cannot run while a hook blocks, so Ctrl-C gets its default
 * action until the event loop turns again.
 */
function allowCtrlC(): void {
  const listeners = process.rawListeners('SIGINT') as NodeJS.SignalsListener[];
  process.removeAllListeners('SIGINT');
  setImmediate(() => listeners.forEach((listener) => process.on('SIGINT', listener)));
}
