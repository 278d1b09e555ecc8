/**
 * A sub-millisecond timer. Node's timers count whole milliseconds, and spinning would take a core from the
 * cluster, so a thread sleeps in `Atomics.wait` and then wakes the event loop.
 */
import { Worker } from 'node:worker_threads';

/**
 * The thread's source, as a string because it cannot load TypeScript. Two cells are shared: a counter that it
 * sleeps on, incremented by every `set`, and the deadline (0 for none).
 */
const threadSource = `
const { parentPort, workerData } = require('node:worker_threads');
const orders = new Int32Array(workerData, 0, 1);
const wanted = new BigInt64Array(workerData, 8, 1);
for (;;) {
  const order = Atomics.load(orders, 0);
  const atNs = Atomics.load(wanted, 0);
  if (atNs < 0n) break;
  const leftMs = atNs === 0n ? Infinity : Number(atNs - process.hrtime.bigint()) / 1e6;
  if (leftMs > 0) Atomics.wait(orders, 0, order, leftMs);
  else if (Atomics.compareExchange(wanted, 0, atNs, 0n) === atNs) parentPort.postMessage(null);
}`;

export class PreciseTimer {
  private readonly generation: Int32Array;
  private readonly deadline: BigInt64Array;
  private readonly thread: Worker;

  /** `onFire` is called once for each deadline that is not replaced first. */
  constructor(onFire: () => void) {
    const shared = new SharedArrayBuffer(16);
    this.generation = new Int32Array(shared, 0, 1);
    this.deadline = new BigInt64Array(shared, 8, 1);
    this.thread = new Worker(threadSource, { eval: true, execArgv: [], workerData: shared });
    this.thread.on('message', onFire);
  }

  /** `atNs` is a `process.hrtime.bigint()` time. It replaces the previous deadline, which may just have fired. */
  set(atNs: bigint): void {
    Atomics.store(this.deadline, 0, atNs);
    Atomics.add(this.generation, 0, 1);
    Atomics.notify(this.generation, 0);
  }

  close(): void {
    this.thread.removeAllListeners('message');
    this.set(-1n);
  }
}
