/**
 * The client operations of a history, in columns. Each row pairs an invocation with its completion.
 *
 * Event indices serve as time. An operation spans the closed interval from its invocation index to its completion
 * index, so two operations are ordered only if one completes before the other is invoked.
 */
import { MalformedHistory } from '../../contract/event.ts';
import {
  failType,
  infoType,
  invokeType,
  nemesisProcess,
  okType,
  type Events,
  type Reading,
} from './events.ts';
import { falseId, nullId } from './interner.ts';
import { Numbers } from './numbers.ts';
import { clientOf } from '../clientNames.ts';

/** The operation took effect. */
export const okOutcome = okType;
/** The operation did not take effect and never will. */
export const failOutcome = failType;
/** The operation may take effect at any time after its invocation, or never. */
export const openOutcome = infoType;

/** The index of a missing event, such as a completion that is not in the history. */
export const noEvent = -1;
/** The end of an open operation: later than every index. */
export const never = 0x7fffffff;

/** One row per operation, in invocation order. */
export class Operations {
  readonly length: number;
  /** Index of the invocation. */
  readonly start: Int32Array;
  /** Index of the completion, or `never` for an open operation. */
  readonly end: Int32Array;
  /** Index of the completion event, whatever its type, or `noEvent`. */
  readonly completion: Int32Array;
  /** `okOutcome`, `failOutcome` or `openOutcome`. */
  readonly outcome: Uint8Array;
  /** Codes in `events.processes`. */
  readonly process: Int32Array;
  /** Ids in `events.fNames`. */
  readonly f: Int32Array;
  /** Ids in `events.keyNames`, or `noName`. */
  readonly key: Int32Array;
  /** The value of the invocation: an id in `events.values`. */
  readonly input: Int32Array;
  /** The value of an `ok` completion: an id in `events.values`. `nullId` for other outcomes. */
  readonly output: Int32Array;

  constructor(length: number) {
    this.length = length;
    // One buffer, because minimising builds thousands of small parts, and allocating a buffer is slow.
    const buffer = new ArrayBuffer(33 * length);
    this.start = new Int32Array(buffer, 0, length);
    this.end = new Int32Array(buffer, 4 * length, length);
    this.completion = new Int32Array(buffer, 8 * length, length);
    this.process = new Int32Array(buffer, 12 * length, length);
    this.f = new Int32Array(buffer, 16 * length, length);
    this.key = new Int32Array(buffer, 20 * length, length);
    this.input = new Int32Array(buffer, 24 * length, length);
    this.output = new Int32Array(buffer, 28 * length, length);
    this.outcome = new Uint8Array(buffer, 32 * length, length);
  }

  /** These rows, in the order given. */
  select(rows: ArrayLike<number>): Operations {
    const part = new Operations(rows.length);
    copy(this.start, rows, part.start);
    copy(this.end, rows, part.end);
    copy(this.completion, rows, part.completion);
    copy(this.outcome, rows, part.outcome);
    copy(this.process, rows, part.process);
    copy(this.f, rows, part.f);
    copy(this.key, rows, part.key);
    copy(this.input, rows, part.input);
    copy(this.output, rows, part.output);
    return part;
  }

  /** The operations as of this event: those that succeed later are open, but failures remain known. */
  at(event: number): Operations {
    const rows = new Int32Array(this.length);
    for (let row = 0; row < rows.length; row++) rows[row] = row;
    const part = this.select(rows);
    for (let row = 0; row < part.length; row++) {
      if (part.outcome[row] !== okOutcome || (part.end[row] ?? 0) <= event) continue;
      part.outcome[row] = openOutcome;
      part.end[row] = never;
      part.output[row] = nullId;
    }
    return part;
  }
}

type Column = Int32Array | Uint8Array;

function copy(from: Column, rows: ArrayLike<number>, to: Column): void {
  for (let at = 0; at < rows.length; at++) to[at] = from[rows[at] ?? 0] ?? 0;
}

/** Pairs client invocations with their completions. O(events). Throws MalformedHistory. */
export function pair(events: Events, reading: Reading): Operations {
  const { invocations, highest } = extentOf(events);
  const operations = new Operations(invocations);
  const { session, sessionCount } = sessionsOf(events, highest);
  fillIn(operations, events, session, sessionCount);
  reinterpret(operations, events, reading);
  return operations;
}

/** A single loop with the columns in local variables. Accessing them as fields would take twice as long. */
function fillIn(operations: Operations, events: Events, session: Int32Array, sessionCount: number): void {
  const { start, end, completion, outcome, process, f, key, input, output } = operations;
  const { length, type, process: processOf, f: fOf, key: keyOf, value } = events;
  /** For each session, the row of its open operation + 1, or 0. */
  const open = new Int32Array(sessionCount);
  let row = 0;
  for (let index = 0; index < length; index++) {
    const code = processOf[index] as number;
    if (code === nemesisProcess) continue;
    const own = session[index] as number;
    const pending = open[own] as number;
    const eventType = type[index] as number;
    if (eventType === invokeType) {
      if (pending !== 0)
        throw malformed(
          events,
          index,
          'invokes an operation before its previous one completed; concurrent operations need different processes',
        );
      start[row] = index;
      end[row] = never;
      completion[row] = noEvent;
      outcome[row] = openOutcome;
      process[row] = code;
      f[row] = fOf[index] as number;
      key[row] = keyOf[index] as number;
      input[row] = value[index] as number;
      open[own] = ++row;
    } else {
      if (pending === 0) throw malformed(events, index, 'completes an operation that it never invoked');
      completion[pending - 1] = index;
      outcome[pending - 1] = eventType;
      if (eventType !== openOutcome) end[pending - 1] = index;
      if (eventType === okOutcome) output[pending - 1] = value[index] as number;
      open[own] = 0;
    }
  }
}

function malformed(events: Events, index: number, what: string): MalformedHistory {
  return new MalformedHistory(index, `process ${clientOf(events, events.process[index] ?? 0)} ${what}`);
}

/** The number of client invocations, and the highest process code. */
function extentOf({ length, type, process }: Events): { invocations: number; highest: number } {
  let invocations = 0;
  let highest = 0;
  for (let index = 0; index < length; index++) {
    const code = process[index] as number;
    if (code > highest) highest = code;
    // Branch-free, because event types are unpredictable.
    const isInvocation = +(type[index] === invokeType);
    invocations += code === nemesisProcess ? 0 : isInvocation;
  }
  return { invocations, highest };
}

/** A dense session number for each event. Process codes are used directly unless they are sparse. */
function sessionsOf(
  { length, process }: Events,
  highest: number,
): { session: Int32Array; sessionCount: number } {
  if (highest <= 4 * length) return { session: process, sessionCount: highest + 1 };
  const ordinals = new Numbers();
  const session = new Int32Array(length);
  for (let index = 0; index < length; index++) session[index] = ordinals.ordinalOf(process[index] ?? 0);
  return { session, sessionCount: ordinals.size };
}

/** Reinterprets outcomes according to `reading`. */
function reinterpret(operations: Operations, { fNames }: Events, reading: Reading): void {
  const constrains = reading.failedCas === 'constrain';
  const ignoresNilReads = reading.nilRead === 'unknown';
  if (!constrains && !ignoresNilReads) return;
  const cas = fNames.find('cas');
  const read = fNames.find('read');
  const get = fNames.find('get');
  const { length, outcome, output, f } = operations;
  for (let row = 0; row < length; row++) {
    const name = f[row];
    if (constrains && outcome[row] === failOutcome && name === cas) {
      outcome[row] = okOutcome;
      output[row] = falseId;
    }
    // A read that carries no information is equivalent to a failed read.
    if (ignoresNilReads && output[row] === nullId && (name === read || name === get))
      outcome[row] = failOutcome;
  }
}
