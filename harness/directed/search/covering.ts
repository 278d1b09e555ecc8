/**
 * Spreads a few draws over many combinations. Independent draws would repeat some and leave out others.
 *
 * The rows are built greedily, as in AETG (Cohen et al. 1997): each is the candidate whose values, and pairs of values, have
 * occurred least often so far.
 */
import type { Prng } from '../../base/prng.ts';

type Dimensions = Readonly<Record<string, readonly unknown[]>>;
export type Row<Given extends Dimensions> = { readonly [Name in keyof Given]: Given[Name][number] };

const candidatesPerRow = 12;

/** Each dimension has all its values in turn, in an order that favours new pairs. A value that is listed twice comes twice as often. */
export function coveringRows<Given extends Dimensions>(
  dimensions: Given,
  count: number,
  prng: Prng,
): readonly Row<Given>[] {
  const lists = Object.entries(dimensions);
  const uses = new Map<string, number>();
  const usesOf = (row: readonly number[]): number =>
    pairsIn(row).reduce((sum, pair) => sum + (uses.get(pair) ?? 0), 0);
  /** By dimension: the positions of the values whose turn is still to come. */
  let due = lists.map((): number[] => []);
  const rows: Row<Given>[] = [];
  while (rows.length < count) {
    due = due.map((left, at) => (left.length > 0 ? left : [...lists[at]![1].keys()]));
    const candidates = Array.from({ length: candidatesPerRow }, () => due.map((left) => prng.pick(left)));
    const costs = candidates.map(usesOf);
    const best = candidates[costs.indexOf(Math.min(...costs))]!;
    for (const pair of pairsIn(best)) uses.set(pair, (uses.get(pair) ?? 0) + 1);
    due = due.map((left, at) => left.filter((position) => position !== best[at]));
    rows.push(Object.fromEntries(lists.map(([name, values], at) => [name, values[best[at]!]])) as Row<Given>);
  }
  return rows;
}

function pairsIn(row: readonly number[]): readonly string[] {
  return row.flatMap((one, at) => row.slice(0, at).map((other, before) => `${before}=${other} ${at}=${one}`));
}
