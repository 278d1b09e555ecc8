/** Generates a mix of reads and writes, in an open or a closed loop. */
import type { Prng } from '../../base/prng.ts';
import type { Timers } from '../../run/timers.ts';
import { Arrivals } from './arrivals.ts';
import { readOf, writeOf, type TimerCallback, type Clients } from './clients.ts';
import type { NextOperation } from './customOperations.ts';
import type { ClientRegion } from './geography.ts';
import type { Keys } from './keys.ts';
import type { LoadPlan, TimedOperation } from './loadPlan.ts';

export interface OfferedLoadOptions {
  readonly plan: Pick<LoadPlan, 'pace' | 'readShare'>;
  readonly keys: Keys;
  readonly clients: Clients;
  readonly timers: Timers<TimerCallback>;
  /** Returns a unique value to write. */
  readonly nextValue: () => number;
  readonly onOperation: (operation: Omit<TimedOperation, 'phase'>) => void;
  readonly custom: NextOperation | undefined;
  /** Picks the region of an operation's client. */
  readonly nextRegion?: (() => ClientRegion | undefined) | undefined;
  readonly prng: Prng;
}

export class OfferedLoad {
  private readonly options: OfferedLoadOptions;
  private readonly mix: Prng;
  private arrivals: Arrivals | null = null;
  private isRunning = false;

  constructor(options: OfferedLoadOptions) {
    this.options = options;
    this.mix = options.prng.fork('mix');
  }

  start(nowNs: number): void {
    const { plan, timers, prng } = this.options;
    const { pace } = plan;
    this.isRunning = true;
    if (pace === null) return;
    if (pace.kind === 'closed') {
      for (let left = pace.clients; left > 0; left--) this.invokeNext(nowNs);
      return;
    }
    this.arrivals = new Arrivals(pace.perSecond, nowNs, prng.fork('arrivals'));
    timers.set(this.onArrival, this.arrivals.nextNs);
  }

  /** Starts no more operations. */
  stop(): void {
    this.isRunning = false;
    this.options.timers.set(this.onArrival, null);
  }

  private readonly onArrival: TimerCallback = (nowNs) => {
    const { arrivals } = this;
    if (arrivals === null) return;
    const intendedNs = arrivals.nextNs;
    arrivals.advance();
    this.options.timers.set(this.onArrival, arrivals.nextNs);
    this.invoke(intendedNs, nowNs);
  };

  private invokeNext(nowNs: number): void {
    if (this.isRunning) this.invoke(nowNs, nowNs, (endNs) => this.invokeNext(endNs));
  }

  private invoke(intendedNs: number, nowNs: number, onComplete?: (nowNs: number) => void): void {
    const { plan, keys, clients, nextValue, onOperation, custom, nextRegion } = this.options;
    const key = keys.sample();
    const operation =
      custom?.(key, this.mix) ?? (this.mix.chance(plan.readShare) ? readOf(key) : writeOf(key, nextValue()));
    const kind = operation.isRead ? 'read' : 'write';
    if (plan.pace?.kind === 'open' && clients.open >= plan.pace.openMax) {
      onOperation({ kind, intendedNs, startNs: nowNs, endNs: nowNs, outcome: 'dropped' });
      return;
    }
    const region = nextRegion?.();
    clients.invoke(
      region ? { ...operation, near: region.nearest } : operation,
      nowNs,
      ({ type, node }, endNs, asked) => {
        const isAtLeader = clients.needsLeader(operation.isRead);
        const travelMs = region?.travelMs.get(node) ?? 0;
        onOperation({
          kind,
          intendedNs,
          startNs: nowNs,
          endNs,
          outcome: type,
          asked,
          node,
          isAtLeader,
          travelMs,
        });
        if (onComplete === undefined) return;
        if (travelMs === 0) onComplete(endNs);
        else this.options.timers.set(onComplete, endNs + Math.round(travelMs * 1e6));
      },
    );
  }
}
