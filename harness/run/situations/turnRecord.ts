/** Notes how the system reacts during one turn, for the event that ends it. */
import type { NodeId } from '../../base/ids.ts';
import type { Op, Process } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import type { SituationName, Takeover, TurnOutcome } from '../../contract/situation.ts';
import { attemptOf } from '../../faults/faultReports.ts';
import { hasWritten, type IsWrite } from '../../generator/writes.ts';
import type { Claim } from '../leader/succession.ts';

export interface TurnRecordOptions {
  readonly name: SituationName;
  readonly clock: { readonly nowNs: number };
  readonly isWrite: IsWrite;
  /** If not, as with transactions, `isWrite` may also hold for an operation that only reads. */
  readonly knowsReads: boolean;
  /** The ids of the schedule's entries. Timed faults have them, and those that a script starts do not. */
  readonly scheduled: ReadonlySet<number>;
  /** Who leads as the turn begins. */
  readonly claim: Claim;
}

export class TurnRecord {
  private hasArisen = false;
  private readonly options: TurnRecordOptions;
  private readonly startNs: number;
  private readonly entries: number[] = [];
  private readonly takeovers: Takeover[] = [];
  private leader: NodeId | null;
  /** The clients that wait for a write which they invoked during the turn. */
  private readonly writers = new Set<Process>();
  private hasTriedToWrite = false;
  private writes = 0;
  private operations = 0;
  /** Since when the clients have been trying to write without success. At a low rate, they often are not trying. */
  private tryingSinceNs: number | undefined;
  private longestGapNs = 0;

  constructor(options: TurnRecordOptions) {
    this.options = options;
    this.startNs = options.clock.nowNs;
    this.leader = options.claim.leader;
  }

  /** Receives each event of the history. */
  observe(op: Op): void {
    if (op.process === 'nemesis') return this.onNemesis(op);
    if (op.type === 'ok') this.operations++;
    if (op.type === 'invoke') {
      if (!this.options.isWrite(op)) return;
      this.hasTriedToWrite = true;
      this.tryingSinceNs ??= this.options.clock.nowNs;
      this.writers.add(op.process);
    } else if (this.writers.delete(op.process) && hasWritten(op)) {
      this.longestGapNs = this.gapNs;
      this.tryingSinceNs = this.writers.size > 0 ? this.options.clock.nowNs : undefined;
      this.writes++;
    }
  }

  /**
   * A deposed leader may go on claiming its role, so another name is a takeover only if the claim's number confirms it.
   * The first leader that becomes known need not be a new one.
   */
  onLeader({ leader, number }: Claim): void {
    if (leader === null || leader === this.leader) return;
    if (this.leader !== null) {
      if (number - this.options.claim.number <= this.takeovers.length) return;
      const atMs = Math.round((this.options.clock.nowNs - this.startNs) / 1e6);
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

  /** The longest time for which writes were tried without success, including the present one. */
  private get gapNs(): number {
    const { nowNs } = this.options.clock;
    return Math.max(this.longestGapNs, nowNs - (this.tryingSinceNs ?? nowNs));
  }

  private onNemesis(op: Op): void {
    const event = decodeFaultEvent(op);
    if (event.kind !== 'start' || event.entry === undefined) return;
    if (this.options.scheduled.has(event.entry) || attemptOf(event)?.failure !== undefined) return;
    this.entries.push(event.entry);
  }
}
