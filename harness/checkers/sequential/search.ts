/**
 * A depth-first search over session positions for a total order that respects each session's order. The problem is
 * NP-complete (Gibbons & Korach 1997), so the search runs on a budget.
 *
 * An operation that never changes the state is applied as soon as it fits, since moving it earlier is harmless.
 * Dead-end configurations (positions and states) are memoised in full, so two are never confused.
 */
import type { Budget } from '../checker.ts';
import { groupBy, type Groups } from '../graph/groups.ts';
import { none } from '../readsFrom.ts';
import { DeadEnds } from './deadEnds.ts';
import { impossible, type Problem } from './problem.ts';

const stepsPerSpend = 1_024;
/** The longest order is not recorded for histories with more operations than this. */
const recordedMax = 10_000;

export class Search {
  status: 'searching' | 'found' | 'refuted' = 'searching';
  /** The longest valid prefix found. */
  longest: Int32Array = new Int32Array(0);
  readonly problem: Problem;
  /** The next operation of each session, then the state of each key. */
  private readonly configuration: Int32Array;
  private readonly position: Int32Array;
  private readonly state: Int32Array;
  /** The operations ordered so far, and the state of each one's key before it. */
  private readonly trail: Int32Array;
  private readonly stateBefore: Int32Array;
  private done = 0;
  /** Number of mandatory operations not yet ordered. */
  private mandatoryLeft = 0;
  /** Per value, the number of pending operations that must see it. Present if values are written once. */
  private readonly seenLeft: Int32Array | undefined;
  /** Per operation, the number of pending predecessors, and its outgoing edges. */
  private readonly predecessorsLeft: Int32Array;
  private readonly outgoing: Groups | undefined;
  /** Per depth, the length of the trail before the choice, and the last session chosen. */
  private readonly marks: Int32Array;
  private readonly chosen: Int32Array;
  private depth = 0;
  private readonly deadEnds: DeadEnds;
  private spent = 0;
  private readonly isSparing: boolean;

  /**
   * A sparing search applies an optional operation only if that makes a difference to the next operation. It finds
   * most orders much sooner, but its `refuted` proves nothing, and its `longest` may not be the longest.
   */
  constructor(problem: Problem, { isSparing = false } = {}) {
    this.isSparing = isSparing;
    const { length, sessionStart, sessionCount, keyCount, isOptional } = problem;
    this.problem = problem;
    this.configuration = new Int32Array(sessionCount + keyCount).fill(problem.initialState);
    this.position = this.configuration.subarray(0, sessionCount);
    this.position.set(sessionStart.subarray(0, sessionCount));
    this.state = this.configuration.subarray(sessionCount);
    this.trail = new Int32Array(length);
    this.stateBefore = new Int32Array(length);
    for (let id = 0; id < length; id++) if (isOptional[id] === 0) this.mandatoryLeft++;
    this.seenLeft = problem.sees && new Int32Array(length + 1 + keyCount);
    for (const value of problem.sees ?? []) this.countSeen(value, 1);
    this.predecessorsLeft = new Int32Array(length);
    for (const id of problem.after ?? []) this.predecessorsLeft[id] = (this.predecessorsLeft[id] ?? 0) + 1;
    this.outgoing = problem.before && groupBy(problem.before, length);
    this.marks = new Int32Array(length + 1);
    this.chosen = new Int32Array(length + 1);
    this.deadEnds = new DeadEnds(sessionCount + keyCount);
    this.applyObservers();
    this.chosen[0] = none;
  }

  /** The operations in the order that was found. */
  get order(): Int32Array {
    return this.trail.subarray(0, this.done);
  }

  /** Runs until the search is decided or the budget runs out. */
  run(budget: Budget): void {
    while (this.status === 'searching') {
      if (this.mandatoryLeft === 0) this.status = 'found';
      else this.tryNext();
      if (this.spent >= stepsPerSpend) {
        if (!budget.spend(this.spent) || this.problem.isFull()) return;
        this.spent = 0;
      }
    }
  }

  /** Tries the next choice at this depth, or backtracks. */
  private tryNext(): void {
    const session = this.nextChoice(this.chosen[this.depth] ?? none);
    if (session === none) {
      this.backtrack();
      return;
    }
    this.chosen[this.depth] = session;
    this.marks[this.depth] = this.done;
    this.apply(session);
    this.applyObservers();
    if (this.deadEnds.has(this.configuration)) this.undo(this.marks[this.depth] ?? 0);
    else this.chosen[++this.depth] = none;
  }

  private backtrack(): void {
    if (this.done > this.longest.length && this.problem.length <= recordedMax)
      this.longest = this.order.slice();
    this.deadEnds.add(this.configuration);
    if (this.depth === 0) this.status = 'refuted';
    else this.undo(this.marks[--this.depth] ?? 0);
  }

  /** The session with the lowest-ranked enabled operation that ranks above that of session `last`, or `none`. */
  private nextChoice(last: number): number {
    const { rank, sessionCount, sessionStart } = this.problem;
    const least = last === none ? -1 : (rank[this.position[last] ?? 0] ?? 0);
    let best = none;
    let bestRank = Infinity;
    this.spent += 1 + (sessionCount >>> 2);
    for (let session = 0; session < sessionCount; session++) {
      const id = this.position[session] ?? 0;
      if (id === sessionStart[session + 1]) continue;
      const own = rank[id] ?? 0;
      if (own > least && own < bestRank && this.canApply(id)) {
        best = session;
        bestRank = own;
      }
    }
    return best;
  }

  private canApply(id: number): boolean {
    if ((this.predecessorsLeft[id] ?? 0) > 0) return false;
    const key = this.problem.key[id] ?? 0;
    const state = this.state[key] ?? 0;
    const next = this.problem.step(id, state);
    if (next === impossible) return false;
    if (this.isSparing && this.wastesOptional(id, state, next)) return false;
    if (!this.seenLeft || next === state) return true;
    // An overwritten value never returns, so no other pending operation may need it. A cas itself sees it now.
    const value = state === this.problem.initialState ? this.problem.length + 1 + key : state;
    return (this.seenLeft[value] ?? 0) === (this.problem.sees?.[id] === value ? 1 : 0);
  }

  /** Whether this step is an optional one without effect, or follows an optional one that it does not depend on. */
  private wastesOptional(id: number, state: number, next: number): boolean {
    const { isOptional, key } = this.problem;
    if (isOptional[id] === 1 && next === state) return true;
    if (this.done === 0) return false;
    const last = this.trail[this.done - 1] ?? 0;
    if (isOptional[last] === 0) return false;
    return key[last] !== key[id] || this.problem.step(id, this.stateBefore[this.done - 1] ?? 0) === next;
  }

  private countSeen(value: number, change: number): void {
    if (this.seenLeft && value !== none) this.seenLeft[value] = (this.seenLeft[value] ?? 0) + change;
  }

  /**
   * Applies every enabled observer that leaves the state unchanged. One that reveals an unknown state is a choice.
   */
  private applyObservers(): void {
    const { sessionCount, sessionStart, observes, key } = this.problem;
    for (let hasMoved = true; hasMoved;) {
      hasMoved = false;
      this.spent += 1 + (sessionCount >>> 2);
      for (let session = 0; session < sessionCount; session++) {
        const end = sessionStart[session + 1] ?? 0;
        for (let id = this.position[session] ?? 0; id < end && observes[id] === 1; id++) {
          const state = this.state[key[id] ?? 0] ?? 0;
          if (this.problem.step(id, state) !== state) break;
          this.apply(session);
          hasMoved = true;
        }
      }
    }
  }

  private apply(session: number): void {
    const id = this.position[session] ?? 0;
    const key = this.problem.key[id] ?? 0;
    const state = this.state[key] ?? 0;
    this.trail[this.done] = id;
    this.stateBefore[this.done++] = state;
    this.position[session] = id + 1;
    this.state[key] = this.problem.step(id, state);
    this.updateCounts(id, -1);
  }

  private undo(mark: number): void {
    while (this.done > mark) {
      const id = this.trail[--this.done] ?? 0;
      const key = this.problem.key[id] ?? 0;
      const state = this.stateBefore[this.done] ?? 0;
      this.position[this.problem.session[id] ?? 0] = id;
      this.state[key] = state;
      this.updateCounts(id, 1);
    }
  }

  /** Updates the counters after an operation was applied (`change` is −1) or undone (+1). */
  private updateCounts(id: number, change: number): void {
    this.spent++;
    if (this.problem.isOptional[id] === 0) this.mandatoryLeft += change;
    this.countSeen(this.problem.sees?.[id] ?? none, change);
    if (!this.outgoing) return;
    const end = this.outgoing.start[id + 1] ?? 0;
    for (let at = this.outgoing.start[id] ?? 0; at < end; at++) {
      const after = this.problem.after?.[this.outgoing.items[at] ?? 0] ?? 0;
      this.predecessorsLeft[after] = (this.predecessorsLeft[after] ?? 0) + change;
    }
  }
}
