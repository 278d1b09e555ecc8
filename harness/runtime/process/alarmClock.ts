/**
 * Wakes the event loop at a time, a tenth of a millisecond late on a quiet machine. Node's own timers count whole
 * milliseconds, and to wait for the rest turn by turn would take a core that the cluster needs. So a thread sleeps until
 * then: `Atomics.wait` takes fractions of a millisecond.
 */
import { Worker } from 'node:worker_threads';

/**
 * Two cells are shared: a number that changes with every order, on which the thread sleeps, and the time that is waited
 * for, 0 for none. It is written as text since a thread cannot load TypeScript.
 */
const sleeper = `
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

export class AlarmClock {
  private readonly orders: Int32Array;
  private readonly wanted: BigInt64Array;
  private readonly thread: Worker;

  /** `onRing` is called once for each time that was set and not replaced before it came. */
  constructor(onRing: () => void) {
    const shared = new SharedArrayBuffer(16);
    this.orders = new Int32Array(shared, 0, 1);
    this.wanted = new BigInt64Array(shared, 8, 1);
    this.thread = new Worker(sleeper, { eval: true, execArgv: [], workerData: shared });
    this.thread.on('message', onRing);
  }

  /** A time of `process.hrtime.bigint()`; replaces the earlier one, which may just have rung. */
  set(atNs: bigint): void {
    Atomics.store(this.wanted, 0, atNs);
    Atomics.add(this.orders, 0, 1);
    Atomics.notify(this.orders, 0);
  }

  close(): void {
    this.thread.removeAllListeners('message');
    this.set(-1n);
  }
}
