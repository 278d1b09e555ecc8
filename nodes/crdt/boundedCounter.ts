/**
 * Bounded counter (Balegas et al. 2015, §3): a counter that never goes below 0. An increment gives its replica that
 * many rights to decrement, rights can be transferred between replicas, and a decrement consumes the replica's own
 * rights. Increments, decrements and transfers only grow, and each entry is written by a single replica.
 */
import {
  countMax,
  countSchema,
  exhausted,
  objectSchema,
  replicasMax,
  unsupported,
  vectorSchema,
  type DataType,
  type Mutation,
  type Operation,
  type Rejection,
} from './dataType.ts';
import { netComponents, netOf } from './pnCounter.ts';
import { countOf, maxOf, joined, singleEntry, padded, type Vector } from './vector.ts';

/** The total rights that one replica has transferred to another. */
export type Transfer = readonly [from: number, to: number, amount: number];

export interface BoundedCounterState {
  readonly values: Vector;
  readonly decrements: Vector;
  /** Sorted by `from`, then `to`. */
  readonly transfers: readonly Transfer[];
}

/** A replica's rights according to this state. Exact at that replica, except for transfers still in flight. */
export function rightsOf({ values, decrements, transfers }: BoundedCounterState, replica: number): number {
  const moved = transfers.reduce(
    (sum, [from, to, amount]) => sum + (to === replica ? amount : 0) - (from === replica ? amount : 0),
    0,
  );
  return countOf(values, replica) + moved - countOf(decrements, replica);
}

/** The delta that transfers up to `wanted` rights, or null if none can be transferred. */
export function grantRights(
  state: BoundedCounterState,
  from: number,
  to: number,
  wanted: number,
): BoundedCounterState | null {
  const amount = Math.min(rightsOf(state, from), wanted);
  const total = totalTransferred(state.transfers, from, to) + amount;
  if (amount <= 0 || total > countMax) return null;
  return { ...boundedCounter.bottom, transfers: [[from, to, total]] };
}

/** Other replicas may hold the rights, so the core waits while it requests them (escrow.ts). */
export const insufficientRights: Rejection = {
  error: 'temporarily-unavailable',
  why: "this replica's share of the counter is too small, and no other replica transferred enough in time",
};

function mutate(
  state: BoundedCounterState,
  self: number,
  operation: Operation,
): Mutation<BoundedCounterState> {
  if (operation.kind !== 'increment' && operation.kind !== 'take')
    return unsupported('bounded-counter', operation);
  const change = operation.kind === 'take' ? -operation.amount : operation.amount;
  if (change < 0 && rightsOf(state, self) < -change) return insufficientRights;
  const side = change < 0 ? 'decrements' : 'values';
  const count = countOf(state[side], self) + Math.abs(change);
  return count > countMax
    ? exhausted
    : { delta: { ...boundedCounter.bottom, [side]: singleEntry(self, count) } };
}

function totalTransferred(transfers: readonly Transfer[], from: number, to: number): number {
  return transfers.find((one) => one[0] === from && one[1] === to)?.[2] ?? 0;
}

/** The maximum for each pair of replicas; `a` itself if `b` adds nothing. */
function joinedTransfers(a: readonly Transfer[], b: readonly Transfer[]): readonly Transfer[] {
  const incoming = b.filter(([from, to, amount]) => amount > totalTransferred(a, from, to));
  if (incoming.length === 0) return a;
  const greatest = new Map<string, Transfer>();
  for (const transfer of [...a, ...incoming]) {
    const pair = `${transfer[0]} ${transfer[1]}`;
    if (transfer[2] > (greatest.get(pair)?.[2] ?? 0)) greatest.set(pair, transfer);
  }
  return [...greatest.values()].sort((one, other) => one[0] - other[0] || one[1] - other[1]);
}

function merge(a: BoundedCounterState, b: BoundedCounterState): BoundedCounterState {
  const values = joined(a.values, b.values);
  const decrements = joined(a.decrements, b.decrements);
  const transfers = joinedTransfers(a.transfers, b.transfers);
  const isSame = values === a.values && decrements === a.decrements && transfers === a.transfers;
  return isSame ? a : { values, decrements, transfers };
}

const replica = { type: 'integer', minimum: 0, maximum: replicasMax - 1 };

export const boundedCounter: DataType<BoundedCounterState> = {
  name: 'bounded-counter',
  family: 'counter',
  schema: objectSchema({
    values: vectorSchema,
    decrements: vectorSchema,
    transfers: {
      type: 'array',
      items: { type: 'array', items: [replica, replica, countSchema], minItems: 3, additionalItems: false },
    },
  }),
  bottom: { values: [], decrements: [], transfers: [] },
  merge,
  mutate,
  width: ({ values, decrements, transfers }) =>
    maxOf([values.length, decrements.length, ...transfers.map(([from, to]) => Math.max(from, to) + 1)]),
  view: (state, size) => ({
    value: netOf(state),
    components: netComponents(state, size),
    rights: padded([], size).map((_, at) => rightsOf(state, at)),
  }),
  receipt: (state) => ({ new_value: netOf(state) }),
};
