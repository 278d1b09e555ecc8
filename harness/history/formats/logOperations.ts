/**
 * Parses the operations of Jepsen's and Maelstrom's kafka workloads. Each is a transaction of sends and polls, which
 * report the offset of each message but not the offset at which a poll started:
 *
 *     {:f :send, :value [[:send 3 7]]}        returns [[:send 3 [12 7]]], where 12 is the offset
 *     {:f :poll, :value [[:poll]]}            returns [[:poll {3 [[12 7] [13 8]]}]]
 *     {:f :txn, :value [[:poll] [:send 3 9]]}
 *
 * A transaction that aborted or timed out may report results too.
 */
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import type { Operation } from '../../contract/event.ts';
import { keyText, sameValue } from '../../specs/describe.ts';
import { invokeType, type Events } from '../columns/events.ts';
import { nullId } from '../columns/interner.ts';
import type { Unchecked } from './unchecked.ts';

export type LogStep =
  /** `offset` is null if it was not reported. */
  | { readonly f: 'send'; readonly key: string; readonly message: Json; readonly offset: Json }
  /** `pages` is undefined if the result was not recorded. */
  | { readonly f: 'poll'; readonly pages: JsonObject | undefined };

type Micro = readonly [f: string, ...arguments: readonly Json[]];

export const listOf = (value: Json | undefined): readonly Json[] =>
  Array.isArray(value) ? (value as readonly Json[]) : [];

/** The sends and polls in a value, or undefined if it is not such a list. */
function microsOf(value: Json): readonly Micro[] | undefined {
  const isMicro = (micro: Json): boolean =>
    Array.isArray(micro) && (micro[0] === 'send' || micro[0] === 'poll');
  const isList = Array.isArray(value) && value.length > 0 && (value as readonly Json[]).every(isMicro);
  return isList ? value : undefined;
}

/** Whether the history has this form, judging by its first send, poll or transaction. */
export function isKafkaHistory({ fNames, f, type, value, values }: Events): boolean {
  const names = ['send', 'poll', 'txn'].map((name) => fNames.find(name));
  const first = f.findIndex((id, event) => type[event] === invokeType && names.includes(id));
  return first !== -1 && microsOf(values.get(value[first] ?? nullId)) !== undefined;
}

/** The steps of a transaction. As in Jepsen, they are those of its completion, as far as that lists them. */
export function stepsOf({ invocation, completion }: Operation, unchecked: Unchecked): LogStep[] {
  const { index, value } = invocation;
  const invoked = microsOf(value) ?? [];
  const completed = microsOf(completion?.value ?? null) ?? [];
  const micros = [...completed, ...invoked.slice(completed.length)];
  if (micros.length === 0 && !sameValue(value, []))
    unchecked.addOperation('an operation that is not a list of sends and polls', index);
  return micros.map(([f, first, second = null], at): LogStep => {
    if (f === 'poll') {
      if (first === null && completion?.type === 'ok') return { f, pages: {} };
      const isReadable =
        isObject(first) && Object.values(first).every((page) => page === null || Array.isArray(page));
      if (isReadable) return { f, pages: first };
      if ((first ?? null) !== null)
        unchecked.addOperation('a poll whose result is not a map of lists', index);
      return { f, pages: undefined };
    }
    const [, , sent = null] = invoked[at] ?? [f];
    const hasOffset = listOf(second).length === 2 && !sameValue(second, sent);
    const [offset = null, message = null] = hasOffset ? listOf(second) : [null, sent];
    if (!sameValue(hasOffset ? message : (second ?? sent), sent))
      unchecked.addOperation('a send whose invocation and completion have different messages', index);
    return { f: 'send', key: keyText(first ?? null), message, offset };
  });
}
