/**
 * Decides whether the workload goes on past the time limit. A pass needs a success of each kind of operation, and a
 * short run on a slow machine may have tried some kind only a few times. Whether it gets a verdict would then be luck.
 */
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import { isHeld } from '../faults/heldFault.ts';

/** The longest that a run on real processes goes on. */
export const overtimeMaxMs = 10_000;
/** A kind of operation that has failed this often is not merely unlucky. */
const failuresMax = 50;
const stepMs = 100;

export class Overtime {
  private readonly endMs: number;
  private readonly succeeded = new Set<string>();
  /** The failures of each kind that was invoked and has not succeeded. */
  private readonly lacking = new Map<string, number>();

  constructor({ timeLimitSeconds, schedule }: RunConfig, maxMs: number) {
    const limitMs = timeLimitSeconds * 1000;
    // The time limit also cuts the schedule short. Overtime must not add or prolong a fault.
    const isCalm = schedule.every((entry) => isHeld(entry) || entry.atMs + entry.durationMs <= limitMs);
    this.endMs = isCalm ? limitMs + maxMs : limitMs;
  }

  /** When to ask again, or null if the workload should end. Both times count from the start of the run. */
  untilMs(elapsedMs: number): number | null {
    const nextMs = elapsedMs + stepMs;
    if (nextMs > this.endMs) return null;
    const failures = [...this.lacking.values()];
    const isComplete = failures.length === 0 && this.succeeded.size > 0;
    return isComplete || failures.some((count) => count >= failuresMax) ? null : nextMs;
  }

  observe({ process, type, f }: Op): void {
    const { succeeded, lacking } = this;
    if (process === 'nemesis' || succeeded.has(f)) return;
    if (type === 'ok') {
      succeeded.add(f);
      lacking.delete(f);
    } else lacking.set(f, (lacking.get(f) ?? 0) + (type === 'invoke' ? 0 : 1));
  }
}
