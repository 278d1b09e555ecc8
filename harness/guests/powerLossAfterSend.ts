/**
 * Finds the moments at which a power loss shows a missing or late sync: a node has just sent something, and either still has
 * unsynced data or is about to sync. The run then injects the fault (faults/triggered.ts). Any moment is fair, since the program
 * claims to survive a power loss.
 */
import type { NodeId } from '../base/ids.ts';
import { createPrng, type Prng } from '../base/prng.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { TrappedMessage } from '../contract/trap.ts';
import type { Run } from '../contract/runtime.ts';
import type { Simulation } from '../simulator/simulation.ts';
import type { Traps } from '../simulator/traps.ts';
import type { VirtualProcess } from './virtualProcess.ts';

type Sender = Pick<
  VirtualProcess,
  'node' | 'isUp' | 'hasUnsyncedData' | 'hasStalledSync' | 'fileCallTrap' | 'start'
>;

export interface AfterSendSetup {
  readonly entry: ScheduleEntry;
  readonly processes: readonly Sender[];
  readonly traps: Pick<Traps, 'isArmed'>;
  readonly run: Pick<Run, 'watcher'>;
  readonly simulation: Pick<Simulation, 'scheduler' | 'report'>;
}

/** The moments of one kind, such as after a vote. Messages that leave during a stalled sync have kinds of their own. */
interface Kind {
  readonly prng: Prng;
  seen: number;
  strikes: number;
}

/**
 * Each of the first moments of a kind is picked with this chance, and later ones ever more seldom. So a rare kind, such as a vote,
 * gets as many power losses as a heartbeat. Each power loss halves the chance, or a log file would let no node run for long.
 */
const firstChance = 0.5;
const firstMoments = 16;
/** A sync that begins this soon after a send may be the one that should have preceded it. */
const lateSyncUs = 500;

export class PowerLossAfterSend {
  /** True while the run is told of a moment. The power loss that it orders must not wait for another. */
  isStriking = false;
  /** The batches of actions that are under way. The run can start a fault only between them. */
  openBatches = 0;
  private readonly setup: AfterSendSetup;
  private readonly kinds = new Map<string, Kind>();
  private readonly latestWrites = new Map<NodeId, { readonly to: NodeId; readonly atUs: number }>();

  constructor(setup: AfterSendSetup) {
    this.setup = setup;
  }

  /** The sender is in the middle of a step, and may yet sync in it. */
  onWrite(from: NodeId, to: NodeId): void {
    const sender = this.nodeNamed(from);
    if (sender === undefined) return;
    this.latestWrites.set(from, { to, atUs: this.setup.simulation.scheduler.nowUs });
    sender.fileCallTrap ??= () => this.strikesAtFileCall(sender);
  }

  onSend(message: TrappedMessage): void {
    const sender = this.nodeNamed(message.from);
    if (sender === undefined) return;
    // A datagram, or a Maelstrom message, is sent as it is written.
    this.onWrite(message.from, message.to);
    const kind = this.kindNamed(`${message.kind} ${sender.hasStalledSync}`);
    if (!this.picks(kind)) return;
    this.setup.simulation.scheduler.after(0, () => {
      if (this.mayStrike && sender.isUp && sender.hasUnsyncedData) this.strike(message, kind);
    });
  }

  private strikesAtFileCall(sender: Sender): boolean {
    const { entry, traps, simulation } = this.setup;
    const { to, atUs } = this.latestWrites.get(sender.node)!;
    if (!sender.isUp || simulation.scheduler.nowUs - atUs > lateSyncUs) return false;
    const name = this.nodeNamed(to) === undefined ? 'sync after a response' : 'sync after a message';
    const kind = this.kindNamed(name);
    if (!this.picks(kind)) return false;
    simulation.scheduler.after(0, () => {
      const { openBatches } = this;
      this.strike({ kind: name, from: sender.node, to }, kind);
      // The node ends at its call. A run that has begun to heal at this very moment would never start it again.
      const isIgnored = this.openBatches === openBatches && !traps.isArmed(entry.id);
      if (isIgnored) sender.start(() => undefined);
    });
    return true;
  }

  private get mayStrike(): boolean {
    const { entry, traps, run } = this.setup;
    // A system that is overdue gets its time to recover.
    return traps.isArmed(entry.id) && this.openBatches === 0 && run.watcher?.isOverdue !== true;
  }

  private picks(kind: Kind): boolean {
    if (!this.mayStrike) return false;
    kind.seen++;
    return kind.prng.chance((firstChance * Math.min(1, firstMoments / kind.seen)) / 2 ** kind.strikes);
  }

  private nodeNamed(name: NodeId): Sender | undefined {
    return this.setup.processes.find(({ node }) => node === name);
  }

  private kindNamed(name: string): Kind {
    const known = this.kinds.get(name);
    if (known !== undefined) return known;
    const kind = { prng: createPrng(this.setup.entry.seed).fork(name), seen: 0, strikes: 0 };
    this.kinds.set(name, kind);
    return kind;
  }

  private strike(message: TrappedMessage, kind: Kind): void {
    const { entry, simulation } = this.setup;
    kind.strikes++;
    this.isStriking = true;
    simulation.report({ kind: 'trap', entry: entry.id, step: 'sprung', message });
    this.isStriking = false;
  }
}
