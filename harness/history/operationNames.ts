/** Maps common operation names, such as `inc`, `unlock` or `SET`, to the names that the specs use. */
import type { Json } from '../base/json.ts';
import { counter, summingCounter } from '../specs/counter.ts';
import { specs } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { inEnglish } from './inEnglish.ts';
import { invokeType } from './columns/events.ts';
import { History } from './columns/history.ts';
import { Names, nullId } from './columns/interner.ts';
import { okOutcome } from './columns/operations.ts';

/** The aliases of each spec operation, in lowercase and without punctuation. */
const aliases: Readonly<Record<string, string>> = {
  read: 'r get select balance stock members smembers',
  get: 'r read select',
  write: 'w put set update insert upsert',
  put: 'w write set update insert upsert',
  cas: 'compareandset compareandswap',
  delete: 'del',
  txn: 'transaction',
  add: 'broadcast sadd',
  remove: 'srem',
  contains: 'has member ismember sismember',
  acquire: 'lock trylock tryacquire',
  release: 'unlock',
  enqueue: 'enq put offer push send publish produce',
  dequeue: 'deq poll take pop receive recv consume',
  generate: 'nextid newid getid generateid',
  leader: 'elect getleader',
  sell: 'buy purchase',
};

/** The sign of each increment or decrement operation. The amount defaults to 1. */
const steps: Readonly<Record<string, number>> = {
  inc: 1,
  incr: 1,
  increment: 1,
  incrby: 1,
  incrementandget: 1,
  deposit: 1,
  dec: -1,
  decr: -1,
  decrement: -1,
  decrby: -1,
  sub: -1,
  subtract: -1,
  decrementandget: -1,
  withdraw: -1,
};

const specOperations: ReadonlySet<string> = new Set(
  specs.flatMap(({ operations }) => operations.map(({ f }) => f)),
);

/** The name that some spec uses for this operation or alias, if there is one. */
export function canonicalName(name: string): string | undefined {
  const english = inEnglish(name);
  if (specOperations.has(english)) return english;
  if (Object.hasOwn(steps, english)) return 'add';
  return Object.keys(aliases).find((word) => aliases[word]?.split(' ').includes(english));
}

/** The name that this spec uses for an operation or alias. Undefined if it has no match. */
function nameInSpec(name: string, { operations }: SequentialSpec): string | undefined {
  const has = (word: string): boolean => operations.some(({ f }) => f === word);
  if (has(name)) return name;
  const english = inEnglish(name);
  if (has(english)) return english;
  if (Object.hasOwn(steps, english) && has('add')) return 'add';
  return operations.find(({ f }) => Object.hasOwn(aliases, f) && aliases[f]?.split(' ').includes(english))?.f;
}

/** The spec's name for an operation. Increments and decrements keep their own names, which determine their sign. */
export function specNameOf(name: string, spec: SequentialSpec): string {
  return (Object.hasOwn(steps, inEnglish(name)) ? undefined : nameInSpec(name, spec)) ?? name;
}

/** The same history with some operations renamed. O(events). */
export function renamed(history: History, operations: Readonly<Record<string, string>> = {}): History {
  if (Object.keys(operations).length === 0) return history;
  const { events, reading } = history;
  const fNames = new Names();
  const ids = Array.from({ length: events.fNames.size }, (_, id) => {
    const name = events.fNames.get(id);
    return fNames.idOf((Object.hasOwn(operations, name) ? operations[name] : undefined) ?? name);
  });
  return new History({ ...events, fNames, f: events.f.map((id) => ids[id] ?? 0) }, reading);
}

/** The counter spec for a history with increments or decrements, depending on whether they return the new total. */
export function counterIn({ operations, events }: History): SequentialSpec | undefined {
  const { f, input, output, outcome, length } = operations;
  const isStep = Array.from({ length: events.fNames.size }, (_, id) =>
    Object.hasOwn(steps, inEnglish(events.fNames.get(id))),
  );
  if (!f.some((id) => isStep[id])) return undefined;
  // Redis histories mix counters with ordinary keys.
  if ([...new Set(f)].some((id) => nameInSpec(events.fNames.get(id), counter) === undefined))
    return undefined;
  for (let row = 0; row < length; row++) {
    const hasOwnOutput = isStep[f[row] ?? 0] && outcome[row] === okOutcome && output[row] !== input[row];
    if (hasOwnOutput && typeof events.values.get(output[row] ?? nullId) === 'number') return summingCounter;
  }
  return counter;
}

/** The cost of a rename. A different spelling costs less than a different word. */
function renameCost(name: string, word: string): number {
  return Number(name !== word) + Number(inEnglish(name) !== inEnglish(word));
}

/**
 * Renames a history's operations for the spec that needs the fewest changes, preferring earlier candidates. Returns
 * it unchanged if no spec has all of its operations. O(events).
 */
export function normalizeNames(history: History, candidates: readonly SequentialSpec[]): History {
  const { fNames } = history.events;
  const names = [...new Set(history.operations.f)].map((id) => fNames.get(id));
  let fewest = Infinity;
  let nearest: SequentialSpec | undefined;
  for (const spec of candidates) {
    const specNames = names.map((name) => nameInSpec(name, spec));
    const changes = specNames.includes(undefined)
      ? Infinity
      : specNames.reduce((sum, word, at) => sum + renameCost(names[at] ?? '', word ?? ''), 0);
    if (changes >= fewest) continue;
    fewest = changes;
    nearest = spec;
  }
  if (nearest === undefined || fewest === 0) return history;
  const spec = nearest;
  const counted = new History({ ...history.events, value: amounts(history) }, history.reading);
  return renamed(counted, Object.fromEntries(names.map((name) => [name, nameInSpec(name, spec) ?? name])));
}

/** The value column, with the arguments of increments and decrements replaced by signed amounts. */
function amounts({ events: { type, fNames, f, value, values } }: History): Int32Array {
  const signs = Array.from({ length: fNames.size }, (_, id) => {
    const name = inEnglish(fNames.get(id));
    return Object.hasOwn(steps, name) ? steps[name] : undefined;
  });
  if (!signs.some((sign) => sign !== undefined)) return value;
  // A withdrawal of -20 means a withdrawal of 20, not a deposit.
  const amountOf = (given: Json, sign: number): Json =>
    given === null ? sign : typeof given !== 'number' ? given : sign < 0 ? -Math.abs(given) : given;
  return value.map((id, event) => {
    const sign = signs[f[event] ?? 0];
    return sign === undefined || type[event] !== invokeType
      ? id
      : values.idOf(amountOf(values.get(id), sign));
  });
}
