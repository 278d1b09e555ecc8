/** The clocks and timers of a node. Its calls take time, so during a step it runs slightly ahead of the simulator. */
import type { Machine } from '../../machine.ts';
import { longs, type TimeFormat } from '../bytes.ts';

/** The monotonic clock at the start of a run. Programs subtract from it, and some take 0 for "never". */
const uptimeNs = 1000e9;
/** The fields of the clock page. */
const field = { nowNs: 0, wallOffsetUs: 1, readsLeft: 2 } as const;
/** After this many reads of the page, a thread yields. */
const readsPerTurn = 1000;
/** More than the reads of one turn can take. */
const turnNsMax = 1e6;

export class Clock {
  /** The monotonic clock. */
  nowNs = 0;
  /** The wall clock less the monotonic clock. */
  wallOffsetUs = 0;
  readonly timers = new Set<Timer>();
  private readonly page: Float64Array;

  constructor(page: Float64Array) {
    this.page = page;
  }

  /** Catches up with the simulator, and returns the simulator's time on this clock. */
  follow(machine: Machine): number {
    const simulatorNs = uptimeNs + Math.round(machine.monotonicUs() * 1000);
    this.nowNs = Math.max(this.nowNs, simulatorNs);
    this.wallOffsetUs = Math.round(machine.wallMs() * 1000 - simulatorNs / 1000);
    return simulatorNs;
  }

  /** Precedes a thread's turn. */
  publish(): void {
    this.page[field.nowNs] = this.nowNs;
    this.page[field.wallOffsetUs] = this.wallOffsetUs;
    this.page[field.readsLeft] = readsPerTurn;
  }

  /** Counts the time that the thread's reads took. It could have written anything to the page. */
  collect(): void {
    const pageNs = this.page[field.nowNs]!;
    if (pageNs > this.nowNs && pageNs < this.nowNs + turnNsMax) this.nowNs = Math.floor(pageNs);
  }

  wallTime(format: TimeFormat): Buffer {
    const us = Math.floor(this.nowNs / 1000) + this.wallOffsetUs;
    const fractionNs = (us % 1e6) * 1000 + (this.nowNs % 1000);
    return longs(Math.floor(us / 1e6), Math.floor(fractionNs / format));
  }
}

/** Runtimes use the largest integer for "never". */
export function simulatorUsOf(ns: number): number {
  return ns > Number.MAX_SAFE_INTEGER ? Infinity : Math.ceil((ns - uptimeNs) / 1000);
}

/** What is behind a `timerfd` or an `alarm`. */
export class Timer {
  dueNs = Infinity;
  /** 0 if it expires only once. */
  intervalNs = 0;
  private readonly clock: Clock;
  private readonly onExpiry: (count: number) => void;

  constructor(clock: Clock, onExpiry: (count: number) => void) {
    this.clock = clock;
    this.onExpiry = onExpiry;
  }

  /** 0 if it is not set. */
  get remainingNs(): number {
    return this.dueNs === Infinity ? 0 : Math.max(1000, this.dueNs - this.clock.nowNs);
  }

  set(dueNs: number, intervalNs = 0): void {
    this.dueNs = dueNs;
    this.intervalNs = intervalNs;
    if (dueNs === Infinity) this.clock.timers.delete(this);
    else this.clock.timers.add(this);
  }

  expireIfDue(): void {
    const { dueNs, intervalNs } = this;
    if (dueNs > this.clock.nowNs) return;
    const count = intervalNs === 0 ? 1 : 1 + Math.floor((this.clock.nowNs - dueNs) / intervalNs);
    this.set(intervalNs === 0 ? Infinity : dueNs + count * intervalNs, intervalNs);
    this.onExpiry(count);
  }
}
