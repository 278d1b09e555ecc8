/** The forms in which library callers can pass a history: event objects, JSON Lines text, or a columnar `History`. */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import { DuplicateName, TooDeep } from '../text/exactJson.ts';
import { parseEvent } from './eventText.ts';
import { type GivenValue, jsonOf } from './givenValue.ts';
import { historyOfOperations, isOperation, type OperationInput } from './operationInput.ts';
import { InvalidValue } from './columns/canonical.ts';
import { defaultReading, type Reading } from './columns/events.ts';
import { type History, HistoryBuilder } from './columns/history.ts';
import { namesOf } from './tables/roles.ts';
import { isObserver } from './tables/cells.ts';
import { MalformedHistory, type Op, type OpType, type Process } from '../contract/event.ts';

/** An event of a history. Omitted fields get neutral defaults. */
export interface EventInput<Value = Json> {
  readonly process: Process;
  readonly type: OpType;
  readonly f: string;
  readonly key?: string;
  /** Default: null. */
  readonly value?: Value;
  /** If present, it must equal the event's position in the history. */
  readonly index?: number;
  /** Used only by reports and by levels that measure time. Default: the event's position. */
  readonly timeNs?: number;
  readonly error?: string;
  readonly node?: string;
}

/** A history in any supported form. */
export type HistoryInput =
  | History
  /** The result of `readHistory`. */
  | { readonly history: History }
  /** Events, in order. */
  | Iterable<EventInput<GivenValue>>
  /** Operations, in any order. */
  | Iterable<OperationInput>
  /** The text of a history.jsonl. */
  | string;

/** Converts the input to a columnar history with this reading. Throws MalformedHistory. O(events). */
export function historyOf(input: HistoryInput, reading: Partial<Reading> = {}): History {
  const read = columnsIn(input);
  if (read !== undefined) return read.readAs({ ...read.reading, ...reading });
  if (typeof input === 'string') return historyOfEvents(eventsOfLines(input), reading, true);
  const elements = [...listOf(input)];
  const build = (events: Iterable<unknown>): History => historyOfEvents(events, reading, false);
  return isOperation(elements[0]) ? historyOfOperations(elements, build) : build(elements);
}

function historyOfEvents(events: Iterable<unknown>, reading: Partial<Reading>, isText: boolean): History {
  const builder = new HistoryBuilder();
  for (const event of events) {
    const index = builder.length;
    const problem = problemOf(event, index);
    if (problem !== undefined) throw new MalformedHistory(index, `event ${index}: ${problem}`);
    const given = event as EventInput<unknown>;
    try {
      builder.append(opOf(given, isText ? (given.value as Json) : jsonOf(given.value ?? null), index));
    } catch (error) {
      if (error instanceof InvalidValue)
        throw new MalformedHistory(index, `event ${index}: ${error.message}`);
      throw error;
    }
  }
  return builder.build({ ...defaultReading, ...reading });
}

/** Avoids `instanceof`, because a program that both imports and requires the library has two `History` classes. */
function columnsIn(input: unknown): History | undefined {
  if (typeof input !== 'object' || input === null) return undefined;
  if ('history' in input) return columnsIn(input.history);
  return 'readAs' in input ? (input as History) : undefined;
}

/** Callers may use plain JavaScript. */
function listOf(input: unknown): Iterable<unknown> {
  if (typeof input === 'object' && input !== null && Symbol.iterator in input)
    return input as Iterable<unknown>;
  throw new MalformedHistory(
    0,
    `history must be an array of events, JSON Lines text or a history from readHistory, not ${excerpt(input)}`,
  );
}

function* eventsOfLines(text: string): Generator<unknown> {
  if (/^\s*\[/.test(text))
    throw new MalformedHistory(
      0,
      'the text is a JSON array; pass one event per line, or read the file with readHistory',
    );
  let line = 0;
  for (const part of text.split('\n')) {
    if (part.trim() === '') continue;
    try {
      yield parseEvent(part);
    } catch (error) {
      const why =
        error instanceof DuplicateName || error instanceof TooDeep ? `: ${error.message}` : ' is not JSON';
      throw new MalformedHistory(line, `event ${line}${why}: ${excerpt(part)}`);
    }
    line++;
  }
}

function opOf(
  { process, type, f, key, timeNs, error, node }: EventInput<unknown>,
  value: Json | undefined,
  index: number,
): Op {
  return {
    index,
    timeNs: timeNs ?? index,
    process,
    type,
    f,
    ...(key === undefined ? {} : { key }),
    value: value ?? null,
    ...(error === undefined ? {} : { error }),
    ...(node === undefined ? {} : { node: node as NodeId }),
  };
}

const types = ['invoke', 'ok', 'fail', 'info'];

/** Describes what is wrong with an event, or returns undefined if it is valid. */
function problemOf(event: unknown, at: number): string | undefined {
  if (typeof event !== 'object' || event === null) return `expected an object, found ${excerpt(event)}`;
  const { index, process, type, f, key, timeNs, node, error } = event as Readonly<Record<string, unknown>>;
  if (index !== undefined && index !== at)
    return `its index is ${excerpt(index)}: events are missing or out of order`;
  const isClient = typeof process === 'number' && Number.isInteger(process) && process >= 0;
  if (!isClient && process !== 'nemesis')
    return `process must be a non-negative integer or "nemesis", not ${excerpt(process)}`;
  if (!types.includes(type as string)) return `type must be one of ${types.join(', ')}, not ${excerpt(type)}`;
  if (!isClient && type !== 'info') return `nemesis events must have type info, not ${excerpt(type)}`;
  if (typeof f !== 'string') return `f must be the name of the operation, not ${excerpt(f)}`;
  for (const [name, text] of Object.entries({ key, node, error }))
    if (text !== undefined && typeof text !== 'string')
      return `${name} must be a string, not ${excerpt(text)}`;
  const other = misnamedField(event, type === 'ok' && !isObserver(f));
  if (other !== undefined) return `unknown field '${other[0]}'; did you mean '${other[1]}'?`;
  if (timeNs !== undefined && !Number.isFinite(timeNs))
    return `timeNs must be a number, not ${excerpt(timeNs)}`;
  return undefined;
}

/**
 * Finds an unknown field that was probably meant as the value or key. `isAck` means that the event needs no
 * value.
 */
function misnamedField(event: object, isAck: boolean): readonly [name: string, meant: string] | undefined {
  const names = Object.entries(event).flatMap(([name, field]) => (field === undefined ? [] : [name]));
  for (const intended of ['value', 'key'] as const) {
    if (names.includes(intended) || (isAck && intended === 'value')) continue;
    const aliases = intended === 'key' ? namesOf('key') : [...namesOf('value'), ...namesOf('output')];
    const name = names.find((one) => aliases.includes(one.toLowerCase()));
    if (name !== undefined) return [name, intended];
  }
  return undefined;
}

function bigintReplacer(_name: string, value: unknown): unknown {
  return typeof value === 'bigint' ? `${value}n` : value;
}

function excerpt(found: unknown): string {
  const text =
    typeof found === 'string' ? `'${found}'` : (JSON.stringify(found, bigintReplacer) ?? String(found));
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}
