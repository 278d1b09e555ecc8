/**
 * Staleness probes (t-visibility; Bailis et al., "Probabilistically Bounded Staleness", VLDB 2012). A probe writes a
 * new key, and a new client reads it a fixed delay after the acknowledgement. Each read has its own write, because
 * read repair could affect a second read.
 */
import type { Prng } from '../../base/prng.ts';
import type { Timers } from '../../run/timers.ts';
import { Arrivals } from './arrivals.ts';
import { readOf, writeOf, type TimerCallback, type Clients, type LoadOperation } from './clients.ts';
import type { Probe, ProbePlan } from './loadPlan.ts';
import type { ClientRegion } from './geography.ts';

export interface ProbesOptions {
  readonly plan: ProbePlan;
  readonly keyPrefix: string;
  readonly clients: Clients;
  readonly timers: Timers<TimerCallback>;
  /** Returns a unique value to write. */
  readonly nextValue: () => number;
  readonly onProbe: (probe: Probe) => void;
  /** Picks the region of a client. */
  readonly nextRegion?: (() => ClientRegion | undefined) | undefined;
  readonly prng: Prng;
}

interface Written {
  readonly key: string;
  readonly value: number;
  readonly afterMs: number;
}

function from(region: ClientRegion | undefined, operation: LoadOperation): LoadOperation {
  return region ? { ...operation, near: region.nearest } : operation;
}

export class Probes {
  /** Scheduled reads that have not started yet. */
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

  /** Starts no more probes. Reads for writes that were already sent still run. */
  stop(): void {
    this.arrivals = null;
    this.options.timers.set(this.onArrival, null);
  }

  private readonly onArrival: TimerCallback = (nowNs) => {
    const { arrivals } = this;
    if (arrivals === null) return;
    arrivals.advance();
    this.options.timers.set(this.onArrival, arrivals.nextNs);
    this.write(nowNs);
  };

  private write(nowNs: number): void {
    const { plan, keyPrefix, clients, nextValue, nextRegion } = this.options;
    const afterMs = plan.afterMs[this.count % plan.afterMs.length] ?? 0;
    const key = `${keyPrefix}probe${this.count++}`;
    const value = nextValue();
    const writer = nextRegion?.();
    clients.invoke(from(writer, writeOf(key, value)), nowNs, ({ type, node }, ackNs) => {
      if (type === 'ok') this.readLater({ key, value, afterMs }, ackNs, writer?.travelMs.get(node) ?? 0);
    });
  }

  private readLater({ key, value, afterMs }: Written, ackNs: number, writerTravelMs: number): void {
    const { timers, clients, onProbe, nextRegion } = this.options;
    const reader = nextRegion?.();
    // The write spreads while its acknowledgement travels to one client, and the read from the other.
    const delayMs = afterMs + (writerTravelMs + (reader?.nearestMs ?? 0)) / 2;
    const read: TimerCallback = (nowNs) => {
      this.waiting--;
      const lateMs = (nowNs - ackNs) / 1e6 - delayMs;
      clients.invoke(
        from(reader, readOf(key)),
        nowNs,
        (result) => {
          if (result.type === 'ok') onProbe({ afterMs, lateMs, isFresh: result.result === value });
        },
        true,
      );
    };
    this.waiting++;
    if (delayMs === 0) read(ackNs);
    else timers.set(read, ackNs + Math.round(delayMs * 1e6));
  }
}
