/**
 * Writes follow reads: a write is ordered after every write that its session had read. This order is transitive and
 * must be acyclic. A session that reads a write has seen all its predecessors. If those include a write of x, a later
 * read of x must return neither the initial value nor a write of x that precedes that write.
 *
 * In terms of the causal order co, w1 precedes w2 if and only if some read of w1 is w2 itself (a cas) or is co-before
 * w2. A session has seen w if and only if some read of w is its current read or is co-before it. Every violation is
 * therefore a WriteCORead or a WriteCOInitRead, and the search starts only from those: it goes from the reads of the
 * overwritten value to writes of the key, then to their reads, and back to another read of that value.
 */
import type { Budget } from '../checker.ts';
import type { Findings } from '../causal/findings.ts';
import { routeBetween, type Route, type CausalGraph } from '../causal/paths.ts';
import { operationsOnPath } from '../causal/explainer.ts';
import { membersOfGroup } from '../graph/groups.ts';
import { fromInitial, none } from '../readsFrom.ts';
import { violationsMax, type SessionViolation } from './violation.ts';

/** Finds the violations. Requires that co is acyclic. Returns undefined if the budget runs out. */
export function writesFollowReads(findings: Findings, budget: Budget): SessionViolation[] | undefined {
  const search = new ViolationSearch(findings, budget);
  for (const key of distinct(findings.initial.because.filled(), findings.readsFrom.key))
    if (!search.addInitial(key)) return undefined;
  for (const write of distinct(findings.overwritten.after.filled()))
    if (!search.addReplaced(write)) return undefined;
  return search.violations;
}

/** The distinct ids, or the distinct values of `of[id]` if `of` is given. */
function distinct(ids: Int32Array, of?: Int32Array): Set<number> {
  const found = new Set<number>();
  for (const id of ids) found.add(of ? (of[id] ?? 0) : id);
  return found;
}

class ViolationSearch {
  readonly violations: SessionViolation[] = [];
  private readonly findings: Findings;
  private readonly budget: Budget;
  /** Per operation, its position in the topological order of co. */
  private readonly place: Int32Array;

  constructor(findings: Findings, budget: Budget) {
    this.findings = findings;
    this.budget = budget;
    const { sequence } = findings.order;
    this.place = new Int32Array(findings.readsFrom.length);
    for (let at = 0; at < sequence.length; at++) this.place[sequence[at] ?? 0] = at;
  }

  /** Searches for a read of the key's initial value that causally follows a read of a write of that key. */
  addInitial(key: number): boolean {
    if (this.violations.length >= violationsMax) return true;
    const { readsFrom } = this.findings;
    const initialReads: number[] = [];
    const observers: number[] = [];
    for (let id = 0; id < readsFrom.length; id++) {
      if (readsFrom.key[id] !== key) continue;
      const source = readsFrom.from[id] ?? none;
      if (source === fromInitial) initialReads.push(id);
      if (source >= 0) observers.push(id);
    }
    if (!this.budget.spend(readsFrom.length)) return false;
    const isInitialRead = (id: number): boolean =>
      readsFrom.key[id] === key && readsFrom.from[id] === fromInitial;
    const route = this.findRoute(observers, initialReads, isInitialRead);
    if (route === 'budget') return false;
    if (route)
      this.violations.push({
        steps: operationsOnPath(route.start, route.path, route.goal),
        missed: readsFrom.from[route.start] ?? none,
      });
    return true;
  }

  /** Searches for a read of `write` that causally follows a read of a later write of the same key. */
  addReplaced(write: number): boolean {
    if (this.violations.length >= violationsMax) return true;
    const { readsFrom } = this.findings;
    const reads = this.readersOf(write);
    const isReplacing = (id: number): boolean =>
      readsFrom.writes[id] === 1 && readsFrom.key[id] === readsFrom.key[write];
    const replacing: number[] = [];
    const collected = this.findRoute(reads, reads, (id) => {
      if (isReplacing(id)) replacing.push(id);
      return false;
    });
    if (collected === 'budget') return false;
    const observers = replacing.flatMap((id) => this.readersOf(id));
    const backward = this.findRoute(observers, reads, (id) => readsFrom.from[id] === write);
    if (backward === 'budget') return false;
    if (!backward) return true;
    const missed = readsFrom.from[backward.start] ?? none;
    const forward = this.findRoute(reads, reads, (id) => id === missed);
    if (forward === 'budget' || !forward) return forward !== 'budget';
    const steps = [
      ...operationsOnPath(forward.start, forward.path, forward.goal),
      ...operationsOnPath(backward.start, backward.path, backward.goal),
    ];
    this.violations.push({ steps, missed });
    return true;
  }

  /** Finds a route that does not go past the latest operation of `last` in the topological order of co. */
  private findRoute(
    starts: readonly number[],
    last: readonly number[],
    isGoal: (id: number) => boolean,
  ): Route | 'budget' | undefined {
    const { readsFrom, readers } = this.findings;
    let placeMax = -1;
    for (const id of last) placeMax = Math.max(placeMax, this.place[id] ?? 0);
    let visited = readsFrom.sessionCount;
    const isWithin = (id: number): boolean => {
      visited++;
      return (this.place[id] ?? 0) <= placeMax;
    };
    const graph: CausalGraph = { readsFrom, readers, isWithin };
    const within = starts.filter((id) => (this.place[id] ?? 0) <= placeMax);
    const route = routeBetween(graph, within, isGoal);
    return this.budget.spend(visited) ? route : 'budget';
  }

  private readersOf(write: number): number[] {
    return Array.from(membersOfGroup(this.findings.readers, write));
  }
}
