/** Which operations prove that a counter with unit increments is not linearizable, and why. */
import { okOutcome } from '../../../history/columns/operations.ts';
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { firstWhere } from '../../../history/columns/sorted.ts';
import { describeOutcome, listed, describeOperation } from '../../describe.ts';
import { explainKnown } from '../../explain.ts';
import { Refusal } from './refusal.ts';
import { none } from './scratch.ts';
import type { Part } from './specialCase.ts';

const asSum = (value: Json | undefined): number => (typeof value === 'number' ? value : 0);

/** A read of more than can have been added when it ended. */
export function tooHigh(part: Part, row: number): Refusal {
  const { f, start, end, outcome } = part.history.operations;
  const add = part.history.events.fNames.find('add');
  return new Refusal(() => {
    const begun = part.rows.filter(
      (other) => f[other] === add && (start[other] ?? 0) < (end[row] ?? 0),
    ).length;
    const acknowledged = part.rows.filter(
      (other) => f[other] === add && outcome[other] === okOutcome && (start[other] ?? 0) < (end[row] ?? 0),
    ).length;
    const open =
      begun > 1 && begun > acknowledged ? `, ${begun - acknowledged} of them with an unknown outcome,` : '';
    const adds = begun === 1 ? '1 add' : `${begun} adds`;
    const sentence = `${describeOutcome(part.history.operation(row))}, but ${origin(part)}only ${adds}${open} had started by the time the read completed.`;
    return { rows: [row], sentence };
  });
}

function origin({ initial }: Part): string {
  return asSum(initial) === 0 ? '' : `the counter started at ${asSum(initial)} and `;
}

/** A read of less than was surely counted before it began. */
export function tooLow(part: Part, row: number): Refusal {
  return new Refusal(() => {
    const { from, adds } = shortestProof(part, row);
    const rows = [...(from === none ? [] : [from]), ...adds, row];
    return {
      rows,
      sentence: `${describeOutcome(part.history.operation(row))}, but ${reasonOf(part, from, adds)}.`,
    };
  });
}

function reasonOf(part: Part, from: number, adds: readonly number[]): string {
  const { history } = part;
  const added = listed(
    adds.map((row) => describeOperation(history.operation(row))),
    'and',
  );
  if (from === none)
    return `${origin(part)}${added} ${adds.length === 1 ? 'was' : 'were'} acknowledged before the read started`;
  const operation = history.operation(from);
  const sum = asSum(operation.completion?.value);
  const read = explainKnown(operation, sum, true);
  return adds.length === 0
    ? `${read}, and the counter never decreases`
    : `${read}, and ${added} ran and completed between the two reads`;
}

/**
 * An earlier read, or `none` for the beginning, and adds between it and a read that together are more than that one
 * answered; as few as possible. If the sweep had to count more than v, the last read for which it counted an add that
 * had not ended when this one began is such an earlier read, or else there was none and the beginning is.
 */
function shortestProof(part: Part, row: number): { readonly from: number; readonly adds: readonly number[] } {
  const { start, end, f, outcome, output } = part.history.operations;
  const { events } = part.history;
  const add = events.fNames.find('add');
  const sumOf = (read: number): number => asSum(events.values.get(output[read] ?? 0));
  const before = part.rows.filter(
    (other) => outcome[other] === okOutcome && (end[other] ?? 0) < (start[row] ?? 0),
  );
  const adds = before.filter((other) => f[other] === add);
  const startedBefore = (time: number): number =>
    firstWhere(adds.length, (at) => (start[adds[at] ?? 0] ?? 0) >= time);
  let best = { from: none as number, skipped: 0, needed: sumOf(row) - asSum(part.initial) + 1 };
  if (best.needed > adds.length) best = { ...best, needed: Infinity };
  for (const from of before) {
    if (f[from] === add) continue;
    const skipped = startedBefore(end[from] ?? 0);
    const needed = Math.max(0, sumOf(row) - sumOf(from) + 1);
    if (needed < best.needed && needed <= adds.length - skipped) best = { from, skipped, needed };
  }
  return { from: best.from, adds: [...adds.subarray(best.skipped, best.skipped + best.needed)] };
}
