/** What it takes to measure both reads and writes, whatever mix of them the user asked for. */
import type { LoadResults, Mode } from '../../contract/bench.ts';

/** The mix during failures, and of the load that is added for a rare kind of operation. */
export const evenReadShare = 0.5;

/** A kind of operation with a lower share has too few samples. On real processes, each short run needs a median of its own. */
export const rareShares: Readonly<Record<Mode, number>> = { sim: 0.05, real: 0.35 };

export function rarerShareOf({ readShare }: Pick<LoadResults, 'readShare'>): number {
  return Math.min(readShare, 1 - readShare);
}
