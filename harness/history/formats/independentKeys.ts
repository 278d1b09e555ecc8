/**
 * Extracts keys from values. Jepsen's independent workloads write an operation's key and value as one tuple, `:value
 * [k v]`, which prints like any other vector. Values are treated as such tuples if:
 *
 *   - every client invocation has a two-element vector whose first element is not nil; every read has `[k nil]`
 *     (or `[k [nil nil]]`, which requests a value and its version); and every transaction has
 *     `[k [micro-operations…]]`;
 *   - and some invocation other than a cas has `[k nil]` (an operation with no argument needs a value only to carry
 *     its key), or there is a transaction, or a tag marks the values as tuples;
 *   - or every invocation has a `:key`, and a two-element value that starts with that key, as `toEdn` writes.
 *
 * Source: jepsen.independent (`tuple`).
 */
import { invokeType, nemesisProcess, okType, type Events } from '../columns/events.ts';
import { Names, noName, Values } from '../columns/interner.ts';
import { MalformedHistory } from '../../contract/event.ts';
import type { Json } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { isTransaction, transactionF } from './transactions.ts';

export type Tuple = readonly [key: Json, value: Json];

/** Splits the tuples if the rule above applies. Throws MalformedHistory. O(events). */
export function splitKeys(events: Events, isTagged: boolean): Events {
  return hasTuples(events, isTagged) ? splitTuples(events) : events;
}

function tupleOf(value: Json): Tuple | undefined {
  return Array.isArray(value) && value.length === 2 ? (value as unknown as Tuple) : undefined;
}

function hasTuples(events: Events, isTagged: boolean): boolean {
  const { length, type, process, f, key, value, fNames, keyNames, values } = events;
  const reads = [fNames.find('read'), fNames.find('get')];
  const cas = fNames.find('cas');
  const transactions = fNames.find(transactionF);
  let hasProof = isTagged;
  let isKeyed: boolean | undefined;
  for (let index = 0; index < length; index++) {
    if (process[index] === nemesisProcess || type[index] !== invokeType) continue;
    const tuple = tupleOf(values.get(value[index] ?? 0));
    if (!tuple) return false;
    const [name, inner] = tuple;
    if (name === null) return false;
    const keyId = key[index] ?? noName;
    const fId = f[index] ?? 0;
    isKeyed ??= keyId !== noName;
    if (isKeyed !== (keyId !== noName)) return false;
    if (isKeyed) {
      if (keyNames.get(keyId) !== keyText(name)) return false;
      hasProof = true;
    } else if (fId === transactions) {
      if (!isTransaction(inner)) return false;
      hasProof = true;
    } else if (inner === null) hasProof ||= fId !== cas;
    else if (reads.includes(fId)) {
      if (!requestsVersion(inner)) return false;
      hasProof = true;
    }
  }
  return hasProof;
}

/** `[nil nil]`: neither the version nor the value is known. */
function requestsVersion(input: Json): boolean {
  const pair = tupleOf(input);
  return pair !== undefined && pair[0] === null && pair[1] === null;
}

/** Splits the tuples without asking whether they are any. Throws MalformedHistory. O(events). */
export function splitTuples(events: Events): Events {
  const keyNames = new Names();
  const values = new Values();
  const key = new Int32Array(events.length).fill(noName);
  const value = new Int32Array(events.length);
  /** For each key id, whether the key is a string. */
  const kinds: boolean[] = [];
  /** For each value id, the last event in which it was split, plus one. Most values recur. */
  const splitAt = new Int32Array(events.values.size);
  for (let index = 0; index < events.length; index++) {
    const whole = events.value[index] ?? 0;
    const isNemesis = events.process[index] === nemesisProcess;
    const earlier = isNemesis ? -1 : splitAt[whole]! - 1;
    if (earlier >= 0) {
      key[index] = key[earlier]!;
      value[index] = value[earlier]!;
      continue;
    }
    const given = events.values.get(whole);
    const tuple = isNemesis ? undefined : tupleOf(given);
    if (!tuple && !isNemesis && events.type[index] === okType)
      throw new MalformedHistory(
        index,
        `expected [key value] like the other values in this history, found ${JSON.stringify(given).slice(0, 60)}`,
      );
    if (tuple) {
      splitAt[whole] = index + 1;
      const id = (key[index] = keyNames.idOf(keyText(tuple[0])));
      const isString = typeof tuple[0] === 'string';
      if ((kinds[id] ??= isString) !== isString)
        throw new MalformedHistory(
          index,
          `key ${keyNames.get(id)} is a string in some events and not in others; use the same type in all events`,
        );
    }
    value[index] = values.idOf(tuple ? tuple[1] : given);
  }
  return { ...events, key, value, keyNames, values };
}
