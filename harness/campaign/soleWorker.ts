/** One worker process for tasks that depend on each other, such as storing a seed and then shrinking it. It starts only once. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { withPool, type PoolOptions, type WorkerPool } from '../engine/workerPool.ts';
import type { Task } from './serve.ts';

/** Undefined if the signal aborted. Rejects with the task's own error, with WorkerLost or with Disturbed. */
export type Perform = <Result>(task: Task) => Promise<Result | undefined>;

export function withSoleWorker<T>(
  options: Omit<PoolOptions, 'workers'>,
  signal: AbortSignal,
  run: (perform: Perform) => Promise<T>,
): Promise<T> {
  async function perform<Result>(pool: WorkerPool<Task, unknown>, task: Task): Promise<Result | undefined> {
    try {
      signal.throwIfAborted();
      return (await pool.add(task).result()) as Result;
    } catch (error) {
      // A signal to the process group also ends the worker, and its end may be noticed first.
      await nextTurn();
      if (signal.aborted) return undefined;
      throw error;
    }
  }
  return withPool({ ...options, workers: 1 }, signal, (pool: WorkerPool<Task, unknown>) =>
    run((task) => perform(pool, task)),
  );
}
