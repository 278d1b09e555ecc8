/** Classic bugs of hand-written CRDTs, planted with `--bug NAME`. Each overrides one rule from rules.ts. */
import { bugsOf, type Bug } from '../kernel/bugs.ts';
import type { Operation } from './dataType.ts';
import type { AnyType, State } from './dataTypes.ts';
import {
  contextOf,
  dotOf,
  joinedContexts,
  mergedDots,
  type Context,
  type Dot,
  type Dotted,
} from './dotted.ts';
import type { PnCounterState } from './pnCounter.ts';
import { correctRules, type Applied, type Rules } from './rules.ts';
import { countOf, type Vector } from './vector.ts';

function addVectors(a: Vector, b: Vector): Vector {
  return Array.from({ length: Math.max(a.length, b.length) }, (_, at) => countOf(a, at) + countOf(b, at));
}

/** Sums the entries instead of taking their maximum. */
function mergedByAdding(type: AnyType, local: State, remote: State): State {
  if (type.family !== 'counter') return correctRules.merge(type, local, remote);
  const [mine, theirs] = [local as PnCounterState, remote as PnCounterState];
  const values = addVectors(mine.values, theirs.values);
  return type.name === 'g-counter'
    ? { values }
    : { ...mine, values, decrements: addVectors(mine.decrements, theirs.decrements) };
}

/** The amount that an operation subtracts from a PN-counter. */
function decrementOf(type: AnyType, operation: Operation): number {
  if (type.name !== 'pn-counter') return 0;
  if (operation.kind === 'take') return operation.amount;
  return operation.kind === 'increment' ? -operation.amount : 0;
}

/** Lowers the replica's entry in `values`, and leaves `decrements` empty. */
function appliedInOneMap(type: AnyType, state: State, self: number, operation: Operation): Applied | null {
  const taken = decrementOf(type, operation);
  if (taken <= 0) return null;
  const { values, decrements } = state as PnCounterState;
  const lowered = Array.from({ length: Math.max(values.length, self + 1) }, (_, at) =>
    Math.max(0, countOf(values, at) - (at === self ? taken : 0)),
  );
  const after: PnCounterState = { values: lowered, decrements };
  return { state: after, delta: after };
}

/** Removes these dots from the context. O(all dots ever seen), which is acceptable for a planted bug. */
function withoutDots({ vector, cloud }: Context, forgotten: readonly Dot[]): Context {
  const all = vector.flatMap((count, replica) =>
    Array.from({ length: count }, (_, at): Dot => [replica, at + 1]),
  );
  const isKept = ([replica, counter]: Dot): boolean =>
    !forgotten.some((dot) => dot[0] === replica && dot[1] === counter);
  return contextOf([...all, ...cloud].filter(isKept));
}

/** Removes the element without keeping its dots in the context. */
function removedWithoutDots(type: AnyType, state: State, operation: Operation): Applied | null {
  if (type.name !== 'or-set' || operation.kind !== 'remove') return null;
  const { dots, context } = state as Dotted;
  const removed = dots.filter(([, , element]) => element === operation.element);
  if (removed.length === 0) return null;
  const after: Dotted = {
    dots: dots.filter((dot) => !removed.includes(dot)),
    context: withoutDots(context, removed.map(dotOf)),
  };
  return { state: after, delta: after };
}

/** Resets this replica's counter to its highest surviving dot. */
function withOwnDotsForgotten(state: State, self: number): State {
  if (!('dots' in state)) return state;
  const { dots, context } = state;
  const last = Math.max(0, ...dots.flatMap(([replica, counter]) => (replica === self ? [counter] : [])));
  const vector = context.vector.map((count, replica) => (replica === self ? last : count));
  return { dots, context: { ...context, vector } };
}

/** Keeps the siblings of both sides, even those that have been overwritten. */
function mergedKeepingAll(type: AnyType, local: State, remote: State): State {
  if (type.name !== 'mv-register') return correctRules.merge(type, local, remote);
  const [mine, theirs] = [local as Dotted, remote as Dotted];
  const context = joinedContexts(mine.context, theirs.context);
  const emptyContext = { vector: [], cloud: [] };
  const { dots } = mergedDots(
    { dots: mine.dots, context: emptyContext },
    { dots: theirs.dots, context: emptyContext },
  );
  return { dots: [...new Map(dots.map((dot) => [`${dot[0]}.${dot[1]}`, dot])).values()], context };
}

const bugs: readonly Bug<Rules>[] = [
  {
    name: 'merge-adds',
    mistake: 'merging counters sums their entries instead of taking the maximum',
    revealedBy:
      'the merges-invent-nothing and replica-counter-bounds checks fail as soon as a state is merged twice',
    needs: { options: { type: ['g-counter', 'pn-counter', 'bounded-counter'] } },
    rules: { merge: mergedByAdding },
  },
  {
    name: 'decrements-in-same-map',
    mistake: "a decrement lowers the replica's own count, although merges keep the higher count",
    revealedBy:
      'the states-inflate and no-lost-writes checks fail when a merge undoes a decrement (type=pn-counter)',
    options: { type: 'pn-counter' },
    needs: { options: { type: ['pn-counter'] } },
    rules: {
      apply: (type, state, self, operation) =>
        appliedInOneMap(type, state, self, operation) ?? correctRules.apply(type, state, self, operation),
    },
  },
  {
    name: 'counter-not-durable',
    mistake: 'a replica journals what it receives, but not its own updates',
    revealedBy: 'the states-inflate and no-lost-writes checks fail when nodes are killed',
    needs: { options: { durable: ['on'] }, fault: 'crashes' },
    rules: { deltasToJournal: () => [] },
  },
  {
    name: 'remove-unseen',
    mistake: 'a remove deletes the element without recording which adds it cancels',
    revealedBy:
      'the states-inflate and set-full checks fail when peers bring a removed element back (type=or-set)',
    options: { type: 'or-set' },
    needs: { options: { type: ['or-set'] } },
    rules: {
      apply: (type, state, self, operation) =>
        removedWithoutDots(type, state, operation) ?? correctRules.apply(type, state, self, operation),
    },
  },
  {
    name: 'dot-reused-after-restart',
    mistake: 'after a restart, a replica reuses the ids (dots) of elements that were removed',
    revealedBy:
      'the states-inflate, stamps-are-unique and set-full checks fail when nodes are killed (type=or-set)',
    options: { type: 'or-set' },
    needs: { options: { type: ['or-set', 'mv-register'], durable: ['on'] }, fault: 'crashes' },
    rules: { recovered: withOwnDotsForgotten },
  },
  {
    name: 'lww-by-arrival',
    mistake: 'an incoming value replaces the local one regardless of timestamps',
    revealedBy: 'the states-inflate and convergence checks fail (type=lww-register)',
    options: { type: 'lww-register' },
    needs: { options: { type: ['lww-register'] } },
    rules: {
      merge: (type, local, remote) =>
        type.name === 'lww-register' ? remote : correctRules.merge(type, local, remote),
    },
  },
  {
    name: 'mv-keeps-dominated',
    mistake: 'a merge keeps values that one side has already overwritten',
    revealedBy: 'the states-inflate and only-concurrent checks fail (type=mv-register)',
    options: { type: 'mv-register' },
    needs: { options: { type: ['mv-register'] } },
    rules: { merge: mergedKeepingAll },
  },
  {
    name: 'escrow-without-transfer-record',
    mistake: 'a replica gives part of its share to a peer without deducting it from its own share',
    revealedBy:
      'the never-below-zero, merges-invent-nothing and never-oversold checks fail (type=bounded-counter)',
    options: { type: 'bounded-counter' },
    // A share is given away only when another runs out.
    needs: { options: { type: ['bounded-counter'] }, workloadDefault: 'inventory' },
    rules: { recordsTransfers: false },
  },
  {
    name: 'delta-dropped-on-loss',
    mistake: 'a delta is discarded once it is sent, without waiting for an acknowledgement',
    revealedBy: 'the kept-is-there and convergence checks fail when messages are lost (sync=delta)',
    options: { sync: 'delta' },
    needs: { options: { sync: ['delta'] } },
    rules: { ackedAfter: (kept, { through }) => Math.max(kept ?? 0, through) },
  },
];

export const { bugSpecs, rulesOf } = bugsOf('crdt', correctRules, bugs);
