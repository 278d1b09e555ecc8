/**
 * Tracks target states, the last operation that depends on each, and the states that lead to them.
 *
 * A target is a state that some operation needs or avoids. If operations only overwrite the state, each state leads
 * only to itself. If some operations extend it, a state leads to every state whose path starts with its own. Those
 * are adjacent when sorted by path, so each state maps to a range of targets, and its last dependent operation is a
 * range maximum.
 */
import { firstWhere } from '../../history/columns/sorted.ts';
import { dead, none, type Automaton } from './automaton.ts';
import { resized, zeros } from '../graph/arrays.ts';

/** No operation depends on the state. */
export const noDependent = -1;
const notComputed = -2;
const empty = new Int32Array(0);

export class Targets {
  /** Whether any operation extends the current state. */
  readonly grows: boolean;
  /** Number of states at the time the targets were collected. */
  readonly stateCount: number;
  private readonly automaton: Automaton;
  /** Per state, its index among the targets sorted by path, or `none`. Used only if states grow. */
  private readonly place: Int32Array;
  /** The sorted paths of the targets. Empty unless states grow. */
  private paths: readonly string[] = [];
  /**
   * A max segment tree of the last dependent operation per target, with its leaves at offset `leaves`. If states do
   * not grow, a plain array indexed by state.
   */
  private readonly maxima: Int32Array;
  private readonly leaves: number;
  /** Per state, the range of targets that it leads to. Computed lazily. */
  private low = empty;
  private high = empty;

  /**
   * `targetStates` lists the target states, possibly with duplicates, and is used only if states grow. O(n log n) in its
   * length.
   */
  constructor(automaton: Automaton, targetStates: Int32Array, grows: boolean) {
    this.automaton = automaton;
    this.grows = grows;
    this.stateCount = automaton.stateCount;
    this.place = grows ? zeros(this.stateCount).fill(none) : empty;
    if (grows) this.sort(targetStates);
    this.leaves = grows ? this.paths.length : this.stateCount;
    this.maxima = zeros(grows ? 2 * this.leaves : this.leaves).fill(noDependent);
  }

  /** Records that operation `number` depends on the state. */
  addDependent(state: number, number: number): void {
    if (!this.grows) {
      if ((this.maxima[state] as number) < number) this.maxima[state] = number;
      return;
    }
    for (let at = this.leaves + (this.place[state] as number); at >= 1; at >>= 1)
      this.maxima[at] = Math.max(this.maxima[at] as number, number);
  }

  /** The number of the last operation that depends on a state that this one leads to, or `noDependent`. */
  lastDependent(state: number): number {
    if (state === dead) return noDependent;
    if (!this.grows) return this.maxima[state] ?? noDependent;
    this.find(state);
    let last = noDependent;
    let low = (this.low[state] as number) + this.leaves;
    let high = (this.high[state] as number) + this.leaves;
    for (; low < high; low >>= 1, high >>= 1) {
      if (low & 1) last = Math.max(last, this.maxima[low++] as number);
      if (high & 1) last = Math.max(last, this.maxima[--high] as number);
    }
    return last;
  }

  /** Whether the state equals the target or can grow into it. */
  leadsTo(state: number, target: number): boolean {
    if (state === target) return true;
    if (!this.grows || state === dead) return false;
    this.find(state);
    const place = this.place[target] as number;
    return (this.low[state] as number) <= place && place < (this.high[state] as number);
  }

  /** The half-open range of target indices that the state leads to. */
  rangeOf(state: number): readonly [low: number, high: number] {
    this.find(state);
    return [this.low[state] as number, this.high[state] as number];
  }

  placeOf(target: number): number {
    return this.place[target] as number;
  }

  private sort(targetStates: Int32Array): void {
    const states = [...new Set(targetStates)];
    const sorted = states.map((state) => ({ state, path: this.automaton.pathOf(state) }));
    sorted.sort((a, b) => (a.path < b.path ? -1 : a.path > b.path ? 1 : 0));
    for (const [place, { state }] of sorted.entries()) this.place[state] = place;
    this.paths = sorted.map(({ path }) => path);
  }

  private find(state: number): void {
    if (state >= this.low.length) {
      const known = this.low.length;
      const length = Math.max(2 * known, state + 1);
      this.low = resized(this.low, length).fill(notComputed, known);
      this.high = resized(this.high, length);
    }
    if (this.low[state] !== notComputed) return;
    if (!this.automaton.spec.pathOf) {
      // Without paths, assume that every state leads to every target.
      this.low[state] = 0;
      this.high[state] = this.paths.length;
      return;
    }
    const path = this.automaton.pathOf(state);
    this.low[state] = this.firstPath((other) => other >= path);
    this.high[state] = this.firstPath((other) => other > path && !other.startsWith(path));
  }

  /** The first index whose path satisfies `holds`, which must be monotonic over the sorted paths. */
  private firstPath(holds: (path: string) => boolean): number {
    return firstWhere(this.paths.length, (at) => holds(this.paths[at] as string));
  }
}
