/**
 * A dot store with a causal context, the set of dots that a replica has seen (Bieniusa et al. 2012, §4; Almeida et
 * al. 2018, §7). A dot that is in the context but not in the store has been removed, so no tombstones are needed. A
 * replica derives its next dot from its highest one in the context, so dots are unique without a separate counter.
 */
import type { JsonSchema } from '../kernel/model.ts';
import type { Json } from '../../harness/base/json.ts';
import { countMax, objectSchema, replicasMax, vectorSchema } from './dataType.ts';
import { countOf, maxOf, joined, singleEntry, type Vector } from './vector.ts';

export type Dot = readonly [replica: number, counter: number];
export type DottedValue = readonly [replica: number, counter: number, value: Json];

/** All dots up to `vector`, plus the `cloud` of non-contiguous dots, which deltas need. */
export interface Context {
  readonly vector: Vector;
  readonly cloud: readonly Dot[];
}

export interface Dotted {
  /** The current values, sorted by dot. */
  readonly dots: readonly DottedValue[];
  readonly context: Context;
}

export const emptyContext: Context = { vector: [], cloud: [] };
export const emptyDotted: Dotted = { dots: [], context: emptyContext };

const dotItems: readonly JsonSchema[] = [
  { type: 'integer', minimum: 0, maximum: replicasMax - 1 },
  { type: 'integer', minimum: 1, maximum: countMax },
];
/** The schema of a state whose values match `value`. */
export function dottedSchema(value: JsonSchema): JsonSchema {
  const tuple = (items: readonly JsonSchema[]): JsonSchema => ({
    type: 'array',
    items,
    minItems: items.length,
    additionalItems: false,
  });
  return objectSchema({
    dots: { type: 'array', items: tuple([...dotItems, value]) },
    context: objectSchema({ vector: vectorSchema, cloud: { type: 'array', items: tuple(dotItems) } }),
  });
}

/** Returns a membership test for the context. Building it is O(cloud). */
function seenIn({ vector, cloud }: Context): (dot: Dot) => boolean {
  const names = new Set(cloud.map(nameOf));
  return (dot) => dot[1] <= countOf(vector, dot[0]) || names.has(nameOf(dot));
}

export const dotOf = ([replica, counter]: DottedValue): Dot => [replica, counter];
const nameOf = ([replica, counter]: Dot): string => `${replica}.${counter}`;
const compareDots = (a: Dot, b: Dot): number => a[0] - b[0] || a[1] - b[1];

/**
 * The union of two contexts, with contiguous dots moved from the cloud to the vector; `a` itself if `b` adds nothing.
 */
export function joinedContexts(a: Context, b: Context): Context {
  const seen = seenIn(a);
  const hasAll = b.vector.every((count, replica) => count <= countOf(a.vector, replica));
  if (hasAll && b.cloud.every(seen)) return a;
  let vector = joined(a.vector, b.vector);
  const cloud: Dot[] = [];
  const dots = new Map([...a.cloud, ...b.cloud].map((dot) => [nameOf(dot), dot]));
  for (const [replica, counter] of [...dots.values()].sort(compareDots)) {
    const known = countOf(vector, replica);
    if (counter === known + 1) vector = joined(vector, singleEntry(replica, counter));
    else if (counter > known) cloud.push([replica, counter]);
  }
  return { vector, cloud };
}

/** The context that contains exactly these dots. */
export function contextOf(dots: readonly Dot[]): Context {
  return joinedContexts(emptyContext, { vector: [], cloud: dots });
}

/** The next unused dot of this replica. */
export function nextDot({ context: { vector, cloud } }: Dotted, self: number): Dot {
  const own = cloud.filter(([replica]) => replica === self).map(([, counter]) => counter);
  return [self, Math.max(countOf(vector, self), ...own) + 1];
}

/**
 * The causal join. It keeps a dot if both sides have it, or if one has it and the other has not seen it. O(n log n).
 * External programs may send a dot that is missing from its context; it counts as seen.
 */
export function mergedDots(a: Dotted, b: Dotted): Dotted {
  const theirs = joinedContexts(b.context, contextOf(b.dots.map(dotOf)));
  const [seenByA, seenByB] = [seenIn(a.context), seenIn(theirs)];
  const inB = new Map(b.dots.map((dot) => [nameOf(dotOf(dot)), dot]));
  const kept: DottedValue[] = [];
  for (const dot of a.dots) {
    const name = nameOf(dotOf(dot));
    const counterpart = inB.get(name);
    if (counterpart !== undefined) kept.push(greater(dot, counterpart));
    else if (!seenByB(dotOf(dot))) kept.push(dot);
  }
  const incoming = [...inB.values()].filter((dot) => !seenByA(dotOf(dot)));
  const context = joinedContexts(a.context, theirs);
  const isSame =
    context === a.context &&
    incoming.length === 0 &&
    kept.length === a.dots.length &&
    kept.every((dot, at) => dot === a.dots[at]);
  if (isSame) return a;
  return {
    dots: [...kept, ...incoming].sort((one, other) => compareDots(dotOf(one), dotOf(other))),
    context,
  };
}

/** A dot has one value. If an external program gives it another, this tie-break still ensures convergence. */
function greater(a: DottedValue, b: DottedValue): DottedValue {
  return JSON.stringify(b[2]) > JSON.stringify(a[2]) ? b : a;
}

/** The number of replicas that a state refers to. */
export function widthOfDotted({ dots, context: { vector, cloud } }: Dotted): number {
  return maxOf([vector.length, ...[...dots, ...cloud].map(([replica]) => replica + 1)]);
}

/** The delta that stores `value` under a new dot, and removes the `replaced` dots. */
export function replacementDelta(
  state: Dotted,
  self: number,
  value: Json,
  replaced: readonly DottedValue[],
): Dotted {
  const dot = nextDot(state, self);
  return {
    dots: [[...dot, value]],
    context: contextOf([dot, ...replaced.map(dotOf)]),
  };
}
