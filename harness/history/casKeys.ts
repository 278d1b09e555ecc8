/**
 * Reads histories in which a cas is `[key from to]`, and the other operations are `[key value]`. No built-in spec has a cas of three
 * values, so this changes no history that they accept. A user's own spec may have one, so the readers of formats leave it alone.
 */
import type { Json } from '../base/json.ts';
import { MalformedHistory } from '../contract/event.ts';
import { describeValue, keyText, sameValue } from '../specs/describe.ts';
import { History } from './columns/history.ts';
import { noName } from './columns/interner.ts';
import { noEvent, okOutcome } from './columns/operations.ts';
import { splitTuples, type Tuple } from './formats/independentKeys.ts';
import { canonicalName } from './operationNames.ts';
import { isObserver } from './tables/cells.ts';

/** A client's operation, as it was recorded. */
interface Call {
  readonly f: string;
  readonly isCas: boolean;
  readonly isOk: boolean;
  /** From a field or column of its own. */
  readonly key: string | undefined;
  readonly input: Json;
  /** Null if it never completed. */
  readonly output: Json;
  /** The indexes of its events. `completion` may be `noEvent`. */
  readonly start: number;
  readonly completion: number;
}

/** Moves the keys out of the values. Returns any other history unchanged. Throws MalformedHistory. O(events). */
export function withKeysOfCas(history: History): History {
  const { events, operations, reading } = history;
  const { fNames, values } = events;
  const isCas = Array.from({ length: fNames.size }, (_, id) => canonicalName(fNames.get(id)) === 'cas');
  const hasTriple = operations.f.some((f, row) => isCas[f] && isList(values.get(operations.input[row]!), 3));
  if (!hasTriple) return history;

  const calls = Array.from(operations.f, (f, row) => callAt(history, row, isCas[f]!));
  const hasKeyField = calls.every(({ key }) => key !== undefined);
  if (!hasKeyField) requireKeysFirst(calls);
  // Beside a field for the key, a cas may be the only operation that repeats it.
  const isOnlyCas = hasKeyField && !calls.some((call) => !call.isCas && repeatsKey(call));
  const keyed = isOnlyCas ? calls.filter((call) => call.isCas && isList(call.input, 3)) : calls;

  const value = Int32Array.from(events.value);
  for (const call of keyed) {
    const input = inputOf(call);
    if (input === undefined) continue;
    const [key, argument] = input;
    value[call.start] = values.idOf(isOnlyCas ? argument : input);
    if (call.completion === noEvent) continue;
    const result = resultOf(call, key);
    value[call.completion] = values.idOf(isOnlyCas ? result : [key, result]);
  }
  const rewritten = { ...events, value };
  return new History(isOnlyCas ? rewritten : splitTuples(rewritten), reading);
}

function callAt({ operations, events }: History, row: number, isCas: boolean): Call {
  const key = operations.key[row]!;
  const start = operations.start[row]!;
  const completion = operations.completion[row]!;
  return {
    f: events.fNames.get(operations.f[row]!),
    isCas,
    isOk: operations.outcome[row] === okOutcome,
    key: key === noName ? undefined : events.keyNames.get(key),
    input: events.values.get(events.value[start]!),
    output: completion === noEvent ? null : events.values.get(events.value[completion]!),
    start,
    completion,
  };
}

function isList(value: Json, length: number): value is readonly Json[] {
  return Array.isArray(value) && value.length === length;
}

function repeatsKey({ key, input }: Call): boolean {
  return isList(input, 2) && keyText(input[0]!) === key;
}

/** Splits `[key value]`, and for a cas also `[key from to]`. Undefined for anything else. */
function tupleIn(value: Json, isCas: boolean): Tuple | undefined {
  if (isCas && isList(value, 3)) return [value[0]!, value.slice(1)];
  return isList(value, 2) ? [value[0]!, value[1]!] : undefined;
}

/** The key and the argument. Undefined for a read that names no key and returned nothing. */
function inputOf(call: Call): Tuple | undefined {
  const { f, isCas, isOk, input, output, start, completion } = call;
  // Tables, and logs of completions, record a read's key only with its result.
  const hasKeyInResult = input === null && isObserver(f);
  if (hasKeyInResult && !isOk) return undefined;
  const [given, index] = hasKeyInResult ? [output, completion] : [input, start];
  const tuple = tupleIn(given, isCas);
  if (tuple === undefined || tuple[0] === null || (isCas && !isList(tuple[1], 2)))
    throw lacksKey(call, given, index);
  const [key, argument] = tuple;
  if (call.key !== undefined && call.key !== keyText(key))
    throw new MalformedHistory(
      index,
      `this ${f} is on key ${describeValue(call.key)}, but its value ${describeValue(given)} starts with another; ` +
        'beside a key, record a cas as [from, to]',
    );
  return [key, hasKeyInResult ? null : argument];
}

/** The completion's value without the key. */
function resultOf(call: Call, key: Json): Json {
  const { f, isCas, isOk, output, completion } = call;
  const tuple = tupleIn(output, isCas);
  if (tuple !== undefined && sameValue(tuple[0], key)) return tuple[1];
  const isAcknowledgement = !isObserver(f) && !Array.isArray(output);
  if (!isOk || isAcknowledgement) return output;
  if (tuple === undefined) throw lacksKey(call, output, completion);
  throw new MalformedHistory(
    completion,
    `this ${f} was invoked on key ${describeValue(key)}, but completed with ${describeValue(output)}; ` +
      'start both values with the same key',
  );
}

function lacksKey({ f, isCas }: Call, given: Json, index: number): MalformedHistory {
  return new MalformedHistory(
    index,
    `a cas in this history has three values, as in [key, from, to], so this ${f} must be ` +
      `${isCas ? '[key, from, to]' : '[key, value]'}, not ${describeValue(given)}; ` +
      'start every value with its key, or record each cas as [from, to]',
  );
}

/** Only the other operations show that one of a cas's three values is a key, and which. */
function requireKeysFirst(calls: readonly Call[]): void {
  const keys = new Set<string>();
  for (const call of calls) {
    const input = call.isCas ? undefined : inputOf(call);
    if (input !== undefined) keys.add(keyText(input[0]));
  }
  const triples = calls.filter(({ isCas, input }) => isCas && isList(input, 3));
  const isKeyAt = ({ input }: Call, at: number): boolean =>
    keys.has(keyText((input as readonly Json[])[at]!));
  const { start, input } = triples[0]!;
  const ambiguous = (why: string): MalformedHistory =>
    new MalformedHistory(
      start,
      `the cas ${describeValue(input)} may not be [key, from, to], because ${why}; ` +
        "put the key in a 'key' field, and record the cas as [from, to]",
    );
  if (keys.size === 0) throw ambiguous('no other operation has a key');
  if (triples.every((call) => !isKeyAt(call, 0) && isKeyAt(call, 2)))
    throw ambiguous('the keys of the other operations come last in every cas');
}
