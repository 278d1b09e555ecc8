/**
 * Notices gaps in this process's clock. A thread that does nothing else reads the clock ten times a second. It goes on while the
 * event loop is busy or blocked, and even a crowded machine runs a thread promptly that mostly sleeps. So it misses a second
 * only if the whole process stood still.
 */
import { MessageChannel, receiveMessageOnPort, Worker, type MessagePort } from 'node:worker_threads';
import type { Suspension } from '../../contract/disturbance.ts';
import { nsPerMs } from '../../contract/event.ts';

const tickMs = 100;
/** A clock that stood still for longer counts as a suspension, which disturbs the run. */
const gapMinNs = 1000 * nsPerMs;
/** The thread needs CPU time to start, which a crowded machine gives slowly. */
const startNs = 4000 * nsPerMs;

/** A string, because the thread cannot load TypeScript. It reports a gap before it stores the tick that ends it. */
const threadSource = `
const { lastTick, port } = require('node:worker_threads').workerData;
const neverSet = new Int32Array(new SharedArrayBuffer(4));
for (;;) {
  const fromNs = Number(Atomics.load(lastTick, 0));
  const now = process.hrtime.bigint();
  if (Number(now) - fromNs > ${gapMinNs}) port.postMessage({ fromNs, toNs: Number(now) });
  Atomics.store(lastTick, 0, now);
  Atomics.wait(neverSet, 0, 0, ${tickMs});
}`;

/** On the machine's monotonic clock. */
interface ClockGap {
  readonly fromNs: number;
  readonly toNs: number;
}

class ClockThread {
  private readonly lastTick = new BigInt64Array(new SharedArrayBuffer(8));
  private readonly port: MessagePort;
  private readonly reported: ClockGap[] = [];

  constructor() {
    const { port1, port2: port } = new MessageChannel();
    this.port = port1;
    this.lastTick[0] = process.hrtime.bigint() + BigInt(startNs);
    const workerData = { lastTick: this.lastTick, port };
    new Worker(threadSource, { eval: true, execArgv: [], env: {}, workerData, transferList: [port] }).unref();
  }

  /** Just after a suspension, the caller may run before the thread does. That gap is included. */
  gaps(): readonly ClockGap[] {
    const toNs = monotonicNs();
    const fromNs = Number(Atomics.load(this.lastTick, 0));
    for (let sent = receiveMessageOnPort(this.port); sent; sent = receiveMessageOnPort(this.port))
      this.reported.push(sent.message as ClockGap);
    const isUnreported = toNs - fromNs > gapMinNs && this.reported.at(-1)?.fromNs !== fromNs;
    return isUnreported ? [...this.reported, { fromNs, toNs }] : this.reported;
  }
}

/** One for the whole process, from the first watch on. */
let thread: ClockThread | undefined;

/**
 * Starts a watch, which needs no closing. The function returns the suspensions so far, timed from `originNs` on the machine's
 * monotonic clock, or else from the start of the watch.
 */
export function watchSuspensions(): (originNs?: number) => readonly Suspension[] {
  const clock = (thread ??= new ClockThread());
  const startedNs = monotonicNs();
  return (originNs = startedNs) =>
    clock
      .gaps()
      .filter(({ toNs }) => toNs - startedNs > gapMinNs)
      .map(({ fromNs, toNs }) => ({
        kind: 'suspended',
        timeNs: fromNs - originNs,
        lengthMs: Math.round((toNs - fromNs) / nsPerMs),
      }));
}

export function monotonicNs(): number {
  return Number(process.hrtime.bigint());
}
