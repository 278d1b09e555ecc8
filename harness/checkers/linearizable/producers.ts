/**
 * Indexes the producers of each target state: the operations that leave it, or leave a state that can grow into it.
 */
import { zeros } from '../graph/arrays.ts';
import { groupBy } from '../graph/groups.ts';
import { none, type Automaton } from './automaton.ts';
import type { OpenGroups } from './openGroups.ts';
import type { Targets } from './targets.ts';
import type { Window } from './window.ts';

export class Producers {
  /**
   * Per state, the offset in `numbers` of the mandatory operations that leave it (ascending), plus one final entry.
   */
  readonly numbersAt: Int32Array;
  readonly numbers: Int32Array;
  /** The same for groups of open operations. */
  readonly groupsAt: Int32Array;
  readonly groups: Int32Array;
  /**
   * Per target, the nearest produced state that leads to it (`nearest`). `farther` links each such state to the next.
   */
  readonly nearest: Int32Array;
  readonly farther: Int32Array;

  constructor(window: Window, open: OpenGroups, automaton: Automaton, targets: Targets) {
    // States discovered later are never targets.
    const states = targets.stateCount;
    [this.numbersAt, this.numbers] = byState(window.code, window.count, automaton, states);
    [this.groupsAt, this.groups] = byState(open.code, open.count, automaton, states);
    this.nearest = zeros(states).fill(none);
    this.farther = zeros(states).fill(none);
    const produced: number[] = [];
    for (let state = 0; state < states; state++)
      if (
        this.numbersAt[state + 1] !== this.numbersAt[state] ||
        this.groupsAt[state + 1] !== this.groupsAt[state]
      )
        produced.push(state);
    if (targets.grows) this.nest(produced, states, targets);
    else for (const state of produced) this.nearest[state] = state;
  }

  /** The target ranges of the states are nested or disjoint, so a sweep can keep the enclosing ranges on a stack. */
  private nest(produced: readonly number[], states: number, targets: Targets): void {
    const ranges = produced.map((state) => {
      const [low, high] = targets.rangeOf(state);
      return { state, low, high };
    });
    ranges.sort((a, b) => a.low - b.low || b.high - a.high);
    const stateAt: number[] = [];
    for (let state = 0; state < states; state++) {
      const place = targets.placeOf(state);
      if (place !== none) stateAt[place] = state;
    }
    const enclosing: { state: number; high: number }[] = [];
    let next = 0;
    for (const [place, target] of stateAt.entries()) {
      while (enclosing.length > 0 && (enclosing.at(-1)?.high ?? 0) <= place) enclosing.pop();
      for (let range = ranges[next]; range && range.low <= place; range = ranges[++next]) {
        if (range.high <= place) continue;
        this.farther[range.state] = enclosing.at(-1)?.state ?? none;
        enclosing.push(range);
      }
      this.nearest[target] = enclosing.at(-1)?.state ?? none;
    }
  }
}

/** Groups the first `count` operations by the state that they leave. */
function byState(
  codes: Int32Array,
  count: number,
  { leaves }: Automaton,
  states: number,
): [at: Int32Array, operations: Int32Array] {
  const left = zeros(count);
  for (let operation = 0; operation < count; operation++)
    left[operation] = leaves[codes[operation] as number] as number;
  const { start, items } = groupBy(left, states);
  return [start, items];
}
