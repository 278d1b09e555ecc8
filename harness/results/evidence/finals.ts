/**
 * The evidence that the final operations succeeded, without which all data may be gone. Errors and timeouts both count
 * as failures. A key that holds no acknowledged data is exempt, because some systems reject unknown keys.
 */
import { appendTo } from '../../checkers/graph/groups.ts';
import { idsOf, nodeOf } from '../../checkers/objects/rows.ts';
import { survivingWrite } from '../../checkers/objects/unreadKeys.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { listOf, message, withCoded } from '../../contract/messages/index.ts';
import { decodeError } from '../../contract/operationError.ts';
import type { Gap } from '../../contract/results.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { noEvent, okOutcome } from '../../history/columns/operations.ts';
import { specs } from '../../specs/index.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { causeOf, errorOf, quoted } from './errors.ts';
import { injectedFaults } from './faults.ts';
import { healOf } from './nemesisEvents.ts';

/** Operations fail occasionally, so one key among others counts as unreadable only after this many attempts. */
const attemptsMin = 3;

/** O(operations). */
export function finalGap(
  history: History,
  events: readonly FaultEvent[],
  spec: SequentialSpec | undefined,
): Gap | undefined {
  const { f, outcome, key, completion } = history.operations;
  const heal = healOf(events);
  // A run that was cut short among its faults has no final operations, and the faults explain its last failures.
  if (heal === undefined && injectedFaults(events).size > 0) return undefined;
  const first = firstFinalRow(history, heal, spec);
  const kind = f[first];
  if (kind === undefined) return undefined;
  const isOk = (row: number): boolean => outcome[row] === okOutcome;
  const finals = finalsByTarget(history, first);
  const failed = finals.filter((rows) => !rows.some(isOk));
  if (failed.length === 0) return undefined;
  const holdsData = dataTest(history, first, spec);
  const isTotal = failed.length === finals.length;
  const alive = respondingFrom(history, first);
  // A node that is merely down has lost nothing, so failures count only at a node that responds, or if none does.
  // An operation that was in flight when the history ended has not failed.
  const isConclusive = (rows: readonly number[]): boolean =>
    rows.filter((row) => completion[row] !== noEvent).length >= attemptsMin &&
    (alive.size === 0 || rows.some((row) => alive.has(nodeOf(history, row))));
  const unreadable = failed.filter(
    (rows) => holdsData(rows[0] ?? 0) && ((isTotal && heal !== undefined) || isConclusive(rows)),
  );
  if (unreadable.length === 0) return undefined;
  const name = history.events.fNames.get(kind);
  const ids = unreadable.map(([row = 0]) => key[row] ?? noName).filter((id) => id !== noName);
  const keys = isTotal ? [] : ids.map((id) => history.events.keyNames.get(id));
  const cause = causeOf(history, unreadable.flat());
  const what = isTotal
    ? message('no-final', { name })
    : message('finals-failed', { name, keys: listOf(keys, 'and') || message('some-keys') });
  return withCoded({
    code: 'no-final',
    text: message('writes-may-be-lost', { what, cause: quoted(cause) }),
    operations: [name],
    ...(keys.length > 0 && { keys }),
    ...cause,
  });
}

/** The first operation after healing, or else the first read after the last update. Past the end if there is none. */
function firstFinalRow(
  history: History,
  heal: FaultEvent | undefined,
  spec: SequentialSpec | undefined,
): number {
  const { f, start } = history.operations;
  if (heal !== undefined) return start.findLastIndex((index) => index < heal.index) + 1;
  const observers = idsOf(history, spec?.observers ?? []);
  return f.findLastIndex((id) => !observers.has(id)) + 1;
}

/** The attempts of each final operation. A transaction has no key, and names its target in its argument. */
function finalsByTarget({ operations }: History, first: number): readonly (readonly number[])[] {
  const { f, key, input, length } = operations;
  const groups = new Map<string, number[]>();
  for (let row = first; row < length; row++) {
    if (f[row] !== f[first]) continue;
    const target = key[row] === noName ? `input ${input[row]}` : `key ${key[row]}`;
    appendTo(groups, target, row);
  }
  return [...groups.values()];
}

/** Returns a test of whether the key of a final operation should hold acknowledged data. */
function dataTest(
  history: History,
  first: number,
  spec: SequentialSpec | undefined,
): (row: number) => boolean {
  const { f, key, outcome } = history.operations;
  const keyOf = (row: number): number => (spec?.byKey === false ? noName : (key[row] ?? noName));
  const earlier = new Map<number, number[]>();
  for (let row = 0; row < first; row++) appendTo(earlier, keyOf(row), row);
  const observers = idsOf(history, spec?.observers ?? []);
  // Only for a built-in spec is it known which operations remove data.
  const knowsRemovals = spec !== undefined && specs.includes(spec) && observers.size > 0;
  // If no observers are declared, the final operation is taken for the read, unless it is the only kind.
  const reads = observers.size > 0 || f.every((id) => id === f[first]) ? observers : new Set([f[first] ?? 0]);
  return (final) => {
    const rows = earlier.get(keyOf(final)) ?? [];
    return knowsRemovals
      ? survivingWrite(history, Int32Array.from(rows), observers) !== undefined
      : rows.some((row) => outcome[row] === okOutcome && !reads.has(f[row] ?? 0));
  };
}

/** The nodes that responded, even with an error status, to this operation or a later one. */
function respondingFrom(history: History, first: number): ReadonlySet<number> {
  const { outcome, length } = history.operations;
  const nodes = new Set<number>();
  for (let row = first; row < length; row++)
    if (outcome[row] === okOutcome || decodeError(errorOf(history, row)).code === 'status')
      nodes.add(nodeOf(history, row));
  return nodes;
}
