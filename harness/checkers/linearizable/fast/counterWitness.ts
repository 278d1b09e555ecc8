/** Builds the proofs and messages for a non-linearizable counter with unit increments. */
import { okOutcome } from '../../../history/columns/operations.ts';
import type { Json } from '../../../base/json.ts';
import { firstWhere } from '../../../history/columns/sorted.ts';
import { describeOutcome, listed, describeOperation } from '../../describe.ts';
import { explainKnown } from '../../explain.ts';
import { Refutation } from './refutation.ts';
import { none } from './scratch.ts';
import type { Part } from './specialCase.ts';

const asSum = (value: Json | undefined): number => (typeof value === 'number' ? value : 0);

/** A read returned more than could have been added by the time it completed. */
export function tooHigh(part: Part, row: number): Refutation {
  const { f, start, end, outcome } = part.history.operations;
  const add = part.history.events.fNames.find('add');
  return new Refutation(() => {
    const started = part.rows.filter(
      (other) => f[other] === add && (start[other] ?? 0) < (end[row] ?? 0),
    ).length;
    const acknowledged = part.rows.filter(
      (other) => f[other] === add && outcome[other] === okOutcome && (start[other] ?? 0) < (end[row] ?? 0),
    ).length;
    const open =
      started > 1 && started > acknowledged
        ? `, ${started - acknowledged} of them with an unknown outcome,`
        : '';
    const adds = started === 1 ? '1 add' : `${started} adds`;
    const sentence = `${describeOutcome(part.history.operation(row))}, but ${origin(part)}only ${adds}${open} had started by the time the read completed.`;
    return { rows: [row], sentence };
  });
}

function origin({ initial }: Part): string {
  return asSum(initial) === 0 ? '' : `the counter started at ${asSum(initial)} and `;
}

/** A read returned less than had certainly been added before it started. */
export function tooLow(part: Part, row: number): Refutation {
  return new Refutation(() => {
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
    : `${read}, and ${added} started and completed between the two reads`;
}

/**
 * Finds an earlier read (or `none` for the initial value) and as few adds between the two reads as possible, whose
 * total exceeds the value v that `row` returned. They exist because the sweep had to count past v: take the last read
 * for which it counted an add that was still in flight when `row` started, or the initial value if there is no such
 * read.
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
