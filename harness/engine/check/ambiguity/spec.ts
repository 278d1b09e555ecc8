/**
 * Signs that the inferred spec may be the wrong one. A verdict against the wrong spec would be wrong, so the user has
 * to choose.
 */
import { isObject, type Json } from '../../../../nodes/kernel/wire.ts';
import { unlimited } from '../../../checkers/budget.ts';
import { siblingsIn } from '../../../checkers/objects/answerNames.ts';
import { totalQueue } from '../../../checkers/objects/index.ts';
import type { History } from '../../../history/columns/history.ts';
import { falseId, nullId } from '../../../history/columns/interner.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import { inUsualWords } from '../../../history/usualWords.ts';
import { balancesOf, bank, overdraftBank } from '../../../specs/bank.ts';
import { boundedCounter, counter, summingCounter } from '../../../specs/counter.ts';
import { describeValue } from '../../../specs/describe.ts';
import { lock } from '../../../specs/lock.ts';
import { ownerLock } from '../../../specs/ownerLock.ts';
import { queue } from '../../../specs/queue.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import { stack } from '../../../specs/stack.ts';
import { writeOrder } from '../../../specs/writeOrder.ts';
import { lockAmbiguity, ownerLockAmbiguity } from './locks.ts';
import { quickCheck } from './quickCheck.ts';
import { isNumber } from './responses.ts';

export interface SpecContext {
  /** The initial state, if the user gave one. */
  readonly initial?: Json;
  /** Whether the history is in Ordeal's own format, in which queues are FIFO. */
  readonly isNativeFormat: boolean;
  /** Whether the requested guarantee depends on the order of operations. */
  readonly isOrderChecked: boolean;
}

/** Why the inferred spec may be wrong, as a message. About O(operations). */
export function specAmbiguity(
  history: History,
  spec: SequentialSpec,
  { initial = null, isNativeFormat, isOrderChecked }: SpecContext,
): string | undefined {
  if (spec.name === stack.name && isOrderChecked) return stackAmbiguity(history, initial);
  if (spec.name === summingCounter.name) return sumAmbiguity(history, initial);
  if (spec.name === bank.name && initial === null) return bankAmbiguity(history);
  if (spec.name === counter.name) return counterAmbiguity(history, initial);
  if (spec.name === lock.name) return lockAmbiguity(history, initial);
  if (spec.name === ownerLock.name) return ownerLockAmbiguity(history);
  if (spec.name === writeOrder.name)
    return (
      'values are written one at a time but read as lists, which could ' +
      'be either all writes or only the conflicting ones'
    );
  const other =
    writesWithoutValues(history, spec) ??
    readsWithArguments(history, spec) ??
    decimalMismatch(history, spec) ??
    shapeMismatch(history, spec, initial);
  return (
    other ??
    (spec.name === queue.name && !isNativeFormat ? queueAmbiguity(history, isOrderChecked) : undefined)
  );
}

/** The operations that store a value, the one that returns it, and whether that returns a list. */
interface ValueFlow {
  readonly put: readonly string[];
  readonly show: string;
  readonly isList?: true;
}

const flowOf: Readonly<Record<string, ValueFlow>> = {
  register: { put: ['write'], show: 'read' },
  'cas-register': { put: ['write', 'cas'], show: 'read' },
  kv: { put: ['put', 'append', 'cas'], show: 'get' },
  append: { put: ['append'], show: 'read', isList: true },
  set: { put: ['add'], show: 'read', isList: true },
  queue: { put: ['enqueue'], show: 'dequeue' },
  'unordered-queue': { put: ['enqueue'], show: 'dequeue' },
  'at-least-once-queue': { put: ['enqueue'], show: 'dequeue' },
};

/**
 * The shape of a value; for an object, its field names. Null and "" have none. `Some(a)` and `a (3 ms)` count as one
 * shape, because programs print such wrappers.
 */
function formOf(value: Json): string | undefined {
  if (value === null || value === '') return undefined;
  if (isNumber(value)) return 'number';
  if (typeof value === 'string' && /\(.*\)$/s.test(value)) return 'brackets';
  if (Array.isArray(value)) return 'list';
  return isObject(value) ? Object.keys(value).sort().join() : typeof value;
}

/** A message if no returned value has the shape of any stored value. */
export function shapeMismatch(history: History, { name }: SequentialSpec, initial: Json): string | undefined {
  const flow = Object.hasOwn(flowOf, name) ? flowOf[name] : undefined;
  if (!flow) return undefined;
  const { operations, events } = history;
  const { f, outcome, input, output } = operations;
  const put = new Map<string, Json>();
  const shown = new Map<string, Json>();
  const note = (forms: Map<string, Json>, value: Json): void => {
    const form = formOf(value);
    if (form !== undefined && !forms.has(form)) forms.set(form, value);
  };
  const noteAll = (forms: Map<string, Json>, value: Json, isList: boolean): void => {
    const several = isList && Array.isArray(value) ? (value as readonly Json[]) : siblingsIn(value);
    for (const one of several ?? [value]) note(forms, one);
  };
  noteAll(put, initial, flow.isList ?? false);
  const seen = new Set<number>();
  for (let row = 0; row < operations.length; row++) {
    const operation = events.fNames.get(f[row] ?? 0);
    const isShown = operation === flow.show && outcome[row] === okOutcome;
    const id = (isShown ? output[row] : input[row]) ?? nullId;
    if (!isShown && !flow.put.includes(operation)) continue;
    // Visit each value once as an input and once as an output.
    if (seen.has(2 * id + Number(isShown))) continue;
    seen.add(2 * id + Number(isShown));
    const value = events.values.get(id);
    if (isShown && flow.isList && formOf(value) !== undefined && !Array.isArray(value) && !siblingsIn(value))
      return `${flow.show} returned ${describeValue(value)}, but for ${name} it must be a list such as [1,2]`;
    if (isShown) noteAll(shown, value, flow.isList ?? false);
    else noteAll(put, value, operation === 'cas');
    // The first response usually settles it.
    if ([...shown.keys()].some((form) => put.has(form))) return undefined;
  }
  const [[, one] = [], [, other] = []] = [[...put][0], [...shown][0]];
  if (other === undefined) return undefined;
  if (one === undefined) return typeof other === 'object' ? neverWritten(flow, other) : undefined;
  const isRetyped = [typeof one, typeof other].sort().join() === 'number,string';
  const advice = isRetyped ? 'record both as numbers or both as strings; ' : '';
  return (
    `${flow.show} returned ${describeValue(other)}, which has a different shape from ` +
    `${describeValue(one)}, the value of ${flow.put[0]}; ${advice}if it is the initial value, pass --initial`
  );
}

/** No write has a value, which may be in an unrecognised column. */
function writesWithoutValues(
  { operations, events }: History,
  { name, accesses = {} }: SequentialSpec,
): string | undefined {
  const [put] = Object.hasOwn(flowOf, name)
    ? (flowOf[name]?.put ?? [])
    : Object.keys(accesses).filter((f) => accesses[f] === 'write');
  const putId = events.fNames.find(put ?? '');
  const written = operations.input.filter((_, row) => operations.f[row] === putId);
  return written.length === 0 || written.some((id) => id !== nullId)
    ? undefined
    : `no ${put} has a value; if it is in an unrecognised column or field, pass --columns value=NAME`;
}

/** Reads have arguments such as `{key: x}`. Ignoring them would merge all keys into one. */
function readsWithArguments(
  { operations, events }: History,
  { accesses = {} }: SequentialSpec,
): string | undefined {
  const { f, input, output } = operations;
  const isRead = Array.from(
    { length: events.fNames.size },
    (_, id) => accesses[events.fNames.get(id)] === 'read',
  );
  const requested = f.findIndex((id, row) => {
    if (isRead[id] !== true || input[row] === nullId || input[row] === output[row]) return false;
    const value = events.values.get(input[row] ?? nullId);
    return typeof value === 'object' && value !== null && Object.values(value).some((part) => part !== null);
  });
  return requested === -1
    ? undefined
    : `${events.fNames.get(f[requested] ?? 0)} was invoked with ` +
        `${describeValue(events.values.get(input[requested] ?? nullId))}, but takes no value; put the key in a field named 'key'`;
}

const isDecimal = (value: Json): value is string => typeof value === 'string' && /^-?\d+[.,]\d+$/.test(value);

/** A read returns `1,5` or 1.5 where only `1,50` was written. Spreadsheets format one number in several ways. */
function decimalMismatch(
  { operations, events }: History,
  { accesses = {}, observers }: SequentialSpec,
): string | undefined {
  if (Object.keys(accesses).length === 0) return undefined;
  const { f, input, output } = operations;
  const { values } = events;
  // Most histories have no decimals, and many are long.
  let id = 0;
  while (id < values.size && !isDecimal(values.get(id))) id++;
  if (id === values.size) return undefined;
  const reads = new Set(observers.map((name) => events.fNames.find(name)));
  const numbersIn = (ids: Int32Array, areRead: boolean): Map<number, Set<string>> => {
    const spellings = new Map<number, Set<string>>();
    for (const one of new Set(ids.filter((_, row) => reads.has(f[row] ?? 0) === areRead))) {
      const value = values.get(one);
      if (typeof value !== 'number' && !isDecimal(value)) continue;
      const number = Number(String(value).replace(',', '.'));
      spellings.set(number, (spellings.get(number) ?? new Set()).add(String(value)));
    }
    return spellings;
  };
  const written = numbersIn(input, false);
  for (const [number, seen] of numbersIn(output, true)) {
    const [other] = written.get(number) ?? [];
    const unwritten = [...seen].find((one) => written.get(number)?.has(one) === false);
    if (other !== undefined && unwritten !== undefined)
      return (
        `${unwritten} was read and ${other} was written, which may be the ` +
        'same number; use the same number format in both columns'
      );
  }
  return undefined;
}

/** With no writes, a structured response may come from another kind of object. */
function neverWritten({ show }: ValueFlow, shown: Json): string {
  return (
    `${show} returned ${describeValue(shown)} although nothing was ` +
    'written; if that is the initial value, pass --initial'
  );
}

/** `push` and `pop` may be queue operations; only the order shows which. */
function stackAmbiguity(history: History, initial: Json): string | undefined {
  const asQueue = inUsualWords(history, [queue]);
  const ofStack = quickCheck(history, stack, initial);
  const ofQueue = quickCheck(asQueue, queue, initial);
  if (ofStack === ofQueue) return ofStack === false ? queueAmbiguity(asQueue, true) : undefined;
  const order = ofStack === false ? 'FIFO (queue), not LIFO (stack)' : 'LIFO (stack), not FIFO (queue)';
  return ofStack === false || ofQueue === false ? `the order of the pops is ${order}` : undefined;
}

/** Additions return numbers that are not the running total, and may mean something else. */
function sumAmbiguity(history: History, initial: Json): string | undefined {
  if (
    quickCheck(history, summingCounter, initial) !== false ||
    quickCheck(history, counter, initial) === false
  )
    return undefined;
  return (
    'add returns numbers that are not the running total; this is ' +
    'invalid for summing-counter, whereas counter ignores them'
  );
}

/** Additions return false, and the verdict depends on whether they took effect. */
function counterAmbiguity(history: History, initial: Json): string | undefined {
  const { operations, events } = history;
  const add = events.fNames.find('add');
  const isRefused = operations.output.some((id, row) => id === falseId && operations.f[row] === add);
  const verdicts = isRefused
    ? [counter, boundedCounter].map((spec) => quickCheck(history, spec, initial))
    : [];
  return verdicts.includes(true) && verdicts.includes(false)
    ? 'add returned false, which counter ignores, whereas for ' +
        'bounded-counter it means that the total would have gone below zero'
    : undefined;
}

/** Balances went below zero, and the history does not say whether they may. */
function bankAmbiguity(history: History): string | undefined {
  const { operations, events } = history;
  if (operations.f.includes(events.fNames.find('open'))) return undefined;
  const read = events.fNames.find('read');
  const responses = new Set(
    operations.output.filter((_, row) => operations.f[row] === read && operations.outcome[row] === okOutcome),
  );
  for (const id of responses)
    for (const [account, balance] of balancesOf(events.values.get(id)))
      if (balance < 0)
        return `account ${account} has balance ${balance}, which overdraft-bank allows and bank does not`;
  return quickCheck(history, bank) === false && quickCheck(history, overdraftBank) === true
    ? 'a transfer exceeded the balance of its account, which overdraft-bank allows and bank does not'
    : undefined;
}

/** A queue recorded by another tool reordered or redelivered elements, which some queues may do. */
function queueAmbiguity(history: History, isOrdered: boolean): string | undefined {
  const { anomalies } = totalQueue(queue, { isOrdered }).check(history, unlimited);
  const [first] = anomalies;
  const isRepeating = anomalies.some(({ kind }) => kind === 'duplicated');
  if (!first || anomalies.some(({ kind }) => kind !== 'overtaking' && kind !== 'duplicated'))
    return undefined;
  return (
    `${first.explanation}; this is invalid for queue but valid for ` +
    `${isRepeating ? 'at-least-once-queue' : 'unordered-queue'}`
  );
}
