/**
 * The rounds of a fault sweep. The first round records the messages of the swept operation, and injects the faults after
 * its response. Every later round injects them at one of the recorded message boundaries. The rounds have a time limit of their
 * own. Those that remain are then skipped with a warning, and the test can still pass.
 */
import type { Boundary } from '../contract/breakpoint.ts';
import type { Step, Sweep } from './directedTest.ts';

/** Maximum number of boundaries per direction. If there are more, these are spread evenly from the first to the last. */
const boundariesMax = 6;

export class SweepRounds {
  private readonly sweep: Sweep;
  private readonly deadlineNs: number;
  private boundaries: readonly Boundary[] | undefined;
  private rounds = 0;
  private isAbandoned = false;

  constructor(sweep: Sweep, nowNs: number) {
    this.sweep = sweep;
    this.deadlineNs = nowNs + sweep.seconds * 1e9;
  }

  get isRecording(): boolean {
    return this.rounds === 1;
  }

  /** The boundary of the current round; null while recording. */
  get boundary(): Boundary | null {
    return this.boundaries?.[this.rounds - 2] ?? null;
  }

  /** How many of the boundaries have been swept. */
  get coverage(): { readonly swept: number; readonly total: number } {
    return { swept: this.rounds - (this.isAbandoned ? 2 : 1), total: this.boundaries?.length ?? 0 };
  }

  record(messages: readonly Pick<Boundary, 'direction'>[]): void {
    this.boundaries ??= boundariesOf(messages);
  }

  /** Abandons the current round and all later ones. */
  abandon(): void {
    this.isAbandoned = true;
  }

  /** The steps of the next round, on a fresh key; null if there is none. The first boundary is swept even when time is up. */
  nextRound(key: string, nowNs: number): readonly Step[] | null {
    const isLate = this.rounds >= 2 && nowNs >= this.deadlineNs;
    if (this.isAbandoned || isLate || this.rounds > (this.boundaries?.length ?? 0)) return null;
    this.rounds += 1;
    return this.sweep.sweep.map((step) => ('ask' in step ? { ...step, key } : step));
  }
}

/** Received messages come first: they are what moves an operation to its next phase, and time may run out. */
export function boundariesOf(messages: readonly Pick<Boundary, 'direction'>[]): readonly Boundary[] {
  return (['received', 'sent'] as const).flatMap((direction) => {
    const total = messages.filter((message) => message.direction === direction).length;
    const length = Math.min(total, boundariesMax);
    const stride = length > 1 ? (total - 1) / (length - 1) : 0;
    return Array.from({ length }, (_, at) => ({ direction, count: 1 + Math.round(at * stride) }));
  });
}
