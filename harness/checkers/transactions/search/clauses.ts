/**
 * Conflict-driven clause learning (CDCL) over pairs of points, as in SAT solvers, with a total order as the theory.
 * An assigned literal is an edge of the order, and a path in the opposite direction is a conflict.
 *
 * Invariants: the order contains the known edges and those of `trail[0 … linked − 1]`, so assigned literals hold in
 * it. A literal implied by facts alone is a fact (level 0) wherever it is derived, and is reassigned after
 * backtracking.
 */
import { Literals, negate } from './literals.ts';
import { isKnownEdge, type TotalOrder } from './totalOrder.ts';

/** A disjunction of literals. The first two are watched, if there are two. */
export interface Clause {
  readonly literals: number[];
  /** The clauses that it was derived from. Empty for a rule or a cycle clause. */
  readonly parents: readonly Clause[];
  /** For a cycle clause: the points on the reverse path. */
  readonly way: readonly number[];
}

const none: readonly never[] = [];

export function ruleOf(literals: number[]): Clause {
  return { literals, parents: none, way: none };
}

export class Clauses {
  readonly literals: Literals;
  /** Per variable: 1 if its first literal holds, −1 if its second does, 0 if unassigned. */
  private readonly value: number[] = [];
  private readonly level: number[] = [];
  private readonly reason: (Clause | undefined)[] = [];
  private readonly isSeen: boolean[] = [];
  /** Per literal: the clauses that watch it. */
  private readonly watching: Clause[][] = [];
  private readonly trail: number[] = [];
  /** `marks[i]` is the trail index at which level i + 1 starts. */
  private readonly marks: number[] = [];
  /**
   * How many trail entries have been inserted into the order, and how many have been propagated through the clauses.
   */
  private linked = 0;
  private watched = 0;
  /** Facts that were derived at a higher level and undone by backtracking. */
  private undoneFacts: number[] = [];
  private readonly order: TotalOrder;

  constructor(order: TotalOrder) {
    this.order = order;
    this.literals = new Literals(order.points);
  }

  /** "a before b". */
  literal(a: number, b: number): number {
    const literal = this.literals.of(a, b);
    while (2 * this.value.length <= literal) {
      this.value.push(0);
      this.level.push(0);
      this.reason.push(undefined);
      this.isSeen.push(false);
      this.watching.push([], []);
    }
    return literal;
  }

  /** 1 if the literal is true, −1 if false, 0 if unassigned. */
  valueOf(literal: number): number {
    const value = this.value[literal >> 1] as number;
    return (literal & 1) === 0 ? value : -value;
  }

  /** Watches a clause whose literals are unassigned. */
  watchRule(clause: Clause): void {
    const [first, second] = clause.literals;
    if (first === undefined || second === undefined) return;
    this.watching[first]?.push(clause);
    this.watching[second]?.push(clause);
  }

  /**
   * Watches a clause in which every literal but the first is false. The watched literals are the first and the false
   * one with the highest level. Returns that level.
   */
  watch(clause: Clause): number {
    const { literals } = clause;
    let last = 1;
    for (let at = 2; at < literals.length; at++)
      if (this.levelOf(literals[at] as number) > this.levelOf(literals[last] as number)) last = at;
    const second = literals[last] as number;
    literals[last] = literals[1] as number;
    literals[1] = second;
    this.watching[literals[0] as number]?.push(clause);
    this.watching[second]?.push(clause);
    return this.levelOf(second);
  }

  /**
   * Inserts a literal's edge into the order. If that would close a cycle, returns a clause that forbids the cycle
   * instead: this literal is false, or one on the reverse path is.
   */
  insert(literal: number): Clause | undefined {
    const { order, literals } = this;
    const reversePath = order.insert(literals.before(literal), literals.after(literal), literal);
    if (!reversePath) return undefined;
    const labels = reversePath.map((edge) => order.label[edge] as number);
    return {
      literals: [negate(literal), ...labels.filter((label) => !isKnownEdge(label)).map(negate)],
      parents: none,
      way: reversePath.map((edge) => order.from[edge] as number),
    };
  }

  /** Assigns a literal that a clause implies. */
  assign(literal: number, reason: Clause): void {
    const isFact = reason.literals.every((other) => other === literal || this.levelOf(other) === 0);
    this.set(literal, isFact ? 0 : this.marks.length, reason);
  }

  /** Assigns a decision literal at a new level. Its edge must be the last one inserted into the order. */
  decide(literal: number): void {
    this.marks.push(this.trail.length);
    this.set(literal, this.marks.length, undefined);
    this.linked++;
  }

  /** Runs unit propagation. Returns a falsified clause, if there is one. */
  propagate(): Clause | undefined {
    for (;;) {
      if (this.linked < this.trail.length) {
        const conflict = this.insert(this.trail[this.linked] as number);
        if (conflict) return conflict;
        this.linked++;
      } else if (this.watched < this.trail.length) {
        const conflict = this.propagateFalse(negate(this.trail[this.watched++] as number));
        if (conflict) return conflict;
      } else return undefined;
    }
  }

  /**
   * Learns a clause from a conflict (first unique implication point) and backjumps to the level at which it becomes
   * unit. Returns false if facts alone falsify the conflict clause, in which case no order exists.
   */
  learn(conflict: Clause): boolean {
    const top = Math.max(0, ...conflict.literals.map((literal) => this.levelOf(literal)));
    if (top === 0) return false;
    this.undo(top);
    const learned = this.resolved(conflict, top);
    const back = learned.literals.length > 1 ? this.watch(learned) : 0;
    this.undo(back);
    this.assign(learned.literals[0] as number, learned);
    const { undoneFacts } = this;
    this.undoneFacts = [];
    for (const literal of undoneFacts) {
      const reason = this.reason[literal >> 1];
      if (this.valueOf(literal) === 0 && reason) this.assign(literal, reason);
    }
    return true;
  }

  /** All points mentioned by a clause or by the clauses that it was derived from. */
  pointsInvolved(clause: Clause): ReadonlySet<number> {
    const points = new Set<number>();
    const clauses = new Set([clause]);
    for (const { literals, parents, way } of clauses) {
      for (const literal of literals) {
        points.add(this.literals.before(literal)).add(this.literals.after(literal));
        const reason = this.levelOf(literal) === 0 ? this.reason[literal >> 1] : undefined;
        if (reason) clauses.add(reason);
      }
      for (const parent of parents) clauses.add(parent);
      for (const point of way) points.add(point);
    }
    return points;
  }

  private levelOf(literal: number): number {
    return this.level[literal >> 1] as number;
  }

  private set(literal: number, level: number, reason: Clause | undefined): void {
    const variable = literal >> 1;
    this.value[variable] = (literal & 1) === 0 ? 1 : -1;
    this.level[variable] = level;
    this.reason[variable] = reason;
    this.trail.push(literal);
  }

  /** Visits the clauses that watch a literal that has just become false. */
  private propagateFalse(falsified: number): Clause | undefined {
    const watching = this.watching[falsified] as Clause[];
    let kept = 0;
    let conflict: Clause | undefined;
    for (const clause of watching) {
      if (!conflict && this.moveWatch(clause.literals, falsified, clause)) continue;
      watching[kept++] = clause;
      const [first = 0] = clause.literals;
      if (conflict || this.valueOf(first) > 0) continue;
      if (this.valueOf(first) < 0) conflict = clause;
      else this.assign(first, clause);
    }
    watching.length = kept;
    return conflict;
  }

  /** Moves the false literal to the second position and tries to swap in a non-false one. Returns whether it did. */
  private moveWatch(literals: number[], falsified: number, clause: Clause): boolean {
    if (literals[0] === falsified) {
      literals[0] = literals[1] as number;
      literals[1] = falsified;
    }
    if (this.valueOf(literals[0] as number) > 0) return false;
    for (let at = 2; at < literals.length; at++) {
      const other = literals[at] as number;
      if (this.valueOf(other) < 0) continue;
      literals[1] = other;
      literals[at] = falsified;
      this.watching[other]?.push(clause);
      return true;
    }
    return false;
  }

  private undo(level: number): void {
    if (level >= this.marks.length) return;
    const keep = this.marks[level] as number;
    while (this.trail.length > keep) {
      const literal = this.trail.pop() as number;
      if (this.trail.length < this.linked) {
        this.order.removeLast();
        this.linked--;
      }
      if (this.levelOf(literal) === 0) this.undoneFacts.push(literal);
      this.value[literal >> 1] = 0;
    }
    this.marks.length = level;
    this.watched = Math.min(this.watched, keep);
  }

  /**
   * Resolves a conflict with its literals' reasons until only one top-level literal remains, and puts that literal
   * first.
   */
  private resolved(conflict: Clause, top: number): Clause {
    const { trail, isSeen } = this;
    const lower: number[] = [];
    const seen: number[] = [];
    const parents: Clause[] = [];
    let open = 0;
    let at = trail.length - 1;
    let asserted = -1;
    for (let clause: Clause | undefined = conflict; clause; clause = this.reason[asserted >> 1]) {
      parents.push(clause);
      for (const literal of clause.literals) {
        const variable = literal >> 1;
        if (literal === asserted || isSeen[variable] === true || this.levelOf(literal) === 0) continue;
        isSeen[variable] = true;
        seen.push(variable);
        if (this.levelOf(literal) === top) open++;
        else lower.push(literal);
      }
      while (isSeen[(trail[at] as number) >> 1] !== true || this.levelOf(trail[at] as number) !== top) at--;
      asserted = trail[at--] as number;
      if (--open === 0) break;
    }
    // Minimize the clause by dropping literals that the others imply.
    const kept = lower.filter((literal) => {
      const reason = this.reason[literal >> 1];
      const isImplied = reason?.literals.every(
        (other) => other === negate(literal) || this.levelOf(other) === 0 || isSeen[other >> 1] === true,
      );
      if (reason && isImplied === true) parents.push(reason);
      return isImplied !== true;
    });
    for (const variable of seen) isSeen[variable] = false;
    return { literals: [negate(asserted), ...kept], parents, way: none };
  }
}
