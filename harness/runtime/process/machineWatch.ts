/** Detects an overloaded machine during a measurement, from event loop delay and CPU time. */
import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { monitorEventLoopDelay, type ELDHistogram } from 'node:perf_hooks';

/** Machine load over the course of a measurement. */
export interface MachineState {
  /** The 99th percentile of event loop delay. */
  readonly loopDelayMs: number;
  /** The fraction of CPU time stolen by the hypervisor; 0 if the system does not report it. */
  readonly stealShare: number;
}

const resolutionMs = 5;

/**
 * Even on an idle two-core machine, operations start a few milliseconds late, because the nodes use the same cores.
 */
const lagMinMs = 5;
const lagShare = 0.1;
const loopDelayMaxMs = 20;
const stealMax = 0.1;

/**
 * Whether a run measured the machine's load rather than the system under test. The load generator waits as long for a
 * CPU as each node does for every message, so its 99th-percentile lag (`lagMs`) must be small. The lag is compared
 * with `quickMs`, the 10th-percentile operation latency, which machine load affects less than the median.
 */
export function isDisturbed(machine: MachineState, lagMs: number, quickMs: number): boolean {
  return (
    lagMs > Math.max(lagMinMs, lagShare * quickMs) ||
    machine.loopDelayMs > loopDelayMaxMs ||
    machine.stealShare > stealMax
  );
}

export class MachineWatch {
  private readonly delays: ELDHistogram = monitorEventLoopDelay({ resolution: resolutionMs });
  private before = processorTicks();

  start(): void {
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

/** Returns a function that tells which share of all processors' time has been in use since, or undefined if the system does not say. */
export function watchProcessors(): () => number | undefined {
  const before = processorTimes();
  return () => {
    const { idleMs, allMs } = processorTimes();
    return allMs > before.allMs ? 1 - (idleMs - before.idleMs) / (allMs - before.allMs) : undefined;
  };
}

function processorTimes(): { readonly idleMs: number; readonly allMs: number } {
  let idleMs = 0;
  let allMs = 0;
  for (const { times } of cpus()) {
    idleMs += times.idle;
    allMs += times.idle + times.user + times.nice + times.sys + times.irq;
  }
  return { idleMs, allMs };
}

/**
 * The columns are user, nice, system, idle, iowait, irq, softirq and steal (proc(5)). The two guest columns that
 * follow are already included in user and nice.
 */
function processorTicks(): { readonly all: number; readonly stolen: number } {
  try {
    const [first = ''] = readFileSync('/proc/stat', 'utf8').split('\n', 1);
    const ticks = first.split(/\s+/).slice(1, 9).map(Number);
    return { all: ticks.reduce((sum, count) => sum + count, 0), stolen: ticks[7] ?? 0 };
  } catch {
    return { all: 0, stolen: 0 };
  }
}
