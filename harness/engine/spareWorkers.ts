/** Keeps workers from one pool for the next. A new worker spends seconds on loading and optimising its code. */
import type { PoolWorker } from './poolWorker.ts';

export class SpareWorkers<Task, Result> {
  private readonly workers: PoolWorker<Task, Result>[] = [];
  private countMax: number;

  constructor(countMax: number) {
    this.countMax = countMax;
  }

  /** Kills the worker instead if it cannot forget its tasks, or if there are enough. */
  async keep(worker: PoolWorker<Task, Result>): Promise<void> {
    if ((await worker.reset()) && this.workers.length < this.countMax) this.workers.push(worker);
    else worker.kill();
  }

  /** One may have died while it waited, for which no task must be blamed. So it has to answer first. */
  async take(): Promise<PoolWorker<Task, Result> | undefined> {
    const worker = this.workers.pop();
    if (worker === undefined || (await worker.reset())) return worker;
    worker.kill();
    return this.take();
  }

  close(): void {
    this.countMax = 0;
    for (const worker of this.workers.splice(0)) worker.kill();
  }
}
