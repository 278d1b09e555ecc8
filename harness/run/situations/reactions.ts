/**
 * Waits for what a system does about a fault: it accepts writes, replaces its leader, or lets its timers fire. Every wait has
 * a limit, in multiples of the system's pace, so a system that does not react only costs time.
 */
import type { NodeId } from '../../base/ids.ts';
import { testsReferenceModel } from '../../contract/config.ts';
import type { Op, Process } from '../../contract/event.ts';
import { hasWritten, writesIn, type IsWrite } from '../../generator/writes.ts';
import { awaitLeader } from '../actions.ts';
import type { DirectedRun } from '../director.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import type { Waits } from '../waits.ts';

export interface ReactionsOptions extends Pick<RunnerOptions, 'config' | 'workload'> {
  readonly run: DirectedRun;
  readonly mayFailOver: boolean;
  /** Whether a fault delays messages now. */
  readonly isDelayed: () => boolean;
}

/** The acknowledged writes that some nodes got after a wait began. */
interface WriteCount {
  readonly nodes: readonly NodeId[];
  readonly open: Set<Process>;
  count: number;
}

/** Any program may have a leader that it does not show, or timeouts of about a second. */
const programPaceMinMs = 1000;

/** The limits of the waits, as multiples of the pace. */
const paces = { reaction: 5, unlikelyReaction: 1, furtherWrites: 0.5 } as const;
/** Enough for each key in use to be written and read. */
const someWrites = 8;

export class Reactions {
  /** How many writes the clients have invoked. */
  invokedWrites = 0;
  private readonly options: ReactionsOptions;
  private readonly isWrite: IsWrite;
  /** In a workload without writes, such as `echo`, every operation stands for one. */
  private hasWrites = false;
  private writes: WriteCount | undefined;
  /** Undefined until a wait for another leader has ended. One success makes it true for good. */
  private failsOver: boolean | undefined;

  constructor(options: ReactionsOptions) {
    this.options = options;
    this.isWrite = writesIn([], options.workload);
    if (!options.mayFailOver) this.failsOver = false;
  }

  /** The longest that the system is known to need before it serves again. */
  get paceMs(): number {
    const { run, config } = this.options;
    return Math.max(testsReferenceModel(config) ? 0 : programPaceMinMs, run.progress.paceMs);
  }

  /** Receives each event of the clients. */
  observe(op: Op): void {
    const { writes } = this;
    if (op.type === 'invoke') {
      const isWrite = this.isWrite(op);
      this.hasWrites ||= isWrite;
      if (this.hasWrites && !isWrite) return;
      this.invokedWrites++;
      writes?.open.add(op.process);
    } else if (writes?.open.delete(op.process) === true && hasWritten(op)) {
      if (writes.nodes.some((node) => node === op.node)) writes.count++;
    }
  }

  /** Returns whether the condition came to hold within this many paces. */
  *until(condition: () => boolean, limit: number = paces.reaction): Waits<boolean> {
    yield* this.options.run.progress.watch.until(condition, limit * this.paceMs);
    return condition();
  }

  /** Lets this many paces go by, for the system's timers. */
  *elapse(count: number): Waits {
    yield* this.until(() => false, count);
  }

  /** Lets a few messages pass. Slow timers do not make them slower, so a pace counts as at most a second. */
  briefly(count: number): Waits {
    return this.elapse(count * Math.min(1, 1000 / this.paceMs));
  }

  /** Gives replicas that sync in the background the time for one exchange. */
  *exchange(): Waits {
    const { intervalMs = 0 } = this.options.run.settling ?? {};
    yield* this.elapse(Math.min(intervalMs / this.paceMs, paces.reaction));
  }

  /** Waits until a group has accepted one new write. Returns false if it accepted none within the limit. */
  firstWrite(group: readonly NodeId[], limit: number): Waits<boolean> {
    const writes = this.countWrites(group);
    return this.until(() => writes.count > 0, limit);
  }

  /** Waits until a group has accepted some new writes. Returns false if it accepted none within the limit. */
  *service(group: readonly NodeId[], limit: number = paces.reaction): Waits<boolean> {
    const writes = this.countWrites(group);
    if (!(yield* this.until(() => writes.count > 0, limit))) return false;
    yield* this.until(() => writes.count >= someWrites, paces.furtherWrites);
    return true;
  }

  /** Like `service`, for a group that the system may not be able to work with. */
  attempts(group: readonly NodeId[]): Waits<boolean> {
    return this.service(group, paces.unlikelyReaction);
  }

  /**
   * Waits until a group that lacks the leader has one of its own, and returns it. If leaders cannot be seen, a write ends the
   * wait. A system that has once kept its leader to the limit gets less time, and the run's held fault tests its failover.
   */
  *successor(group: readonly NodeId[]): Waits<NodeId | undefined> {
    const { faults, progress, port } = this.options.run;
    const { leaderWatch } = faults;
    const sinceMs = port.elapsedMs();
    const writes = this.countWrites(group);
    const leader = (): NodeId | undefined => group.find((node) => node === leaderWatch.leader);
    const hasReacted = (): boolean =>
      leader() !== undefined || (writes.count > 0 && leaderWatch.source === 'unknown');
    const limit = this.failsOver === false ? paces.unlikelyReaction : paces.reaction;
    yield* awaitLeader(this.options.run, hasReacted, limit * this.paceMs);
    const isReplaced = hasReacted();
    // Delays are a share of the pace, so learning from a delayed election would raise both without end.
    if (isReplaced && !this.options.isDelayed()) progress.onServed(port.elapsedMs() - sinceMs, true);
    this.failsOver ||= isReplaced;
    return leader();
  }

  private countWrites(group: readonly NodeId[]): WriteCount {
    const { entrances, members } = this.options.run;
    // A proxy does not tell which node served a request.
    const proxies = entrances.filter((node) => !members.includes(node));
    this.writes = { nodes: [...group, ...proxies], open: new Set(), count: 0 };
    return this.writes;
  }
}
