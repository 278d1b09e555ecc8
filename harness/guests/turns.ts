/**
 * Runs a simulation with guests on this process's event loop, one step per turn.
 *
 * Node empties its promise and nextTick queues between two immediates. So each step's consequences are complete before the next
 * step, at the same virtual time, and an error that surfaces in between belongs to the guest that ran last. This lets guests use
 * Node's own streams, events and readline, which would escape a private promise queue.
 */
import type { NodeId } from '../base/ids.ts';
import type { Phrase } from '../contract/messages/index.ts';
import { Unsupported, UnsupportedInLanguage, type Guest } from './machine.ts';
import type { Watchdog } from './watchdog.ts';

/** Immediates that are queued together run in one iteration of the event loop, which saves a poll for each step. */
const turnsAhead = 64;

export class Turns {
  private readonly watchdog: Watchdog | undefined;
  private guest: Guest | null = null;
  private awaitsImmediates = false;
  private fatal: Error | null = null;

  constructor(watchdog?: Watchdog) {
    this.watchdog = watchdog;
  }

  enter(node: NodeId, guest: Guest, run: () => void): void {
    this.guest = guest;
    this.watchdog?.enter(node, guest.isRemote, guest.place);
    try {
      guest.entering?.();
      run();
    } catch (error) {
      guest.uncaught(error, 'uncaughtException');
    }
  }

  abort(error: unknown): void {
    this.fatal ??= error as Error;
  }

  awaitImmediates(): void {
    this.awaitsImmediates = true;
  }

  unsupported(feature: Phrase, hasFallback = false): never {
    this.fatal ??= hasFallback ? new UnsupportedInLanguage(feature) : new Unsupported(feature);
    throw new Unsupported(feature);
  }

  /** Calls `step` until it returns false. Rejects if it throws, or if a guest uses something unsupported. */
  async run(step: () => boolean): Promise<void> {
    // When a callback throws, Node stops draining its queues and runs the next immediate first. That immediate must
    // not run a step.
    let isInterrupted = false;
    const handlers = (['uncaughtException', 'unhandledRejection'] as const).map((origin) => {
      const handle = (error: unknown): void => {
        isInterrupted = true;
        if (this.guest === null) this.fatal ??= error as Error;
        else this.guest.uncaught(error, origin);
      };
      process.on(origin, handle);
      return () => process.off(origin, handle);
    });
    this.watchdog?.startRun();
    await new Promise<void>((resolve) => {
      let isOver = false;
      let queued = turnsAhead;
      const turn = (): void => {
        if (isOver) return;
        // With only one turn in the queue, any other immediate is unfinished work of the last step.
        if (this.awaitsImmediates && queued > 1) {
          queued--;
          return;
        }
        if (
          isInterrupted ||
          (this.awaitsImmediates && process.getActiveResourcesInfo().includes('Immediate'))
        ) {
          isInterrupted = false;
          return void setImmediate(turn);
        }
        this.guest = null;
        this.watchdog?.leave();
        try {
          isOver = this.fatal !== null || !step();
        } catch (error) {
          this.fatal ??= error as Error;
        }
        if (isOver) resolve();
        else setImmediate(turn);
      };
      for (let ahead = 0; ahead < turnsAhead; ahead++) setImmediate(turn);
    });
    for (const remove of handlers) remove();
    if (this.fatal !== null) throw this.fatal;
  }
}
