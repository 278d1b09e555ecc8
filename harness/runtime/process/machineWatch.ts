/** Whether the machine had time for a measurement: how late the event loop was, and what a host took from its guest. */
import { readFileSync } from 'node:fs';
import { monitorEventLoopDelay, type IntervalHistogram } from 'node:perf_hooks';

/** While something was measured. */
export interface MachineState {
  /** How late the event loop came round, 99th percentile. */
  readonly loopDelayMs: number;
  /** Processor time that a virtual machine wanted and did not get, as a share; 0 where nobody tells. */
  readonly stealShare: number;
}

const resolutionMs = 5;

/** Even on a quiet machine with two cores operations begin some milliseconds late, since the nodes use them, too. */
const lagMinMs = 5;
const lagShare = 0.1;
const loopDelayMaxMs = 20;
const stealMax = 0.1;

/**
 * Whether a run says more about the machine than about the system. Who drives the load waits for a processor as long as every
 * node does, with every message: so its lag, the 99th percentile, must be small. `quickMs` is how long the quickest tenth of
 * the operations took: less of that is due to the machine than of the median.
 */
export function isDisturbed(machine: MachineState, lagMs: number, quickMs: number): boolean {
  return (
    lagMs > Math.max(lagMinMs, lagShare * quickMs) ||
    machine.loopDelayMs > loopDelayMaxMs ||
    machine.stealShare > stealMax
  );
}

export class MachineWatch {
  private readonly delays: IntervalHistogram = monitorEventLoopDelay({ resolution: resolutionMs });
  private before = processorTicks();

  begin(): void {
    this.before = processorTicks();
    this.delays.reset();
    this.delays.enable();
  }

  end(): MachineState {
    this.delays.disable();
    const after = processorTicks();
    const ticks = after.all - this.before.all;
    const lateMs = this.delays.count === 0 ? 0 : this.delays.percentile(99) / 1e6 - resolutionMs;
    return {
      loopDelayMs: Math.max(0, lateMs),
      stealShare: ticks > 0 ? (after.stolen - this.before.stolen) / ticks : 0,
    };
  }
}

/** proc(5): user nice system idle iowait irq softirq steal, and two more that are parts of the first ones. */
function processorTicks(): { readonly all: number; readonly stolen: number } {
  try {
    const [first = ''] = readFileSync('/proc/stat', 'utf8').split('\n', 1);
    const ticks = first.split(/\s+/).slice(1, 9).map(Number);
    return { all: ticks.reduce((sum, count) => sum + count, 0), stolen: ticks[7] ?? 0 };
  } catch {
    return { all: 0, stolen: 0 };
  }
}
