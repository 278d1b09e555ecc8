/** Draws the sizes of one run, on a logarithmic scale up to those that the conditions state. */
import type { Prng } from '../../base/prng.ts';
import type { Sizes } from '../../contract/statement.ts';

/** The updates, keys and backlog are those of the run's series, without its single requests. */
export interface DrawnSizes extends Required<Sizes> {
  /** It has one of the two longest backlogs. */
  readonly isLarge: boolean;
  /** Nodes are killed only after the catch-up. A kill may lengthen a deadline, or clear a queue that has gone wrong. */
  readonly killsLast: boolean;
}

/** The most that single requests add to a run's series. The stated sizes include them. */
const singles = { updates: 20, keys: 15, backlog: 10 };
/** Small runs have enough shorter series and outages. */
const least = { updates: 6, quietSeconds: 1 };

/**
 * A search has too few runs to leave their sizes to chance, so they take these rows in turn (a Latin hypercube sample).
 * Ranks 0 to 3 are the quarters of the scale, and rank 4 is its end. The two longest backlogs have few keys and many. A grading
 * starts at the first row, so it finds a failure in a small run if it can.
 */
const ranks: readonly Required<Sizes>[] = [
  { backlog: 0, updates: 0, keys: 1, keyLength: 0, value: 0, quietSeconds: 3 },
  { backlog: 1, updates: 1, keys: 2, keyLength: 3, value: 4, quietSeconds: 4 },
  { backlog: 3, updates: 3, keys: 0, keyLength: 1, value: 1, quietSeconds: 0 },
  { backlog: 2, updates: 2, keys: 3, keyLength: 2, value: 2, quietSeconds: 2 },
  { backlog: 4, updates: 4, keys: 4, keyLength: 4, value: 3, quietSeconds: 1 },
];

/** The integer at this share of the way from `min` to `max`. It is at least 1, and otherwise never above `max`. */
export function onLogScale(share: number, min: number, max: number): number {
  return max <= min ? Math.max(1, max) : Math.round(min * (max / min) ** share);
}

/** `turn` counts the runs that have sizes. */
export function drawSizes(stated: Sizes, turn: number, prng: Prng): DrawnSizes {
  const { keys = stated.updates, keyLength = 1, value = 1, quietSeconds = 1 } = stated;
  const row = ranks.at(turn % ranks.length)!;
  // One for all sizes, so that those of equal rank lie at the same point of their scales.
  const offset = prng.next();
  const draw = (name: keyof Sizes, min: number, max: number): number =>
    onLogScale(Math.min(1, (row[name] + offset) / (ranks.length - 1)), min, max);
  const updatesMax = stated.updates - singles.updates;
  const backlog = draw('backlog', least.updates, Math.min(updatesMax, stated.backlog - singles.backlog));
  const updates = Math.max(backlog, draw('updates', least.updates, updatesMax));
  return {
    backlog,
    updates,
    keys: Math.min(updates, draw('keys', 1, keys - singles.keys)),
    keyLength: draw('keyLength', 1, keyLength),
    value: draw('value', 1, value),
    quietSeconds: draw('quietSeconds', least.quietSeconds, quietSeconds),
    isLarge: row.backlog >= ranks.length - 2,
    killsLast: row.backlog === ranks.length - 1 || prng.chance(0.3),
  };
}
