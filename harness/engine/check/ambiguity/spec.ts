/**
 * Why a history may mean another spec than its operations fit first. A verdict on the wrong object would be wrong; so
 * whoever recorded it has to say what it is.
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
  /** What the objects held at first, if somebody says so. */
  readonly initial?: Json;
  /** Whether the history is in the form of this harness, whose queues promise an order. */
  readonly isNativeFormat: boolean;
  /** Whether the order in which things happened is asked for. */
  readonly isOrderChecked: boolean;
}

/** What speaks against a spec that was guessed, in words; undefined if nothing does. O(operations), near enough. */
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
    return 'reads answer lists of what was written one by one: all of it, or what nobody decided between';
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

/** The operations that put a value into an object, those that show what is in it, and whether they show a list. */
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
 * The kind of a value: of objects their fields; undefined of null and "", which say that there is none. `Some(a)` and
 * `a (3 ms)` are what programs print around a text.
 */
function formOf(value: Json): string | undefined {
  if (value === null || value === '') return undefined;
  if (isNumber(value)) return 'number';
  if (typeof value === 'string' && /\(.*\)$/s.test(value)) return 'brackets';
  if (Array.isArray(value)) return 'list';
  return isObject(value) ? Object.keys(value).sort().join() : typeof value;
}

/** Whether no value that came out has the form of any that went in; undefined if one has, or nothing came out. */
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
    // Values are looked at once, for the one or for the other.
    if (seen.has(2 * id + Number(isShown))) continue;
    seen.add(2 * id + Number(isShown));
    const value = events.values.get(id);
    if (isShown && flow.isList && formOf(value) !== undefined && !Array.isArray(value) && !siblingsIn(value))
      return `${flow.show} answers ${describeValue(value)}, and ${name} is read as a list, like [1,2]`;
    if (isShown) noteAll(shown, value, flow.isList ?? false);
    else noteAll(put, value, operation === 'cas');
    // Most histories are told by their first answer.
    if ([...shown.keys()].some((form) => put.has(form))) return undefined;
  }
  const [[, one] = [], [, other] = []] = [[...put][0], [...shown][0]];
  if (other === undefined) return undefined;
  if (one === undefined) return typeof other === 'object' ? neverWritten(flow, other) : undefined;
  const isRetyped = [typeof one, typeof other].sort().join() === 'number,string';
  const advice = isRetyped ? 'write both as numbers, or both as texts; ' : '';
  return (
    `${flow.show} answers ${describeValue(other)} where ${flow.put[0]} was asked for ${describeValue(one)}, and ${name} ` +
    `expects answers of the form of what was asked; ${advice}if they were there at first, say so with --initial`
  );
}

/** Whether no write says what it writes: it may stand where nobody looked. */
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
    : `no ${put} says of what; if a column or member that is not known does, say so with --columns value=NAME`;
}

/** Whether reads ask for something, such as `{key: x}`: then all objects would be taken for one. */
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
    : `${events.fNames.get(f[requested] ?? 0)} asks for ${describeValue(events.values.get(input[requested] ?? nullId))}, and expects no value; what it is about belongs in a member 'key'`;
}

const isDecimal = (value: Json): value is string => typeof value === 'string' && /^-?\d+[.,]\d+$/.test(value);

/** Whether a read answers `1,5` or 1.5 where `1,50` was written, and nothing else: tables spell one number in several ways. */
function decimalMismatch(
  { operations, events }: History,
  { accesses = {}, observers }: SequentialSpec,
): string | undefined {
  if (Object.keys(accesses).length === 0) return undefined;
  const { f, input, output } = operations;
  const { values } = events;
  // Most histories have none, and are long.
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
      return `${unwritten} was read and ${other} written, which may be one number; give both columns the same format`;
  }
  return undefined;
}

/** Where nothing was written, an answer that has parts may be of another object. */
function neverWritten({ show }: ValueFlow, shown: Json): string {
  return `nothing was written, and ${show} answers ${describeValue(shown)}; if that was there at first, say so with --initial`;
}

/** Whether `push` and `pop` are those of a queue: only the order tells. */
function stackAmbiguity(history: History, initial: Json): string | undefined {
  const asQueue = inUsualWords(history, [queue]);
  const ofStack = quickCheck(history, stack, initial);
  const ofQueue = quickCheck(asQueue, queue, initial);
  if (ofStack === ofQueue) return ofStack === false ? queueAmbiguity(asQueue, true) : undefined;
  const [wrong, right] = ofStack === false ? ['stack', 'queue'] : ['queue', 'stack'];
  return ofStack === false || ofQueue === false
    ? `the order in which elements are popped is wrong of a ${wrong}, and right of a ${right}`
    : undefined;
}

/** Whether numbers that additions answer are wrong as the sum, and may be something else. */
function sumAmbiguity(history: History, initial: Json): string | undefined {
  if (
    quickCheck(history, summingCounter, initial) !== false ||
    quickCheck(history, counter, initial) === false
  )
    return undefined;
  return 'additions answer numbers that are wrong as the sum; only a summing-counter answers that';
}

/** Whether additions answer false, and it matters whether they took place. */
function counterAmbiguity(history: History, initial: Json): string | undefined {
  const { operations, events } = history;
  const add = events.fNames.find('add');
  const isRefused = operations.output.some((id, row) => id === falseId && operations.f[row] === add);
  const verdicts = isRefused
    ? [counter, boundedCounter].map((spec) => quickCheck(history, spec, initial))
    : [];
  return verdicts.includes(true) && verdicts.includes(false)
    ? 'additions answer false, which says nothing of a counter; a bounded-counter refuses so what would go below zero'
    : undefined;
}

/** Whether accounts went below zero, of which nobody says that they may, or that they may not. */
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
        return `account ${account} shows ${balance}, which only overdraft-bank allows; nothing says whether accounts may go below zero`;
  return quickCheck(history, bank) === false && quickCheck(history, overdraftBank) === true
    ? 'accounts paid more than they had, which only overdraft-bank allows'
    : undefined;
}

/** Whether a queue that others recorded did what only another queue may: its order, or that it repeats elements. */
function queueAmbiguity(history: History, isOrdered: boolean): string | undefined {
  const { anomalies } = totalQueue(queue, { isOrdered }).check(history, unlimited);
  const [first] = anomalies;
  const isRepeating = anomalies.some(({ kind }) => kind === 'duplicated');
  if (!first || anomalies.some(({ kind }) => kind !== 'overtaking' && kind !== 'duplicated'))
    return undefined;
  return `${first.explanation}; that is wrong of a queue, and right of an ${isRepeating ? 'at-least-once-queue' : 'unordered-queue'}`;
}
