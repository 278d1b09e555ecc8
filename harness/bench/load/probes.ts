/**
 * Probes of staleness (t-visibility; Bailis et al., "Probabilistically Bounded Staleness", VLDB 2012): a write on a key of
 * its own, and one read that begins so long after its acknowledgement, by a client that has seen nothing. Each read has a
 * write of its own, since a read may repair what the next one would find.
 */
import type { Prng } from '../../../nodes/kernel/prng.ts';
import type { Timers } from '../../run/timers.ts';
import { Arrivals } from './arrivals.ts';
import { readOf, writeOf, type Alarm, type Clients } from './clients.ts';
import type { Probe, ProbePlan } from './loadPlan.ts';

export interface ProbesOptions {
  readonly plan: ProbePlan;
  readonly keyPrefix: string;
  readonly clients: Clients;
  readonly timers: Timers<Alarm>;
  /** Of values that nobody else writes. */
  readonly nextValue: () => number;
  readonly onProbe: (probe: Probe) => void;
  readonly prng: Prng;
}

export class Probes {
  /** Reads that have not begun yet. */
  waiting = 0;
  private readonly options: ProbesOptions;
  private arrivals: Arrivals | null = null;
  private count = 0;

  constructor(options: ProbesOptions) {
    this.options = options;
  }

  start(nowNs: number): void {
    const { plan, prng, timers } = this.options;
    this.arrivals = new Arrivals(plan.perSecond, nowNs, prng);
    timers.set(this.onArrival, this.arrivals.nextNs);
  }

  /** No new ones; reads whose write is there still begin. */
  stop(): void {
    this.arrivals = null;
    this.options.timers.set(this.onArrival, null);
  }

  private readonly onArrival: Alarm = (nowNs) => {
    const { arrivals } = this;
    if (arrivals === null) return;
    arrivals.advance();
    this.options.timers.set(this.onArrival, arrivals.nextNs);
    this.write(nowNs);
  };

  private write(nowNs: number): void {
    const { plan, keyPrefix, clients, nextValue } = this.options;
    const afterMs = plan.afterMs[this.count % plan.afterMs.length] ?? 0;
    const key = `${keyPrefix}probe${this.count++}`;
    const value = nextValue();
    clients.begin(writeOf(key, value), nowNs, ({ type }, ackNs) => {
      if (type === 'ok') this.readLater(key, value, afterMs, ackNs);
    });
  }

  private readLater(key: string, value: number, afterMs: number, ackNs: number): void {
    const { timers, clients, onProbe } = this.options;
    const read: Alarm = (nowNs) => {
      this.waiting--;
      const lateMs = (nowNs - ackNs) / 1e6 - afterMs;
      clients.begin(
        readOf(key),
        nowNs,
        (result) => {
          if (result.type === 'ok') onProbe({ afterMs, lateMs, isFresh: result.result === value });
        },
        true,
      );
    };
    this.waiting++;
    if (afterMs === 0) read(ackNs);
    else timers.set(read, ackNs + afterMs * 1e6);
  }
}
