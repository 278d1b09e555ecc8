/** A pool of worker processes for CPU-bound tasks in virtual time. Tasks and results are plain JSON. */
import { fork, type ChildProcess } from 'node:child_process';
import { jobFlags } from '../build/processes.ts';
import { HarnessError } from '../contract/exit.ts';
import { deserializeError, serializeError, type SerializedError } from './workerProtocol.ts';

export interface PoolWork<Task, Result> {
  /** The file of a program that calls `serveTasks`. */
  readonly program: string;
  readonly workers: number;
  /** All workers take from this one iterator. */
  readonly tasks: IterableIterator<Task>;
  readonly onResult: (result: Result, task: Task) => void;
  /** Kills the workers and resolves the promise. Tasks in progress are discarded. */
  readonly signal: AbortSignal;
}

type Response<Result> = { readonly result: Result } | { readonly error: SerializedError };

/** Rejects as soon as a task throws or a worker dies. */
export async function runInPool<Task, Result>(work: PoolWork<Task, Result>): Promise<void> {
  const { program, tasks, onResult, signal } = work;
  if (signal.aborted) return;
  const workers = Array.from({ length: work.workers }, () =>
    fork(program, { execArgv: [...jobFlags], stdio: ['ignore', 'ignore', 'pipe', 'ipc'] }),
  );
  const feed = async (worker: ChildProcess): Promise<void> => {
    const request = connectTo<Task, Result>(worker);
    for (const task of tasks) {
      const response = await request(task);
      if (signal.aborted) return;
      if ('error' in response) throw deserializeError(response.error);
      onResult(response.result, task);
    }
  };
  const kill = (): void => {
    for (const worker of workers) worker.kill('SIGKILL');
  };
  signal.addEventListener('abort', kill);
  // A worker notices that its parent is gone only between tasks.
  process.on('exit', kill);
  try {
    await Promise.all(workers.map(feed));
  } finally {
    signal.removeEventListener('abort', kill);
    process.removeListener('exit', kill);
    kill();
  }
}

/** One request at a time. If the worker dies, the response is an error with its stderr. */
function connectTo<Task, Result>(worker: ChildProcess): (task: Task) => Promise<Response<Result>> {
  let respond = (_: Response<Result>): void => undefined;
  const fail = (error: Error): void => respond({ error: serializeError(error) });
  let stderr = '';
  worker.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  worker.on('message', (response: Response<Result>) => respond(response));
  worker.on('error', fail);
  worker.on('close', (code, killedBy) =>
    fail(new HarnessError(`a simulation worker exited with ${killedBy ?? code}\n${stderr}`.trimEnd())),
  );
  return (task) =>
    new Promise((resolve) => {
      respond = resolve;
      // A failed send means that the worker died, which `close` reports with more detail.
      worker.send({ task }, () => undefined);
    });
}

/** The worker's side. Only the IPC channel keeps the process alive, so it exits when its parent does. */
export function serveTasks<Task, Result>(handle: (task: Task) => Promise<Result>): void {
  const respond = (response: Response<Result>): unknown => process.send?.(response, () => undefined);
  process.on('message', ({ task }: { readonly task: Task }) => {
    handle(task).then(
      (result) => respond({ result }),
      (error: unknown) => respond({ error: serializeError(error) }),
    );
  });
  // Ctrl-C reaches the whole process group; the parent decides when a worker stops.
  process.on('SIGINT', () => undefined);
}
