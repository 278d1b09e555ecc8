/**
 * Brute-force oracles for the isolation levels that are defined by phenomena: they try every version order of every
 * key. Practical for about five transactions. `everyOrder.ts` covers the levels that guarantee a total order.
 */
import { operationsOf, type Op } from '../../../../harness/contract/event.ts';
import type { Json } from '../../../../harness/base/json.ts';
import type { Micro } from './databases.ts';

export interface Txn {
  readonly id: number;
  readonly process: number;
  readonly start: number;
  /** Infinity when it is open. */
  readonly end: number;
  readonly isOk: boolean;
  readonly micros: readonly Micro[];
  readonly value: Json;
}

/** Which transactions must come before which. */
export type Precedence = (a: Txn, b: Txn) => boolean;

export const noPrecedence: Precedence = () => false;
export const sessionPrecedence: Precedence = (a, b) => a.process === b.process && a.start < b.start;
export const realtimePrecedence: Precedence = (a, b) => a.end < b.start;

/** The transactions that happened, or may have. */
export function txnsOf(history: readonly Op[]): Txn[] {
  return operationsOf(history).flatMap(({ invocation, completion }, id) => {
    if (completion?.type === 'fail') return [];
    const isOk = completion?.type === 'ok';
    const value = isOk ? completion.value : invocation.value;
    const process = invocation.process as number;
    const end = isOk ? completion.index : Infinity;
    return [{ id, process, start: invocation.index, end, isOk, micros: value as unknown as Micro[], value }];
  });
}

/** What a key holds after a write. */
export function written(held: Json, [f, , value]: Micro): Json {
  return f === 'append' ? [...((held ?? []) as readonly Json[]), value] : value;
}

/** An empty list is the same as none. */
export const isSame = (a: Json, b: Json): boolean => JSON.stringify(a ?? []) === JSON.stringify(b ?? []);

const keysWritten = ({ micros }: Txn): Set<string> =>
  new Set(micros.flatMap(([f, key]) => (f === 'r' ? [] : [key])));

function* permutations<T>(items: readonly T[]): Generator<readonly T[]> {
  if (items.length === 0) yield [];
  for (const [at, first] of items.entries())
    for (const rest of permutations([...items.slice(0, at), ...items.slice(at + 1)])) yield [first, ...rest];
}

function* product<T>(choices: readonly (readonly T[])[]): Generator<readonly T[]> {
  const [first, ...others] = choices;
  if (!first) yield [];
  else for (const item of first) for (const rest of product(others)) yield [item, ...rest];
}

function* subsets<T>(items: readonly T[]): Generator<readonly T[]> {
  for (let bits = 0; bits < 1 << items.length; bits++) yield items.filter((_, at) => (bits >> at) % 2 === 1);
}

export type Phenomena = 'G1' | 'G2-item';

/**
 * Adya's levels: whether some version order avoids G0 and G1 (uncommitted reads, and cycles of ww and wr edges). With
 * `G2-item`, it must also avoid cycles that include rw edges.
 */
export function avoids(phenomena: Phenomena, txns: readonly Txn[]): boolean {
  const open = txns.filter(({ isOk }) => !isOk);
  const completed = txns.filter(({ isOk }) => isOk);
  for (const seen of subsets(open)) if (avoidsWith(phenomena, [...completed, ...seen])) return true;
  return false;
}

/** The order in which transactions installed their versions of one key. */
type VersionOrder = readonly Txn[];

function avoidsWith(phenomena: Phenomena, txns: readonly Txn[]): boolean {
  const keys = [...new Set(txns.flatMap(({ micros }) => micros.map(([, key]) => key)))];
  const orders = keys.map((key) => [...permutations(txns.filter((txn) => keysWritten(txn).has(key)))]);
  for (const chosen of product<VersionOrder>(orders)) {
    const edges: [Txn, Txn][] = [];
    const fits = keys.every((key, at) => dependencies(key, chosen[at] ?? [], txns, phenomena, edges));
    if (fits && isAcyclic(txns, edges)) return true;
  }
  return false;
}

/** Adds the dependencies of one key. Returns false if some read saw no committed version. */
function dependencies(
  key: string,
  order: VersionOrder,
  txns: readonly Txn[],
  phenomena: Phenomena,
  edges: [Txn, Txn][],
): boolean {
  const states: Json[] = [null];
  for (const txn of order) {
    let held = states.at(-1) ?? null;
    for (const micro of txn.micros) if (micro[0] !== 'r' && micro[1] === key) held = written(held, micro);
    states.push(held);
  }
  for (const [at, txn] of order.entries()) if (order[at + 1]) edges.push([txn, order[at + 1] as Txn]);
  return txns.filter(({ isOk }) => isOk).every((txn) => reads(key, txn, order, states, phenomena, edges));
}

function reads(
  key: string,
  txn: Txn,
  order: VersionOrder,
  states: readonly Json[],
  phenomena: Phenomena,
  edges: [Txn, Txn][],
): boolean {
  const own: Micro[] = [];
  for (const [at, micro] of txn.micros.entries()) {
    if (micro[1] !== key) continue;
    // An element cannot be read before it is appended.
    const later = txn.micros.slice(at).filter(([f, on]) => f === 'append' && on === key);
    if (Array.isArray(micro[2]) && later.some(([, , value]) => (micro[2] as readonly Json[]).includes(value)))
      return false;
    if (micro[0] !== 'r') {
      own.push(micro);
      continue;
    }
    const version = states.findIndex((state) => isSame(state, micro[2]));
    if (own.length === 0) {
      if (version < 0 || order[version - 1] === txn) return false;
      const [writer, next] = [order[version - 1], order[version]];
      if (writer) edges.push([writer, txn]);
      if (phenomena === 'G2-item' && next && next !== txn) edges.push([txn, next]);
    } else if (!isOwnState(txn, own, order, states, micro[2]) && (version < 0 || order[version - 1] === txn))
      return false;
  }
  return true;
}

/**
 * Whether a transaction saw one of its own writes to the key. Seeing an older one only violates internal consistency.
 */
function isOwnState(
  txn: Txn,
  own: readonly Micro[],
  order: VersionOrder,
  states: readonly Json[],
  seen: Json,
): boolean {
  let held = states[order.indexOf(txn)] ?? null;
  return own.some((micro) => {
    held = written(held, micro);
    return isSame(held, seen);
  });
}

function isAcyclic(txns: readonly Txn[], edges: readonly (readonly [Txn, Txn])[]): boolean {
  let left = [...txns];
  for (;;) {
    const free = left.filter((txn) => !edges.some(([from, to]) => to === txn && left.includes(from)));
    if (free.length === 0) return left.length === 0;
    left = left.filter((txn) => !free.includes(txn));
  }
}
