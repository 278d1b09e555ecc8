/**
 * Brute-force definitions of the levels: they try every subset of the open operations, every causal order and every
 * total order. Practical for about seven operations. Sources: Lamport 1979 (sequential), Lipton & Sandberg 1988
 * (PRAM), Bouajjani et al., POPL 2017, section 2 (CC, CCv, CM).
 */
import type { Op } from '../../../../harness/contract/event.ts';
import { operationsOf } from '../../../../harness/contract/event.ts';
import type { Json } from '../../../../harness/base/json.ts';

export interface Access {
  readonly session: number;
  readonly key: string;
  /** The value that it saw; undefined for a blind write. */
  readonly seen?: Json;
  /** The value that it wrote; undefined for a read. */
  readonly left?: Json;
  readonly isOpen: boolean;
}

/**
 * The relevant operations of a history. An open operation that is not the last of its process gets its own session.
 */
export function accessesOf(history: readonly Op[]): Access[] {
  const accesses: Access[] = [];
  const kept = operationsOf(history).filter(({ invocation, completion }) => {
    const isOpen = completion?.type !== 'ok';
    return completion?.type !== 'fail' && !(isOpen && isReading(invocation));
  });
  for (const [at, { invocation, completion }] of kept.entries()) {
    const { f, key = '', process, value } = invocation;
    const isOpen = completion?.type !== 'ok';
    const isLast = !kept.slice(at + 1).some((later) => later.invocation.process === process);
    const session = isOpen && !isLast ? 1000 + at : (process as number);
    const pair = value as readonly Json[];
    if (f === 'cas' && isReading(invocation)) accesses.push({ session, key, seen: pair[0] ?? null, isOpen });
    else if (f === 'read') accesses.push({ session, key, seen: completion?.value ?? null, isOpen });
    else if (f === 'write') accesses.push({ session, key, left: value, isOpen });
    else accesses.push({ session, key, seen: pair[0] ?? null, left: pair[1] ?? null, isOpen });
  }
  return accesses;
}

/** A cas from a value to itself is a read of it. */
function isReading({ f, value }: Op): boolean {
  return f === 'read' || (f === 'cas' && Array.isArray(value) && value[0] === value[1]);
}

type Relation = readonly (readonly boolean[])[];

/** Whether the property holds for some choice of which open operations took effect. */
export function happens(
  accesses: readonly Access[],
  property: (accesses: readonly Access[]) => boolean,
): boolean {
  const open = accesses.flatMap(({ isOpen }, at) => (isOpen ? [at] : []));
  for (let chosen = 0; chosen < 2 ** open.length; chosen++) {
    const isOut = (at: number): boolean => open.includes(at) && ((chosen >> open.indexOf(at)) & 1) === 0;
    if (property(accesses.filter((_, at) => !isOut(at)))) return true;
  }
  return false;
}

export function sessionOrder(accesses: readonly Access[]): Relation {
  return accesses.map((a, i) => accesses.map((b, j) => a.session === b.session && i < j));
}

/** Whether these operations have an order that extends `before` and in which every checked read is correct. */
export function hasOrder(
  accesses: readonly Access[],
  members: readonly number[],
  before: Relation,
  isChecked: (at: number) => boolean,
): boolean {
  const search = (left: readonly number[], values: ReadonlyMap<string, Json>): boolean => {
    if (left.length === 0) return true;
    return left.some((at) => {
      if (left.some((other) => before[other]?.[at])) return false;
      const { key, seen, left: leaves } = accesses[at] as Access;
      if (isChecked(at) && seen !== undefined && (values.get(key) ?? null) !== seen) return false;
      const next = leaves === undefined ? values : new Map([...values, [key, leaves]]);
      return search(
        left.filter((other) => other !== at),
        next,
      );
    });
  };
  return search(members, new Map());
}

const all = (accesses: readonly Access[]): number[] => accesses.map((_, at) => at);

export function isSequential(accesses: readonly Access[]): boolean {
  return happens(accesses, (real) => hasOrder(real, all(real), sessionOrder(real), () => true));
}

export function isPram(accesses: readonly Access[]): boolean {
  return happens(accesses, (real) =>
    [...new Set(real.map(({ session }) => session))].every((session) => {
      const isOwn = (at: number): boolean => real[at]?.session === session;
      const members = all(real).filter((at) => isOwn(at) || real[at]?.left !== undefined);
      return hasOrder(real, members, sessionOrder(real), isOwn);
    }),
  );
}

/** The causal orders to try. With unique writes, `leastOrder` is enough; `everyOrder` tries them all. */
export type CausalOrders = (accesses: readonly Access[]) => Iterable<Relation>;

export function isCausal(
  level: 'cc' | 'ccv' | 'cm',
  accesses: readonly Access[],
  orders: CausalOrders,
): boolean {
  return happens(accesses, (real) => {
    for (const order of orders(real)) if (explains(level, real, order)) return true;
    return false;
  });
}

function explains(level: 'cc' | 'ccv' | 'cm', accesses: readonly Access[], order: Relation): boolean {
  if (level === 'ccv') return isConvergent(accesses, order);
  return all(accesses).every((at) => {
    const past = all(accesses).filter((other) => other === at || order[other]?.[at]);
    const isChecked = (other: number): boolean =>
      other === at || (level === 'cm' && accesses[other]?.session === accesses[at]?.session && other < at);
    return hasOrder(accesses, past, order, isChecked);
  });
}

/**
 * Whether some total order extends the causal order such that each read returns the last write in its causal past.
 */
function isConvergent(accesses: readonly Access[], order: Relation): boolean {
  const explainsReads = (arbitration: readonly number[]): boolean =>
    accesses.every(({ key, seen }, at) => {
      if (seen === undefined) return true;
      const visible = arbitration.filter(
        (other) => order[other]?.[at] && accesses[other]?.key === key && accesses[other]?.left !== undefined,
      );
      const last = visible.at(-1);
      return (last === undefined ? null : accesses[last]?.left) === seen;
    });
  const search = (done: readonly number[], left: readonly number[]): boolean =>
    left.length === 0
      ? explainsReads(done)
      : left.some(
          (at) =>
            !left.some((other) => order[other]?.[at]) &&
            search(
              [...done, at],
              left.filter((other) => other !== at),
            ),
        );
  return search(
    [],
    all(accesses).filter((at) => accesses[at]?.left !== undefined),
  );
}

function closed(relation: readonly (readonly boolean[])[]): boolean[][] {
  const result = relation.map((row) => [...row]);
  for (const k of result.keys())
    for (const row of result)
      if (row[k]) for (const [j, reaches] of (result[k] ?? []).entries()) if (reaches) row[j] = true;
  return result;
}

const isAcyclic = (relation: Relation): boolean => relation.every((row, at) => !row[at]);

/**
 * The closure of session order and reads-from, which every causal order contains if values are unique. Empty if it is
 * cyclic.
 */
export const leastOrder: CausalOrders = (accesses) => {
  const order = closed(
    accesses.map((a, i) =>
      accesses.map(
        (b, j) =>
          (a.session === b.session && i < j) ||
          (i !== j && a.key === b.key && a.left !== undefined && a.left === b.seen),
      ),
    ),
  );
  return isAcyclic(order) ? [order] : [];
};

const partialOrders = new Map<number, readonly Relation[]>();

/** The strict partial orders of the first `count` numbers. */
function partialOrdersOf(count: number): readonly Relation[] {
  const known = partialOrders.get(count);
  if (known) return known;
  const numbers = Array.from({ length: count }, (_, at) => at);
  const pairs = numbers.flatMap((i) => numbers.flatMap((j) => (i === j ? [] : [[i, j] as const])));
  const found: Relation[] = [];
  for (let chosen = 0; chosen < 2 ** pairs.length; chosen++) {
    const order = numbers.map(() => numbers.map(() => false));
    for (const [bit, [i, j]] of pairs.entries()) if ((chosen >> bit) & 1) (order[i] as boolean[])[j] = true;
    if (JSON.stringify(closed(order)) === JSON.stringify(order) && isAcyclic(order)) found.push(order);
  }
  partialOrders.set(count, found);
  return found;
}

/** Every strict partial order that contains session order. Practical for at most four operations. */
export const everyOrder: CausalOrders = (accesses) => {
  const session = sessionOrder(accesses);
  const keepsSessions = (order: Relation): boolean =>
    session.every((row, i) => row.every((is, j) => !is || order[i]?.[j]));
  return partialOrdersOf(accesses.length).filter(keepsSessions);
};
