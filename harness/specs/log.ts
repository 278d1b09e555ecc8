/**
 * Message logs, like Kafka partitions. Every message gets an offset that is higher than all earlier ones, by an
 * amount that the log chooses. A poll returns any number of consecutive messages from a given offset on.
 *
 * A consumer with no state of its own resumes at the last committed offset. `committed` may return a higher offset,
 * because some logs keep the highest one committed.
 */
import type { Json } from '../base/json.ts';
import { sameValue } from './describe.ts';
import { determinised } from './nondeterministic.ts';
import { greatest, jsonOf, least, moved, offsetOf, pageOf, type Numbered, type Offset } from './offsets.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** A message with the lower and upper bounds of its offset. Null means unbounded. */
type Entry = readonly [least: Json, most: Json, message: Json];

/** The messages in order, and the last committed offset. */
export type LogState = readonly [messages: readonly Entry[], committed: Json];

type Messages = readonly Entry[];

/** Parses an offset or null. Throws TypeError for anything else. */
function parseOffset(value: Json, what: string): Offset | null {
  const offset = value === null ? null : offsetOf(value);
  if (offset === undefined)
    throw new TypeError(`${what} must be an integer offset, not ${JSON.stringify(value)}`);
  return offset;
}

const boundOf = (bound: Json, otherwise: number): Offset => offsetOf(bound) ?? otherwise;
const bound = (offset: Offset): Json => (offset === Infinity || offset === -Infinity ? null : jsonOf(offset));
const next = (offset: Offset, by: 1 | -1): Offset =>
  offset === Infinity || offset === -Infinity ? offset : moved(offset, by);

/**
 * Tightens the offset bounds as far as the message order allows. Returns no result if the bounds are unsatisfiable.
 */
function inOrder(messages: Messages): Messages[] {
  const bounds = messages.map(([low, high]) => [boundOf(low, -Infinity), boundOf(high, Infinity)] as const);
  let below: Offset = -Infinity;
  const lows = bounds.map(([low]) => (below = greatest(low, next(below, 1))));
  let above: Offset = Infinity;
  const highs = bounds.toReversed().map(([, high]) => (above = least(high, next(above, -1))));
  highs.reverse();
  if (lows.some((low, at) => low > (highs[at] ?? Infinity))) return [];
  return [
    messages.map(([, , message], at) => [
      bound(lows[at] ?? -Infinity),
      bound(highs[at] ?? Infinity),
      message,
    ]),
  ];
}

/** Constrains all these messages to offsets below `offset`. */
function endingBefore(offset: Offset | null, messages: Messages): Messages {
  if (offset === null) return messages;
  return messages.map(([low, high, message]) => [
    low,
    bound(least(boundOf(high, Infinity), next(offset, -1))),
    message,
  ]);
}

/**
 * The log contents that are consistent with a poll that returned `page`. There may be several if offsets are unknown.
 */
function polled(messages: Messages, from: Offset | null, page: readonly Numbered[]): Messages[] {
  if (page.length === 0) return inOrder(endingBefore(from, messages));
  if (from !== null && page.some(([offset]) => offset < from)) return [];
  return messages.flatMap((_, first) => {
    const end = first + page.length;
    const shown = messages.slice(first, end);
    if (end > messages.length || !shown.every((entry, at) => fits(entry, page[at]))) return [];
    return inOrder([
      ...endingBefore(from, messages.slice(0, first)),
      ...page.map(([offset, message]): Entry => [jsonOf(offset), jsonOf(offset), message]),
      ...messages.slice(end),
    ]);
  });
}

function fits([low, high, message]: Entry, shown: Numbered | undefined): boolean {
  if (shown === undefined || !sameValue(message, shown[1])) return false;
  return boundOf(low, -Infinity) <= shown[0] && shown[0] <= boundOf(high, Infinity);
}

function step([messages, committed]: LogState, { f, value }: Input, output: Output): readonly LogState[] {
  const statesOf = (candidates: readonly Messages[]): LogState[] =>
    candidates.map((candidate) => [candidate, committed]);
  switch (f) {
    case 'send': {
      const offset = output === 'unknown' ? null : parseOffset(output.value, 'the result of send');
      const place = offset === null ? null : jsonOf(offset);
      return statesOf(inOrder([...messages, [place, place, value]]));
    }
    case 'poll': {
      const from = parseOffset(value, 'the argument of poll');
      const page = output === 'unknown' ? undefined : pageOf(output.value);
      if (output === 'unknown') return [[messages, committed]];
      if (page !== undefined) return statesOf(polled(messages, from, page));
      throw new TypeError(`poll must return [[offset, message]…], not ${JSON.stringify(output.value)}`);
    }
    case 'commit':
      parseOffset(value, 'the argument of commit');
      return [[messages, value]];
    case 'committed': {
      // Without a committed offset, consumers start at 0.
      const offset =
        output === 'unknown' ? Infinity : (parseOffset(output.value, "the result of 'committed'") ?? 0);
      return offset >= (offsetOf(committed) ?? -Infinity) ? [[messages, committed]] : [];
    }
    default:
      throw new TypeError(`a log has no operation '${f}'`);
  }
}

const emptyLog: LogState = [[], null];

export const log: SequentialSpec<readonly LogState[]> = {
  ...determinised<LogState>({
    name: 'log',
    meaning: 'a log of messages with offsets, like a Kafka partition',
    operations: [
      { f: 'send', invoked: 'the message', answered: 'its offset; null if not reported' },
      {
        f: 'poll',
        invoked: 'the offset to start at; null if unknown',
        answered: '[[offset, message]…], of any length',
      },
      { f: 'commit', invoked: 'the offset up to which messages were processed', answered: 'anything' },
      { f: 'committed', invoked: 'null', answered: 'the offset that was committed; null when there is none' },
    ],
    init: () => [emptyLog],
    step,
    observers: ['poll', 'committed'],
  }),
  startsEmpty: true,
};
