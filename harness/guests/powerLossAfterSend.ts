/**
 * Finds the moments at which a power loss shows a missing or late sync: a node has just sent something, and either still has
 * unsynced data or is about to sync. The run then injects the fault (faults/triggered.ts). Any moment is fair, since the program
 * claims to survive a power loss.
 */
import { createPrng, type Prng } from '../base/prng.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { TrappedMessage } from '../contract/trap.ts';
import type { Run } from '../contract/runtime.ts';
import type { Simulation } from '../simulator/simulation.ts';
import type { Traps } from '../simulator/traps.ts';
import type { VirtualProcess } from './virtualProcess.ts';

type Sender = Pick<
  VirtualProcess,
  'node' | 'isUp' | 'isRunning' | 'hasUnsyncedData' | 'hasStalledSync' | 'fileCallTrap' | 'start'
>;

export interface AfterSendSetup {
  readonly entry: ScheduleEntry;
  readonly processes: readonly Sender[];
  readonly traps: Pick<Traps, 'isArmed'>;
  readonly run: Pick<Run, 'watcher'>;
  readonly simulation: Pick<Simulation, 'scheduler' | 'report'>;
}

/** The messages of one kind. Those that leave during a stalled sync count as a kind of their own. */
interface Kind {
  readonly prng: Prng;
  sent: number;
  strikes: number;
}

/**
 * Each of the first messages of a kind is followed up with this chance, and later ones ever more seldom. So a rare kind, such as a
 * vote, gets as many power losses as a heartbeat. Each power loss halves the chance, or a log file would let no node run for long.
 */
const firstChance = 0.5;
const firstMessages = 16;
/** A sync that begins this soon after a message may be the one that should have preceded it. */
const syncWaitUs = 2000;

export class PowerLossAfterSend {
  /** True while the run is told of a moment. The power loss that it orders must not wait for another. */
  isStriking = false;
  /** The batches of actions that are under way. The run can start a fault only between them. */
  openBatches = 0;
  private readonly setup: AfterSendSetup;
  private readonly kinds = new Map<string, Kind>();
  /** Only one message is followed up at a time. */
  private isFollowing = false;

  constructor(setup: AfterSendSetup) {
    this.setup = setup;
  }

  /** The sender is in the middle of a step. */
  onSend(message: TrappedMessage): void {
    const sender = this.setup.processes.find(({ node }) => node === message.from);
    if (sender?.isUp !== true) return;
    const kind = this.kindNamed(`${message.kind} ${sender.hasStalledSync}`);
    kind.sent++;
    if (this.isFollowing || !this.mayStrike) return;
    const chance = (firstChance * Math.min(1, firstMessages / kind.sent)) / 2 ** kind.strikes;
    if (kind.prng.chance(chance)) this.follow(sender, message, kind);
  }

  private get mayStrike(): boolean {
    const { entry, traps, run } = this.setup;
    // A system that is overdue gets its time to recover.
    return traps.isArmed(entry.id) && this.openBatches === 0 && run.watcher?.isOverdue !== true;
  }

  private kindNamed(name: string): Kind {
    const known = this.kinds.get(name);
    if (known !== undefined) return known;
    const kind = { prng: createPrng(this.setup.entry.seed).fork(name), sent: 0, strikes: 0 };
    this.kinds.set(name, kind);
    return kind;
  }

  private follow(sender: Sender, message: TrappedMessage, kind: Kind): void {
    const { entry, traps, simulation } = this.setup;
    const { scheduler } = simulation;
    let isOver = false;
    const end = (): void => {
      if (isOver) return;
      isOver = true;
      this.isFollowing = false;
      if (sender.fileCallTrap === atFileCall) sender.fileCallTrap = undefined;
    };
    const atFileCall = (): boolean => {
      end();
      if (!this.mayStrike) return false;
      scheduler.after(0, () => {
        const { openBatches } = this;
        this.strike(message, kind);
        // The node ends at its call. A run that has begun to heal at this very moment would never start it again.
        const isIgnored = this.openBatches === openBatches && !traps.isArmed(entry.id);
        if (isIgnored) sender.start(() => undefined);
      });
      return true;
    };
    this.isFollowing = true;
    sender.fileCallTrap = atFileCall;
    scheduler.after(syncWaitUs, end);
    scheduler.after(0, () => {
      if (isOver || !this.mayStrike || !sender.isRunning || !sender.hasUnsyncedData) return;
      end();
      this.strike(message, kind);
    });
  }

  private strike(message: TrappedMessage, kind: Kind): void {
    const { entry, simulation } = this.setup;
    kind.strikes++;
    this.isStriking = true;
    simulation.report({ kind: 'trap', entry: entry.id, step: 'sprung', message });
    this.isStriking = false;
  }
}
