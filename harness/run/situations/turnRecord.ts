/** Notes how the system reacts during one turn, for the event that ends it. */
import type { NodeId } from '../../base/ids.ts';
import type { Op, Process } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import type { SituationName, Takeover, TurnOutcome } from '../../contract/situation.ts';
import { attemptOf } from '../../faults/faultReports.ts';
import { hasWritten, type IsWrite } from '../../generator/writes.ts';

export interface TurnRecordOptions {
  readonly name: SituationName;
  readonly clock: { readonly nowNs: number };
  readonly isWrite: IsWrite;
  /** If not, as with transactions, `isWrite` may also hold for an operation that only reads. */
  readonly knowsReads: boolean;
  /** The ids of the schedule's entries. Timed faults have them, and those that a script starts do not. */
  readonly scheduled: ReadonlySet<number>;
  /** Null if it is unknown. */
  readonly leader: NodeId | null;
}

export class TurnRecord {
  private hasArisen = false;
  private readonly options: TurnRecordOptions;
  private readonly startNs: number;
  private readonly entries: number[] = [];
  private readonly takeovers: Takeover[] = [];
  private leader: NodeId | null;
  private readonly earlierLeaders = new Set<NodeId>();
  /** The clients that wait for a write which they invoked during the turn. */
  private readonly writers = new Set<Process>();
  private hasTriedToWrite = false;
  private writes = 0;
  private operations = 0;
  private lastWriteNs: number;
  private longestGapNs = 0;

  constructor(options: TurnRecordOptions) {
    this.options = options;
    this.startNs = options.clock.nowNs;
    this.lastWriteNs = this.startNs;
    this.leader = options.leader;
  }

  /** Receives each event of the history. */
  observe(op: Op): void {
    if (op.process === 'nemesis') return this.onNemesis(op);
    if (op.type === 'ok') this.operations++;
    if (op.type === 'invoke') {
      if (!this.options.isWrite(op)) return;
      this.hasTriedToWrite = true;
      this.writers.add(op.process);
    } else if (this.writers.delete(op.process) && hasWritten(op)) {
      this.longestGapNs = this.gapNs;
      this.lastWriteNs = this.options.clock.nowNs;
      this.writes++;
    }
  }

  /** The first leader that becomes known need not be a new one. */
  onLeader(leader: NodeId | null, term: number | null): void {
    if (leader === null || leader === this.leader) return;
    // A deposed leader may go on claiming its role. Only a term tells that from a second election.
    if (term === null && this.earlierLeaders.has(leader)) return;
    const atMs = Math.round((this.options.clock.nowNs - this.startNs) / 1e6);
    if (this.leader !== null) {
      this.earlierLeaders.add(this.leader);
      this.takeovers.push({ node: leader, atMs });
    }
    this.leader = leader;
  }

  /** The script has ended. The turn goes on until the cluster has recovered. */
  onPlayed(hasArisen: boolean): void {
    this.hasArisen = hasArisen;
  }

  outcome(ending: TurnOutcome['ending'], caughtUp: NodeId | undefined): TurnOutcome {
    const { entries, takeovers, operations } = this;
    const writes = { count: this.writes, longestGapMs: Math.round(this.gapNs / 1e6) };
    return {
      name: this.options.name,
      arose: this.hasArisen,
      ending,
      entries,
      takeovers,
      ...(caughtUp !== undefined && { caughtUp }),
      ...(this.hasTriedToWrite && { writes }),
      ...(!this.options.knowsReads && { operations }),
    };
  }

  /** The longest time without a successful write, including the time since the last. */
  private get gapNs(): number {
    return Math.max(this.longestGapNs, this.options.clock.nowNs - this.lastWriteNs);
  }

  private onNemesis(op: Op): void {
    const event = decodeFaultEvent(op);
    if (event.kind !== 'start' || event.entry === undefined) return;
    if (this.options.scheduled.has(event.entry) || attemptOf(event)?.failure !== undefined) return;
    this.entries.push(event.entry);
  }
}
