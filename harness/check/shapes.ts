/** Detects histories whose operation names match a spec but whose values do not. */
import { isObject, type Json } from '../base/json.ts';
import { siblingsIn } from '../checkers/objects/siblings.ts';
import type { History } from '../history/columns/history.ts';
import { falseId, nullId } from '../history/columns/interner.ts';
import { okOutcome } from '../history/columns/operations.ts';
import { isPlaceholder } from '../history/tables/operationRows.ts';
import { describeValue } from '../specs/describe.ts';
import type { SequentialSpec } from '../specs/spec.ts';

/** The operations that store a value, the operation that returns it, and whether the result is a list. */
interface Flow {
  readonly puts: readonly string[];
  readonly get: string;
  readonly isList?: true;
}

const queueFlow: Flow = { puts: ['enqueue'], get: 'dequeue' };
const flows = new Map<string, Flow>([
  ['register', { puts: ['write'], get: 'read' }],
  ['cas-register', { puts: ['write', 'cas'], get: 'read' }],
  ['kv', { puts: ['put', 'append', 'cas'], get: 'get' }],
  ['append', { puts: ['append'], get: 'read', isList: true }],
  ['set', { puts: ['add'], get: 'read', isList: true }],
  ['queue', queueFlow],
  ['unordered-queue', queueFlow],
  ['at-least-once-queue', queueFlow],
]);

/** The ids of the distinct inputs or outputs of the operations named `f` that satisfy `matches`. */
export function distinct(
  { operations, events }: History,
  f: string,
  side: 'input' | 'output',
  matches: (row: number) => boolean = (row) => side === 'input' || operations.outcome[row] === okOutcome,
): number[] {
  const id = events.fNames.find(f);
  const ids = new Set<number>();
  for (let row = 0; row < operations.length; row++)
    if (operations.f[row] === id && matches(row)) ids.add(operations[side][row] ?? nullId);
  return [...ids];
}

/** Why the inferred spec is unreliable for this history, if it is. */
export function inferenceCaveat(
  history: History,
  spec: SequentialSpec,
  initial: Json = null,
): string | undefined {
  if (spec.name === 'write-order')
    return 'reads return lists, but writes store single values; it is unclear whether a list holds all values written so far or only concurrent ones (siblings)';
  if (spec.name === 'lock') return unmatchedOwners(history);
  const flow = flows.get(spec.name);
  if (flow === undefined) return undefined;
  const { operations, events } = history;
  const [put = ''] = flow.puts;
  const hasValue = operations.f.some(
    (id, row) => events.fNames.get(id) === put && operations.input[row] !== nullId,
  );
  if (!hasValue && distinct(history, put, 'input').length > 0)
    return `no ${put} has a value; if the values are in an unrecognised column or field, pass --columns value=NAME`;
  // Ignoring an argument such as {key: x} would merge all keys into one.
  const argument = distinct(
    history,
    flow.get,
    'input',
    (row) => operations.input[row] !== operations.output[row],
  )
    .map((id) => events.values.get(id))
    .find((value) =>
      typeof value === 'object'
        ? Object.values(value ?? {}).some((part) => part !== null)
        : !isPlaceholder(value),
    );
  return argument !== undefined && spec.accesses !== undefined
    ? `${flow.get} was invoked with ${describeValue(argument)}, but takes no argument; if this is the key, move it to a field named 'key'`
    : shapeMismatch(history, spec, initial);
}

/** If no release names an owner that acquired the lock, the values are something else, such as request ids. */
function unmatchedOwners(history: History): string | undefined {
  const { outcome, input, output } = history.operations;
  const isGranted = (row: number): boolean =>
    outcome[row] === okOutcome && output[row] !== falseId && input[row] !== nullId;
  const owners = new Set(distinct(history, 'acquire', 'input', isGranted));
  const releasers = distinct(history, 'release', 'input', isGranted);
  const [first] = releasers;
  if (first === undefined || owners.size === 0 || releasers.some((id) => owners.has(id))) return undefined;
  const name = describeValue(history.events.values.get(first));
  return `the lock was released by ${name}, which never acquired it; acquire and release must name the same owner`;
}

/** Includes numbers that are kept as strings to avoid rounding. */
export const isNumber = (value: Json): boolean =>
  typeof value === 'number' || (typeof value === 'string' && /^-?\d[-\d.e]*[NM]$/.test(value));

/**
 * An object's shape is its field names. `Some(a)` and `a (3 ms)` have a separate shape, and null and "" have none.
 */
function shapeOf(value: Json): string | undefined {
  if (value === null || value === '') return undefined;
  if (isNumber(value)) return 'number';
  if (typeof value === 'string' && /\(.*\)$/s.test(value)) return 'brackets';
  if (Array.isArray(value)) return 'list';
  return isObject(value) ? Object.keys(value).sort().join() : typeof value;
}

/** A message if no returned value has the shape of any stored value. */
export function shapeMismatch(
  history: History,
  { name }: SequentialSpec,
  initial: Json = null,
): string | undefined {
  const flow = flows.get(name);
  if (!flow) return undefined;
  const { get, puts, isList = false } = flow;
  const { operations, events } = history;
  /** An example of each shape. */
  const [stored, returned] = [new Map<string, Json>(), new Map<string, Json>()];
  const addExamples = (examples: Map<string, Json>, value: Json, hasParts: boolean): void => {
    for (const part of (hasParts && Array.isArray(value) ? (value as Json[]) : siblingsIn(value)) ?? [
      value,
    ]) {
      const shape = shapeOf(part);
      if (shape !== undefined && !examples.has(shape)) examples.set(shape, part);
    }
  };
  addExamples(stored, initial, isList);
  for (let row = 0; row < operations.length; row++) {
    const f = events.fNames.get(operations.f[row] ?? 0);
    if (puts.includes(f))
      addExamples(stored, events.values.get(operations.input[row] ?? nullId), f === 'cas');
    if (f === get && operations.outcome[row] === okOutcome) {
      const value = events.values.get(operations.output[row] ?? nullId);
      if (isList && shapeOf(value) !== undefined && !Array.isArray(value) && !siblingsIn(value))
        return `${get} returned ${describeValue(value)}, but for ${name} it must be a list such as [1,2]`;
      addExamples(returned, value, isList);
    }
    // The first response usually settles it.
    for (const shape of returned.keys()) if (stored.has(shape)) return undefined;
  }
  const [[one], [other]] = [stored.values(), returned.values()];
  if (other === undefined || (one === undefined && typeof other !== 'object')) return undefined;
  const problem =
    one === undefined
      ? ' although nothing was written'
      : `, but the values passed to ${puts[0]} look like ${describeValue(one)}`;
  const advice =
    [typeof one, typeof other].sort().join() === 'number,string'
      ? 'record both as numbers or both as strings; '
      : '';
  return `${get} returned ${describeValue(other)}${problem}; ${advice}if the returned value is the initial value, pass it with --initial`;
}
