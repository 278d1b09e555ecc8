/** The part of the history that the page lists: the latest operations and moves, and all operations of a violation. */
import { labelOf, type OperationEnding } from '../../../reports/data/describe.ts';
import { historyDataOf, type TimedOperation } from '../../../reports/data/view.ts';
import { fieldsOf } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';
import type { RequestMove, TimedMove } from '../../engine/sim/session/session.ts';
import type { Playground } from '../playground.ts';
import type { Violation } from '../verdict.ts';
import type { Words } from './words.ts';

const rowsMax = 40;

export interface OperationRow {
  readonly index: number;
  readonly atUs: number;
  /** Infinity while it is open. */
  readonly endUs: number;
  readonly node: string | undefined;
  readonly process: Op['process'];
  readonly text: string;
  readonly outcome: OperationEnding;
  readonly error: string | undefined;
  readonly isOffending: boolean;
  readonly isCulprit: boolean;
  /** How many operations were left out just before it. */
  readonly omitted: number;
}

export interface MoveRow {
  readonly atUs: number;
  readonly text: string;
}

export function operationRows(
  history: readonly Op[],
  violation: Violation | undefined,
): readonly OperationRow[] {
  const { operations } = historyDataOf(history);
  const offending = new Set(violation?.offending);
  const rows: OperationRow[] = [];
  let omitted = 0;
  for (const [at, timed] of operations.entries()) {
    const { index, outcome, operation } = timed;
    if (at < operations.length - rowsMax && !offending.has(index)) {
      omitted++;
      continue;
    }
    const { node, process, error } = operation.completion ?? operation.invocation;
    rows.push({
      ...{ index, outcome, node, process, error, omitted },
      atUs: timed.startNs / 1000,
      endUs: outcome === 'open' ? Infinity : timed.endNs / 1000,
      text: textOf(timed),
      isOffending: offending.has(index),
      isCulprit: index === violation?.culprit,
    });
    omitted = 0;
  }
  return rows;
}

/** `x: write 2`, as a report labels it. */
function textOf({ operation: { invocation, completion }, outcome }: TimedOperation): string {
  const label = labelOf(
    { invocation: brief(invocation), ...(completion && { completion: brief(completion) }) },
    60,
  );
  return `${invocation.key}: ${outcome === 'open' ? label.replace(/\?$/, '…') : label}`;
}

/** Keeps only the siblings of a read, or the quantity of a lot. */
function brief(op: Op): Op {
  const { values, producto_id: product, cantidad: quantity = null } = fieldsOf(op.value);
  return { ...op, value: values ?? (product === undefined ? op.value : quantity) };
}

export function moveRows(playground: Playground, words: Words): readonly MoveRow[] {
  return playground.session.moves
    .flatMap((move) => ('key' in move ? [] : [move]))
    .slice(-rowsMax)
    .map((move) => ({
      atUs: move.atUs,
      text: words.happened[move.kind].replace('%', subjectOf(move, playground, words)),
    }));
}

function subjectOf(move: Exclude<TimedMove, RequestMove>, { run }: Playground, words: Words): string {
  if ('node' in move) return move.node;
  if ('between' in move) {
    const groups = move.between.filter(({ length }) => length < run.roster.all.length);
    return groups.map((group) => group.join(' ')).join(' | ') || words.all;
  }
  if (!('message' in move)) return '';
  const caught = run.simulation.history.findLast(
    ({ f, value }) => f === 'start-message' && fieldsOf(value)['entry'] === move.message,
  );
  const { from, to } = fieldsOf(caught?.value);
  return [from, to].filter((end) => typeof end === 'string').join(' → ');
}
