/**
 * Prunes a configuration if an upcoming mandatory operation can no longer get the state that it needs. The state is
 * still obtainable if the current state leads to it, or if a pending operation that starts before the deadline leaves
 * a state that leads to it.
 *
 * One look-ahead costs as much as several configurations, and rarely prunes anything if values repeat. So it runs in
 * periodic trials, and stays on only while it pays off.
 */
import { firstNotBelow } from '../../history/columns/sorted.ts';
import { none, type Automaton } from './automaton.ts';
import type { Reach } from './reach.ts';
import type { Window } from './window.ts';

/** Number of upcoming operations that need a state to examine. */
const needingMax = 24;
/** After this many producers of a state have been examined, one is assumed to start in time. */
const producersMax = 64;

/**
 * Look-ahead stays off for easy searches: until `easyMin` nodes, or `easyPerOperation` per operation if that is more.
 */
const easyMin = 4_096;
const easyPerOperation = 2;
/** A trial has `checksPerTrial` look-aheads. It pays off if at least one in `checksPerPrune` prunes. */
const checksPerTrial = 1_024;
const checksPerPrune = 16;

export class LookAhead {
  /** Configurations to skip before the next trial (`wait`), and after an unsuccessful trial (`pause`). */
  private wait: number;
  private pause: number;
  private readonly easy: number;
  private checks = 0;
  private prunes = 0;
  private readonly automaton: Automaton;
  private readonly window: Window;
  private readonly reach: Reach;
  /** Mask and counts of the search's current configuration. */
  private readonly current: Int32Array;
  private readonly limit: number;

  constructor(automaton: Automaton, window: Window, reach: Reach, current: Int32Array, limit: number) {
    this.automaton = automaton;
    this.window = window;
    this.reach = reach;
    this.current = current;
    this.limit = limit;
    this.easy = Math.max(easyMin, easyPerOperation * window.count);
    this.pause = this.easy;
    this.wait = reach.paysOffEarly ? 0 : this.easy;
  }

  /** Whether the configuration is known to be a dead end. Looks ahead only if that has paid off recently. */
  shouldPrune(number: number, state: number): boolean {
    if (this.wait > 0) {
      this.wait--;
      return false;
    }
    const isDeadEnd = this.isDeadEnd(number, state);
    if (isDeadEnd) this.prunes++;
    if (++this.checks === checksPerTrial) this.finishTrial();
    return isDeadEnd;
  }

  private finishTrial(): void {
    if (this.prunes * checksPerPrune < this.checks) {
      this.pause *= 2;
      this.wait = this.pause;
    } else this.pause = this.easy;
    this.checks = 0;
    this.prunes = 0;
  }

  /** Whether an upcoming operation needs a state that is no longer obtainable. */
  private isDeadEnd(number: number, state: number): boolean {
    const { nextNeeding, targets } = this.reach;
    const { code } = this.window;
    let needing = nextNeeding[number] as number;
    for (
      let seen = 0;
      seen < needingMax && needing < this.limit;
      needing = nextNeeding[needing + 1] as number
    ) {
      if (this.hasTakenEffect(needing, number)) continue;
      seen++;
      const target = this.automaton.needs[code[needing] as number] as number;
      if (!targets.leadsTo(state, target) && !this.canProduce(target, needing, number)) return true;
    }
    return false;
  }

  private canProduce(target: number, needing: number, number: number): boolean {
    const { producers } = this.reach;
    const end = this.window.end[needing] as number;
    for (
      let produced = producers.nearest[target] as number;
      produced !== none;
      produced = producers.farther[produced] as number
    )
      if (this.isProducedInTime(produced, end, number) || this.isProducedByOpen(produced, end)) return true;
    return false;
  }

  /** Whether a pending mandatory operation that leaves state `produced` starts before `end`. */
  private isProducedInTime(produced: number, end: number, number: number): boolean {
    const { numbersAt, numbers } = this.reach.producers;
    const { start } = this.window;
    const to = numbersAt[produced + 1] as number;
    const from = this.firstFrom(number, numbersAt[produced] as number, to);
    for (let at = from; at < to; at++) {
      if (at - from === producersMax) return true;
      const producer = numbers[at] as number;
      if ((start[producer] as number) < end && !this.hasTakenEffect(producer, number)) return true;
    }
    return false;
  }

  private isProducedByOpen(produced: number, end: number): boolean {
    const { producers, groups } = this.reach;
    const from = producers.groupsAt[produced] as number;
    const to = producers.groupsAt[produced + 1] as number;
    for (let at = from; at < to; at++) {
      if (at - from === producersMax) return true;
      const group = producers.groups[at] as number;
      const used = groups.used(this.current, this.window.slotWords, group);
      const next = (groups.startsAt[group] as number) + used;
      if (used < groups.size(group) && (groups.starts[next] as number) < end) return true;
    }
    return false;
  }

  /**
   * Whether `operation`, whose completion is still ahead, has taken effect while the search awaits completion
   * `number`.
   */
  private hasTakenEffect(operation: number, number: number): boolean {
    const { start, end, slot } = this.window;
    if ((start[operation] as number) > (end[number] as number)) return false;
    const bit = slot[operation] as number;
    return ((this.current[bit >>> 5] as number) & (1 << (bit & 31))) !== 0;
  }

  /** The first index in [from, to) whose producer number is at least `number`. */
  private firstFrom(number: number, from: number, to: number): number {
    return firstNotBelow(this.reach.producers.numbers, number, from, to);
  }
}
