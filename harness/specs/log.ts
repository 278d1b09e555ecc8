/**
 * Logs of messages, as the partitions of Kafka: every message gets an offset, greater than all before it, and a poll
 * answers those from an offset on, as many as the log likes to answer at a time. How much greater an offset gets is the
 * log's choice.
 *
 * The offset that was committed last is where a consumer goes on that knows nothing. A greater one may be answered,
 * since some logs keep the greatest.
 */
import type { Json } from '../../nodes/kernel/wire.ts';
import { sameValue } from './describe.ts';
import { determinised } from './nondeterministic.ts';
import { greatest, jsonOf, least, moved, offsetOf, pageOf, type Numbered, type Offset } from './offsets.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** A message, and the least and the greatest offset that it can have; null where there is none. */
type Entry = readonly [least: Json, most: Json, message: Json];

/** The messages in their order, and the offset that was committed last. */
export type LogState = readonly [messages: readonly Entry[], committed: Json];

type Messages = readonly Entry[];

/** Throws TypeError for anything but an offset or null. */
function told(value: Json, what: string): Offset | null {
  const offset = value === null ? null : offsetOf(value);
  if (offset === undefined)
    throw new TypeError(`${what} must be an integer offset, not ${JSON.stringify(value)}`);
  return offset;
}

const boundOf = (bound: Json, otherwise: number): Offset => offsetOf(bound) ?? otherwise;
const bound = (offset: Offset): Json => (offset === Infinity || offset === -Infinity ? null : jsonOf(offset));
const next = (offset: Offset, by: 1 | -1): Offset =>
  offset === Infinity || offset === -Infinity ? offset : moved(offset, by);

/** The same messages with the narrowest bounds that their order leaves; none if one has no place. */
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

/** All of these messages have offsets below this one. */
function endingBefore(offset: Offset | null, messages: Messages): Messages {
  if (offset === null) return messages;
  return messages.map(([low, high, message]) => [
    low,
    bound(least(boundOf(high, Infinity), next(offset, -1))),
    message,
  ]);
}

/** What a log can hold that answered a poll with this page: of messages whose offsets nobody was told, several. */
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
  const holding = (ways: readonly Messages[]): LogState[] => ways.map((way) => [way, committed]);
  switch (f) {
    case 'send': {
      const offset = output === 'unknown' ? null : told(output.value, 'the result of send');
      const place = offset === null ? null : jsonOf(offset);
      return holding(inOrder([...messages, [place, place, value]]));
    }
    case 'poll': {
      const from = told(value, 'the argument of poll');
      const page = output === 'unknown' ? undefined : pageOf(output.value);
      if (output === 'unknown') return [[messages, committed]];
      if (page !== undefined) return holding(polled(messages, from, page));
      throw new TypeError(`poll must return [[offset, message]…], not ${JSON.stringify(output.value)}`);
    }
    case 'commit':
      told(value, 'the argument of commit');
      return [[messages, value]];
    case 'committed': {
      // Without one, consumers begin at 0.
      const offset = output === 'unknown' ? Infinity : (told(output.value, 'the result of committed') ?? 0);
      return offset >= (offsetOf(committed) ?? -Infinity) ? [[messages, committed]] : [];
    }
    default:
      throw new TypeError(`a log has no operation '${f}'`);
  }
}

const nothing: LogState = [[], null];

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
    init: () => [nothing],
    step,
    observers: ['poll', 'committed'],
  }),
  startsEmpty: true,
};
