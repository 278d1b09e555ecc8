/** One worker process of a pool (workerPool.ts), as its parent sees it. */
import { fork, type ChildProcess } from 'node:child_process';
import { basename } from 'node:path';
import { jobFlags } from '../build/processes.ts';
import { projectFile } from '../build/projectFile.ts';
import { workerKilled, type WorkerKilled } from '../contract/disturbance.ts';
import { HarnessError } from '../contract/exit.ts';
import { smallHeapFlags } from '../guests/javascript/heap.ts';
import type { Loss } from '../guests/losses.ts';
import { watchdogReportIn } from '../guests/watchdog.ts';
import { afterRunningFor } from '../runtime/watch/deadlines.ts';
import { serializeError, type SerializedError } from './workerProtocol.ts';

export interface PoolWorker<Task, Result> {
  /** One request at a time. If the worker dies, the response is an error with its stderr. */
  request(task: Task): Promise<Response<Result>>;
  /** Has it forget its tasks. False if it cannot, or has died. */
  reset(): Promise<boolean>;
  kill(): void;
  readonly exited: Promise<unknown>;
}

export type Request<Task> = { readonly task: Task } | { readonly reset: true };

export type Response<Result> = (
  | { readonly result: Result }
  | { readonly error: SerializedError; readonly stderr?: string }
) & {
  /** The guests' processes that vanished during the task. */
  readonly losses?: readonly Loss[];
  /** Set if the worker was killed, by neither its pool nor its watchdog. */
  readonly killed?: WorkerKilled | undefined;
};

/** Receives what a worker says in the middle of a task. */
export type OnNote = (note: unknown) => void;

const resetTimeoutMs = 30_000;

/** These simulate users' programs. */
const programsWithGuests = ['programMain.cjs', 'gradeSimMain.cjs'];

export function startWorker<Task, Result>(
  program: string,
  onNote?: OnNote,
  sharesStdio = false,
): PoolWorker<Task, Result> {
  const child = fork(program, [String(process.pid)], {
    execArgv: nodeArguments(program),
    stdio: ['ignore', 'ignore', 'pipe', 'ipc', ...(sharesStdio ? [0, 1, 2] : [])],
  });
  const exited = new Promise((resolve) => child.once('exit', resolve).once('error', resolve));
  const send = connectTo(child, onNote);
  const kill = (): void => void child.kill('SIGKILL');
  const reset = async (): Promise<boolean> => {
    const cancelTimeout = afterRunningFor(resetTimeoutMs, kill);
    const response = await send({ reset: true });
    cancelTimeout();
    return 'result' in response && response.result === true;
  };
  return { exited, kill, reset, request: (task) => send({ task }) as Promise<Response<Result>> };
}

/** V8 accepts bytecode only under the flags with which it was saved, so a worker must set none by itself. */
function nodeArguments(program: string): string[] {
  const heapFlags = programsWithGuests.includes(basename(program)) ? smallHeapFlags : [];
  const starter = program.endsWith('.cjs') ? [projectFile('harness/build/startJob.js')] : [];
  return [...jobFlags, ...heapFlags, ...starter];
}

function connectTo(
  worker: ChildProcess,
  onNote?: OnNote,
): (request: Request<unknown>) => Promise<Response<unknown>> {
  let respond = (_: Response<unknown>): void => undefined;
  let stderr = '';
  /** Set once the worker is gone, which may happen between two requests. */
  let failure: Response<unknown> | undefined;
  const fail = (error: Error, killed?: WorkerKilled): void =>
    respond((failure = { error: serializeError(error), stderr, killed }));
  worker.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  worker.on('message', (sent: Response<unknown> | { readonly note: unknown }) =>
    'note' in sent ? onNote?.(sent.note) : respond(sent),
  );
  worker.on('error', fail);
  worker.on('close', (code, killedBy) => {
    const error = new HarnessError(
      `a simulation worker exited with ${killedBy ?? code}\n${stderr}`.trimEnd(),
    );
    const isExpected = worker.killed || watchdogReportIn(stderr) !== undefined;
    fail(error, isExpected ? undefined : workerKilled(code, killedBy));
  });
  return (request) =>
    new Promise((resolve) => {
      if (failure !== undefined) return resolve(failure);
      respond = resolve;
      // What it printed about one program must not appear in an error about the next.
      if ('reset' in request) stderr = '';
      // A failed send means that the worker died, which `close` reports with more detail.
      worker.send(request, () => undefined);
    });
}
