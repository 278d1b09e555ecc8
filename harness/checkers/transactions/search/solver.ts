/**
 * Looks for a total order that extends a partial one and keeps rules of the form "a before b, or c before d", which nobody
 * lists: an order is proposed, replayed, and asked what it breaks; only that becomes a rule, and the order is repaired.
 * What cannot be repaired is learned from, so the search is complete.
 */
import type { Budget } from '../../checker.ts';
import { Clauses, ruleOf, type Clause } from './clauses.ts';
import { opposite } from './literals.ts';
import type { TotalOrder } from './totalOrder.ts';

/** Is told of a rule that is broken: "a before b, or c before d"; with a = −1 only the second half is left of it. */
export type Report = (a: number, b: number, c: number, d: number) => void;

/**
 * Reports rules that the order breaks between two places: of all that moving points within them can have broken, at least
 * one.
 */
export type Replay = (low: number, high: number, report: Report) => void;

/** There is an order, and the one that was given has become it; there is none, because of these points; or nobody knows. */
export type Found = 'order' | 'unknown' | { readonly refutedBy: ReadonlySet<number> };

interface Rule extends Clause {
  /** How often the order was repaired for it. */
  repaired: number;
}

/** After so many conflicts, and one for so many points, hints are worth nothing. */
const conflictsByHint = 100;
const pointsAConflict = 50;
/** The budget is asked once in so many steps. */
const stepsASpending = 64;
/** No pair of literals has the same number as another one. */
const literalsMax = 2 ** 26;

export class Solver {
  private readonly order: TotalOrder;
  private readonly replay: Replay;
  private readonly clauses: Clauses;
  private readonly rules = new Map<number, Rule>();
  /** Rules that were broken when they were reported. */
  private broken: Rule[] = [];
  /** The first of them that may still be broken. */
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
  solve(budget: Budget): Found {
    for (let steps = 1; ; steps++) {
      if (steps % stepsASpending === 0 && !this.spend(budget)) return 'unknown';
      const conflict = this.clauses.propagate();
      if (conflict) {
        if (!this.learn(conflict)) return this.refutedBy(conflict);
        continue;
      }
      const rule = this.broken[this.next];
      if (!rule) {
        this.next = 0;
        if (!this.isBroken()) return 'order';
      } else if (rule.literals.some((literal) => this.distance(literal) < 0)) this.next++;
      else if (!this.repair(rule)) return this.refutedBy(rule);
    }
  }

  private refutedBy(clause: Clause): Found {
    return { refutedBy: this.clauses.pointsBehind(clause) };
  }

  private learn(conflict: Clause): boolean {
    this.conflicts++;
    return this.clauses.learn(conflict);
  }

  private spend(budget: Budget): boolean {
    const done = this.order.visited + this.replayed;
    const isLeft = budget.spend(stepsASpending + done - this.spent);
    this.spent = done;
    return isLeft;
  }

  /** Whether anything is broken. A replay may report a part of it, so only one of everything can say that nothing is. */
  private isBroken(): boolean {
    this.broken = [];
    this.replayMoved();
    if (this.broken.length === 0) this.replayPart(0, this.order.points - 1);
    return this.broken.length > 0;
  }

  /** Only what was moved can have been broken, and only within what was moved together. */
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
    const name = first * literalsMax + second;
    let rule = this.rules.get(name);
    if (!rule) {
      rule = { ...ruleOf(a < 0 ? [second] : [first, second]), repaired: 0 };
      this.rules.set(name, rule);
      this.clauses.watchRule(rule);
    }
    this.broken.push(rule);
  };

  /** How far the order is from having it so; negative when it has. */
  private distance(literal: number): number {
    const { literals } = this.clauses;
    const { place } = this.order;
    return (place[literals.before(literal)] as number) - (place[literals.after(literal)] as number);
  }

  /** How much the hints speak against a literal. */
  private doubt(literal: number): number {
    const { literals } = this.clauses;
    const { hint } = this.order;
    return (hint[literals.before(literal)] as number) - (hint[literals.after(literal)] as number);
  }

  /** Repairs a rule of which nothing stands in the order, so nothing is set either. False when facts refute it. */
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
   * Takes the half that is more likely by the hints; where that leads to many conflicts, the one whose points stand nearer
   * to each other. The first time that is no decision: the edge is not kept, since repairing the order is mostly enough.
   */
  private choose(rule: Rule, first: number, second: number): void {
    const { clauses, order } = this;
    const byHint = this.conflicts < conflictsByHint + order.points / pointsAConflict;
    const isFirst = byHint
      ? this.doubt(first) <= this.doubt(second)
      : this.distance(first) <= this.distance(second);
    const chosen = isFirst ? first : second;
    const forbidden = clauses.insert(chosen);
    if (forbidden) {
      // Short ones are worth to be kept.
      if (forbidden.literals.length === 2 || forbidden.literals.length === 3) clauses.watch(forbidden);
      clauses.assign(opposite(chosen), forbidden);
    } else if (rule.repaired++ === 0) order.removeLast();
    else clauses.decide(chosen);
  }
}
