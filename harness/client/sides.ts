/**
 * Divides the clients' operations between the two sides of a cut. Left alone, all clients would follow the leader, and wait
 * there once it is cut off. Nobody would then write at its successor while the old leader still serves reads.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';

export interface Sides {
  /** The nodes that may not respond. Never empty. */
  readonly far: readonly NodeId[];
  /** If it is empty, all operations go to the far side. */
  readonly near: readonly NodeId[];
}

/** At most this share of the clients wait at the far side in a read, and as many in an update. */
const farShare = 0.2;

export class SideChoice {
  private readonly sides: Sides;
  private readonly prng: Prng;
  private readonly farMax: number;
  /** The threads whose open operation went to the far side. */
  private readonly farReads = new Set<number>();
  private readonly farUpdates = new Set<number>();

  constructor(sides: Sides, concurrency: number, prng: Prng) {
    this.sides = sides;
    this.prng = prng;
    this.farMax = Math.ceil(farShare * concurrency);
  }

  /** The nodes that a thread's operation may go to. */
  choose(thread: number, isObserver: boolean): readonly NodeId[] {
    const { far, near } = this.sides;
    const waiting = isObserver ? this.farReads : this.farUpdates;
    if (near.length > 0 && (waiting.size >= this.farMax || this.prng.chance(0.5))) return near;
    waiting.add(thread);
    return far;
  }

  onCompleted(thread: number): void {
    this.farReads.delete(thread);
    this.farUpdates.delete(thread);
  }
}
