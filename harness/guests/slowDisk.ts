/**
 * Syncs that outlast an election. Now and then one sync of a node stalls, while its other threads and syncs go on, as they do
 * beside the sync of a large file. Concurrent syncs have no order, and a system that claims to survive pauses has to survive the wait.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import type { Run } from '../contract/runtime.ts';
import type { SlowSyncs } from '../simulator/personality.ts';
import type { Simulation } from '../simulator/simulation.ts';

export interface SlowDiskSetup extends SlowSyncs {
  readonly node: NodeId;
  readonly prng: Prng;
  readonly run: Pick<Run, 'watcher' | 'isInEpilogue'>;
  readonly simulation: Pick<Simulation, 'scheduler' | 'history' | 'report'>;
}

interface Stall {
  readonly fromUs: number;
  /** When the latest wait for it ends. */
  waitedUs: number;
  untilUs: number;
}

/** Lengths are log-uniform from here. */
const shortestMs = 100;
/** A sync asks again after this time, so that a stall can be cut short. */
const sliceUs = 50_000;
/** For the rest of a save after the stall. As long as the checks of Raft let a node take to step down (checkers/raft/facts.ts). */
const settlingUs = 300_000;

export class SlowDisk {
  private readonly setup: SlowDiskSetup;
  private latest: Stall | undefined;

  constructor(setup: SlowDiskSetup) {
    this.setup = setup;
  }

  /** A sync is waiting, so the node's memory may be ahead of its files, and a kill would rightly undo what it shows. */
  get isBehind(): boolean {
    const stall = this.latest;
    return stall !== undefined && this.nowUs <= stall.waitedUs + settlingUs;
  }

  get isStalled(): boolean {
    return this.latest !== undefined && this.nowUs < this.latest.untilUs;
  }

  /** How long a new sync waits before it asks for `furtherDelayUs`. 0 lets it go on. */
  firstDelayUs(): number {
    if (!mayHoldUp(this.setup) || !this.hasRested || !this.setup.prng.chance(this.setup.share)) return 0;
    this.stall();
    return this.furtherDelayUs();
  }

  /** How long the stalled sync waits before it asks again. */
  furtherDelayUs(): number {
    const { nowUs } = this;
    if (!mayHoldUp(this.setup)) this.recover();
    const stall = this.latest;
    if (stall === undefined || nowUs >= stall.untilUs) return 0;
    stall.waitedUs = Math.min(stall.untilUs, nowUs + sliceUs);
    return stall.waitedUs - nowUs;
  }

  /** Ends the current stall. */
  recover(): void {
    const stall = this.latest;
    if (stall !== undefined) stall.untilUs = Math.min(stall.untilUs, this.nowUs);
  }

  private get nowUs(): number {
    return this.setup.simulation.scheduler.nowUs;
  }

  /** A disk works for at least half of the time, however often it is synced. */
  private get hasRested(): boolean {
    const stall = this.latest;
    return stall === undefined || this.nowUs - stall.untilUs > stall.untilUs - stall.fromUs;
  }

  private stall(): void {
    const { node, prng, longestMs, simulation } = this.setup;
    const { nowUs } = this;
    const lengthUs = Math.round(1000 * shortestMs * (longestMs / shortestMs) ** prng.next());
    this.latest = { fromUs: nowUs, waitedUs: nowUs, untilUs: nowUs + lengthUs };
    // The history says why the node falls silent. The node is in the middle of a step, so the report waits for its own event.
    const ms = Math.ceil(lengthUs / 1000);
    simulation.scheduler.after(0, () => simulation.report({ kind: 'slow-sync', node, ms }));
  }
}

/**
 * Whether a sync or a thread may be held up: only from the first round to the last, and not once progress is overdue. So it uses up
 * neither the limit for a stall nor a deadline at the end of the run.
 */
export function mayHoldUp({ run, simulation }: Pick<SlowDiskSetup, 'run' | 'simulation'>): boolean {
  const { watcher, isInEpilogue } = run;
  const isPlaying = watcher?.isWatching === true && simulation.history.length > 0 && isInEpilogue !== true;
  return isPlaying && !watcher.isOverdue;
}
