/**
 * Searches for a total order that extends a partial order and satisfies rules of the form "a before b, or c before
 * d". Rules are generated lazily: the solver proposes an order, replays it, adds only the rules that it violates, and
 * repairs it. Failed repairs produce learned clauses, so the search is complete.
 */
import type { Budget } from '../../checker.ts';
import { Clauses, ruleOf, type Clause } from './clauses.ts';
import { negate } from './literals.ts';
import type { TotalOrder } from './totalOrder.ts';

/** Receives a violated rule, "a before b, or c before d". If a = −1, the rule is just "c before d". */
export type Report = (a: number, b: number, c: number, d: number) => void;

/**
 * Reports rules that the order violates between two positions. If moving points within that range violated any rules,
 * it must report at least one.
 */
export type Replay = (low: number, high: number, report: Report) => void;

/**
 * `order`: the given order has been repaired and is valid. `refutedBy`: no order exists, because of these points.
 * `unknown`: the budget ran out.
 */
export type SolverResult = 'order' | 'unknown' | { readonly refutedBy: ReadonlySet<number> };

interface Rule extends Clause {
  /** How many times the order was repaired for this rule. */
  repaired: number;
}

/** Hints are abandoned after `hintConflictsMax` conflicts, plus one per `pointsPerConflict` points. */
const hintConflictsMax = 100;
const pointsPerConflict = 50;
/** The number of steps between budget checks. */
const stepsPerSpend = 64;
/** Multiplier that gives each pair of literals a unique key. */
const literalsMax = 2 ** 26;

export class Solver {
  private readonly order: TotalOrder;
  private readonly replay: Replay;
  private readonly clauses: Clauses;
  private readonly rules = new Map<number, Rule>();
  /** Rules that were violated when they were reported. */
  private violated: Rule[] = [];
  /** The index of the first rule in `violated` that may still be violated. */
  private next = 0;
  private conflicts = 0;
  private replayed = 0;
  private spent = 0;

  constructor(order: TotalOrder, replay: Replay) {
    this.order = order;
    this.replay = replay;
    this.clauses = new Clauses(order);
    this.replayPart(0, order.points - 1);
  }

  /** After `unknown`, another call continues the search. */
  solve(budget: Budget): SolverResult {
    for (let steps = 1; ; steps++) {
      if (steps % stepsPerSpend === 0 && !this.spend(budget)) return 'unknown';
      const conflict = this.clauses.propagate();
      if (conflict) {
        if (!this.learn(conflict)) return this.refutedBy(conflict);
        continue;
      }
      const rule = this.violated[this.next];
      if (!rule) {
        this.next = 0;
        if (!this.hasViolations()) return 'order';
      } else if (rule.literals.some((literal) => this.distance(literal) < 0)) this.next++;
      else if (!this.repair(rule)) return this.refutedBy(rule);
    }
  }

  private refutedBy(clause: Clause): SolverResult {
    return { refutedBy: this.clauses.pointsInvolved(clause) };
  }

  private learn(conflict: Clause): boolean {
    this.conflicts++;
    return this.clauses.learn(conflict);
  }

  private spend(budget: Budget): boolean {
    const done = this.order.visited + this.replayed;
    const hasBudget = budget.spend(stepsPerSpend + done - this.spent);
    this.spent = done;
    return hasBudget;
  }

  /**
   * Whether any rule is violated. A partial replay may miss violations, so only a full replay can show that there are
   * none.
   */
  private hasViolations(): boolean {
    this.violated = [];
    this.replayMoved();
    if (this.violated.length === 0) this.replayPart(0, this.order.points - 1);
    return this.violated.length > 0;
  }

  /** Only moves can introduce violations, so replay just the moved ranges, merging those that overlap. */
  private replayMoved(): void {
    const { points, moves } = this.order;
    const sorted = Float64Array.from(moves).sort();
    moves.length = 0;
    for (let at = 0; at < sorted.length;) {
      const low = Math.floor((sorted[at] as number) / points);
      let high = (sorted[at] as number) % points;
      for (at++; at < sorted.length && Math.floor((sorted[at] as number) / points) <= high; at++)
        high = Math.max(high, (sorted[at] as number) % points);
      this.replayPart(low, high);
    }
  }

  private replayPart(low: number, high: number): void {
    this.replay(low, high, this.report);
    this.replayed += high - low + 1;
  }

  private readonly report: Report = (a, b, c, d) => {
    const second = this.clauses.literal(c, d);
    const first = a < 0 ? second : this.clauses.literal(a, b);
    const ruleKey = first * literalsMax + second;
    let rule = this.rules.get(ruleKey);
    if (!rule) {
      rule = { ...ruleOf(a < 0 ? [second] : [first, second]), repaired: 0 };
      this.rules.set(ruleKey, rule);
      this.clauses.watchRule(rule);
    }
    this.violated.push(rule);
  };

  /** How far the order is from satisfying a literal. Negative if it already does. */
  private distance(literal: number): number {
    const { literals } = this.clauses;
    const { place } = this.order;
    return (place[literals.before(literal)] as number) - (place[literals.after(literal)] as number);
  }

  /** How strongly the hints contradict a literal. */
  private hintDistance(literal: number): number {
    const { literals } = this.clauses;
    const { hint } = this.order;
    return (hint[literals.before(literal)] as number) - (hint[literals.after(literal)] as number);
  }

  /**
   * Repairs a rule that the order violates, so none of its literals is true. Returns false if facts refute the rule.
   */
  private repair(rule: Rule): boolean {
    const { clauses } = this;
    const open = rule.literals.filter((literal) => clauses.valueOf(literal) === 0);
    const [first, second] = open;
    if (first === undefined) return this.learn(rule);
    if (second === undefined) clauses.assign(first, rule);
    else this.choose(rule, first, second);
    return true;
  }

  /**
   * Chooses the literal that the hints favor or, after many conflicts, the one whose points are closer together. A
   * rule's first repair is not recorded as a decision: the edge is removed again, because reordering is usually
   * enough.
   */
  private choose(rule: Rule, first: number, second: number): void {
    const { clauses, order } = this;
    const byHint = this.conflicts < hintConflictsMax + order.points / pointsPerConflict;
    const isFirst = byHint
      ? this.hintDistance(first) <= this.hintDistance(second)
      : this.distance(first) <= this.distance(second);
    const chosen = isFirst ? first : second;
    const forbidden = clauses.insert(chosen);
    if (forbidden) {
      // Short clauses are worth keeping.
      if (forbidden.literals.length === 2 || forbidden.literals.length === 3) clauses.watch(forbidden);
      clauses.assign(negate(chosen), forbidden);
    } else if (rule.repaired++ === 0) order.removeLast();
    else clauses.decide(chosen);
  }
}
