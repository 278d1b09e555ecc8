/**
 * Peels a stack's elements from the bottom up, in O(n log n).
 *
 * An element covers the moments at which it is certainly in the stack, and a moment that no element covers is free.
 * Throughout a run of covered moments, one and the same element is at the bottom, so both its push and its pop span a
 * free moment. Conversely, any such element can be put at the bottom, and the others do not depend on it. So the elements
 * have a LIFO order if and only if all of them can be peeled off in this way (Abdulla et al., "Efficient Linearizability
 * Monitoring", PLDI 2025; Lee & Mathur, "Efficient Decrease-and-Conquer Linearizability Monitoring", OOPSLA 2025).
 */
import { firstNotBelow } from '../../../history/columns/sorted.ts';
import { MinTree } from './minTree.ts';
import { none } from './scratch.ts';
import type { Element, Span, Stack } from './stackElements.ts';

/** A moment by which a leftover must be gone, so that `pop` can reach its value or find the stack empty. */
export interface Deadline {
  readonly moment: number;
  readonly pop: Span;
}

/** A leftover that is in the way of a pop, so that an open pop must have removed it. */
export interface Obstacle {
  readonly push: Span;
  /** Its deadline in the order that the peeling found, where each pop takes effect as early as it can. */
  readonly soonest: Deadline;
  /** No order at all has a later deadline. */
  readonly latest: Deadline;
}

export type Layers =
  | { readonly kind: 'ordered'; readonly obstacles: readonly Obstacle[] }
  | { readonly kind: 'never-empty'; readonly pop: Span }
  | { readonly kind: 'no-bottom'; readonly elements: readonly Element[] };

export function layersOf({ elements, leftovers, empties }: Stack): Layers {
  const cover = new Cover(elements);
  const emptyAt: Deadline[] = [];
  for (const pop of empties) {
    const moment = cover.firstFree(pop.start, pop.end);
    if (moment === none) return { kind: 'never-empty', pop };
    emptyAt.push({ moment, pop });
  }
  const obstacles = obstaclesToEmpty(leftovers, emptyAt);
  const stuck = peel(elements, leftovers, cover, (buried) => {
    const other = obstacles.get(buried.push) ?? buried;
    obstacles.set(buried.push, { ...buried, latest: earlier(buried.latest, other.latest) });
  });
  return stuck.length > 0
    ? { kind: 'no-bottom', elements: stuck }
    : { kind: 'ordered', obstacles: [...obstacles.values()] };
}

const earlier = (one: Deadline, other: Deadline | undefined): Deadline =>
  other && other.moment < one.moment ? other : one;
const lastMomentOf = (pop: Span): Deadline => ({ moment: pop.end - 1, pop });

/** The leftovers that were acknowledged before the first moment at which some pop can have found the stack empty. */
function obstaclesToEmpty(leftovers: readonly Span[], emptyAt: Deadline[]): Map<Span, Obstacle> {
  const obstacles = new Map<Span, Obstacle>();
  emptyAt.sort((a, b) => a.moment - b.moment);
  let soonest: Deadline | undefined;
  let latest: Deadline | undefined;
  for (const push of [...leftovers].sort((a, b) => b.end - a.end)) {
    while ((emptyAt.at(-1)?.moment ?? -1) >= push.end) {
      soonest = emptyAt.pop() as Deadline;
      latest = earlier(lastMomentOf(soonest.pop), latest);
    }
    if (soonest && latest) obstacles.set(push, { push, soonest, latest });
  }
  return obstacles;
}

/**
 * Returns the elements that cannot be peeled off, and reports each leftover that was pushed onto some element. Of the
 * possible bottoms, it takes the one whose pop ends last: all that is still covered must be gone by then, in any order.
 */
function peel(
  given: readonly Element[],
  leftovers: readonly Span[],
  cover: Cover,
  onBuried: (obstacle: Obstacle) => void,
): Element[] {
  const elements = [...given].sort((a, b) => b.pop.end - a.pop.end);
  const { length } = elements;
  /** Per element, how many of its two operations span no free moment; 1 after it was peeled off. */
  const blocked = new MinTree(new Int32Array(length).fill(2));
  const waiting = new Waiting([
    ...elements.map(({ push }) => push),
    ...elements.map(({ pop }) => pop),
    ...leftovers,
  ]);
  let deadlines: Omit<Obstacle, 'push'> | undefined;
  const onReached = (index: number): void => {
    if (index < 2 * length) blocked.add(index % length, (index % length) + 1, -1);
    else if (deadlines) onBuried({ push: leftovers[index - 2 * length] as Span, ...deadlines });
  };
  const onFree = (from: number, to: number): void => waiting.take(from, to, onReached);
  cover.forEachFree(onFree);
  const isPeeled = new Uint8Array(length);
  for (let at = blocked.firstAtMost(0, length, 0); at !== none; at = blocked.firstAtMost(0, length, 0)) {
    const element = elements[at] as Element;
    const { pop } = element;
    deadlines = {
      soonest: { moment: cover.firstFree(pop.start, pop.end), pop },
      latest: earlier(lastMomentOf(pop), deadlines?.latest),
    };
    isPeeled[at] = 1;
    blocked.add(at, at + 1, 1);
    cover.remove(element, onFree);
  }
  return elements.filter((_, at) => isPeeled[at] === 0);
}

/** Receives the free moments from `from` up to but not including `to`. */
type OnFree = (from: number, to: number) => void;

/** Counts the elements that cover each moment. Moments between the same two bounds of elements share a slot. */
class Cover {
  /** The first moment of each slot. */
  private readonly firsts: Int32Array;
  private readonly counts: MinTree;

  constructor(elements: readonly Element[]) {
    this.firsts = new Int32Array(2 * elements.length + 1);
    for (const [at, { push, pop }] of elements.entries()) {
      this.firsts[2 * at] = push.end;
      this.firsts[2 * at + 1] = pop.start;
    }
    const counts = new Int32Array(this.firsts.sort().length);
    for (const { push, pop } of elements) {
      const [from, to] = [this.slotOf(push.end), this.slotOf(pop.start)];
      counts[from] = (counts[from] as number) + 1;
      counts[to] = (counts[to] as number) - 1;
    }
    for (let slot = 1; slot < counts.length; slot++)
      counts[slot] = (counts[slot] as number) + (counts[slot - 1] as number);
    this.counts = new MinTree(counts);
  }

  /** The first free moment from `from` up to but not including `to`, or `none`. */
  firstFree(from: number, to: number): number {
    const slot = this.counts.firstAtMost(this.slotOf(from), this.slotOf(to - 1) + 1, 0);
    return slot === none ? none : Math.max(from, this.firsts[slot] as number);
  }

  /** Removes an element, and reports the moments that only it covered. */
  remove({ push, pop }: Element, onFree: OnFree): void {
    const [from, to] = [this.slotOf(push.end), this.slotOf(pop.start)];
    this.counts.add(from, to, -1);
    this.forEachFree(onFree, from, to);
  }

  forEachFree(onFree: OnFree, fromSlot = 0, toSlot = this.firsts.length): void {
    const { counts, firsts } = this;
    for (let slot = counts.firstAtMost(fromSlot, toSlot, 0); slot !== none;) {
      onFree(firsts[slot] as number, firsts[slot + 1] ?? Infinity);
      slot = counts.firstAtMost(slot + 1, toSlot, 0);
    }
  }

  private slotOf(moment: number): number {
    return firstNotBelow(this.firsts, moment + 1) - 1;
  }
}

/** Operations that wait for one of their moments to become free. */
class Waiting {
  private readonly spans: readonly Span[];
  /** Indices into `spans`, sorted by start. */
  private readonly byStart: number[];
  private readonly starts: number[];
  /** Minus the end of each operation, and 0 once it was taken. */
  private readonly ends: MinTree;

  constructor(spans: readonly Span[]) {
    const spanAt = (index: number): Span => spans[index] as Span;
    this.spans = spans;
    this.byStart = spans.map((_, index) => index).sort((a, b) => spanAt(a).start - spanAt(b).start);
    this.starts = this.byStart.map((index) => spanAt(index).start);
    this.ends = new MinTree(this.byStart.map((index) => -spanAt(index).end));
  }

  /** Reports, once each, the operations that span one of the moments from `from` up to but not including `to`. */
  take(from: number, to: number, onReached: (index: number) => void): void {
    const started = firstNotBelow(this.starts, to);
    for (let at = this.ends.firstAtMost(0, started, -from - 1); at !== none;) {
      const index = this.byStart[at] as number;
      this.ends.add(at, at + 1, (this.spans[index] as Span).end);
      onReached(index);
      at = this.ends.firstAtMost(at + 1, started, -from - 1);
    }
  }
}
