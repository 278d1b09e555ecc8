/**
 * Runs a test in a worker process. Every run gets one: checking blocks the event loop for up to a minute, which would stall the
 * caller and distort the timing of concurrent runs, and only a new process can enter namespaces. The worker dies with its
 * parent, even while it is blocked, so nothing outlives a caller that is killed.
 */
import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Disturbed, workerKilled } from '../contract/disturbance.ts';
import { HarnessError, HookOverdue, Interrupted } from '../contract/exit.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { RunProgress, RunResult, RunSettings } from '../contract/runOptions.ts';
import {
  deserializeError,
  overdueDescriptor,
  type FromWorker,
  type OtherWork,
  type ToWorker,
  type WorkerResult,
} from './workerProtocol.ts';

export interface WorkerOptions {
  readonly signal?: AbortSignal | undefined;
  /** If it throws, the run is aborted and fails with that error. */
  readonly onProgress?: ((progress: RunProgress) => void) | undefined;
  /** Kills a worker that has not finished this long after `signal` aborted. By default there is no limit. */
  readonly killAfterMs?: number;
  /** Discards what a user's file prints. */
  readonly isSilent?: boolean;
  /** Added to the worker's environment. */
  readonly env?: Readonly<Record<string, string>>;
  /** The script that the user ran. Default: that of this process. */
  readonly launcher?: string;
  /** Puts the worker into namespaces. */
  readonly isolation?: Isolation;
  /** Set if the run replaces one on another network, or a disturbed one. */
  readonly whyRestarted?: Phrase | undefined;
}

interface Isolation {
  wrap(command: readonly string[]): readonly string[];
  /** Serves the requests that the worker makes to the host. */
  serve(worker: ChildProcess): void;
}

/** Resolves or rejects only after the worker has exited. */
export function runInWorker(settings: RunSettings, options: WorkerOptions = {}): Promise<RunResult> {
  return askWorker(settings, options) as Promise<RunResult>;
}

/** With `trial`, the worker does not run a test, and resolves to the findings of that trial. */
export async function askWorker(
  settings: RunSettings,
  options: WorkerOptions,
  trial?: OtherWork,
): Promise<WorkerResult> {
  const {
    signal,
    onProgress,
    killAfterMs,
    isolation,
    whyRestarted,
    launcher = process.argv[1] ?? '',
  } = options;
  if (signal?.aborted === true) throw new Interrupted(message('aborted-early'));
  const worker = await spawnWorker(options);
  isolation?.serve(worker);
  // A message to a worker that has died is dropped; its exit is reported below.
  const send = (message: ToWorker): void => void worker.send(message, () => undefined);
  const kill = (): void => killGroupOf(worker);
  let killTimer: NodeJS.Timeout | undefined;
  const abort = (): void => {
    send({ kind: 'abort' });
    if (killAfterMs !== undefined) killTimer ??= setTimeout(kill, killAfterMs);
  };

  let overdue = '';
  worker.stdio[overdueDescriptor]?.on('data', (text: Buffer) => (overdue += String(text)));
  // Processes that a user's hooks started would otherwise stay, and could hold the caller's stdout open.
  worker.once('exit', kill);

  let result: WorkerResult | undefined;
  let failure: { readonly error: unknown } | undefined;
  worker.on('message', (message: FromWorker) => {
    if (message.kind === 'result') result = message.result;
    if (message.kind === 'error') failure ??= { error: deserializeError(message.error) };
    if (message.kind !== 'progress' || failure !== undefined) return;
    try {
      onProgress?.(message.progress);
    } catch (error) {
      failure = { error };
      abort();
    }
  });
  send({ kind: 'run', settings, launcher, trial, whyRestarted, isIsolated: isolation !== undefined });
  signal?.addEventListener('abort', abort);
  if (signal?.aborted) abort();
  try {
    await new Promise((resolve, reject) => worker.once('error', reject).once('close', resolve));
    if (overdue !== '') throw new HookOverdue(overdue.trimEnd());
    if (failure !== undefined) throw failure.error;
    if (result !== undefined) return result;
    throw errorOfExit(worker, killTimer !== undefined);
  } finally {
    clearTimeout(killTimer);
    signal?.removeEventListener('abort', abort);
  }
}

function errorOfExit({ exitCode, signalCode }: ChildProcess, wasGivenUp: boolean): HarnessError {
  const exit = signalCode ?? message('exit-code', { code: String(exitCode) });
  const text = message('killed-externally', { exit });
  const killed = wasGivenUp ? undefined : workerKilled(exitCode, signalCode);
  return killed === undefined ? new HarnessError(text) : new Disturbed([killed], text);
}

/** The supervisor has a group of its own. It kills the nodes when the worker is gone. */
function killGroupOf(worker: ChildProcess): void {
  try {
    if (worker.pid !== undefined) process.kill(-worker.pid, 'SIGKILL');
  } catch {
    // The group is empty, or the platform has no groups.
    worker.kill('SIGKILL');
  }
}

async function spawnWorker({ env, isolation, isSilent }: WorkerOptions): Promise<ChildProcess> {
  // Compiled code is at the same depth in the package as this file is in a checkout.
  const entry = fileURLToPath(new URL('../../harness/build/startWorker.js', import.meta.url));
  if (!existsSync(entry))
    throw new HarnessError('runTest needs the full ordeal package; this one contains only the checkers');
  // Loaded here so that importing the library for `check` does not pay for it.
  const { spawn } = await import('node:child_process');
  const command = [process.execPath, entry];
  const [program = '', ...args] = isolation?.wrap(command) ?? command;
  // The engine prints nothing, but a user's system definition may.
  const output = isSilent === true ? 'ignore' : 'inherit';
  return spawn(program, args, {
    // Leave the terminal's process group, so that the caller controls how Ctrl-C is handled.
    detached: true,
    stdio: ['ignore', output, output, 'ipc', 'pipe'],
    env: { ...process.env, ...env },
  });
}
