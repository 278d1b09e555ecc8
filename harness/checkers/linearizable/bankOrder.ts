/**
 * Looks for an order of a bank's operations. Each transfer without a response doubles the cost of the general search, which tries
 * their subsets blindly. This search is best-first: it prefers configurations whose balances are near those of the next read.
 * Every step is the spec's, so an order that it finds is valid. Finding none proves nothing.
 */
import type { History } from '../../history/columns/history.ts';
import { never } from '../../history/columns/operations.ts';
import { balancesOf, bank, transferOf, type BankState } from '../../specs/bank.ts';
import { isRejection, type Input, type Output } from '../../specs/spec.ts';
import { MinHeap } from '../graph/minHeap.ts';
import { partsOf } from './parts.ts';

interface Step {
  readonly input: Input;
  readonly output: Output;
  readonly start: number;
  readonly end: number;
}

interface Configuration {
  /** The first step, in order of completion, that has not taken effect. */
  readonly at: number;
  /** The later steps that have, ascending. */
  readonly early: readonly number[];
  /** A bit for each open transfer that has taken effect. */
  readonly used: bigint;
  readonly usedCount: number;
  readonly state: BankState;
}

/** The bound on the search. Without open transfers, it needs fewer than ten configurations for each operation. */
const configurationsMin = 200_000;
const configurationsPerOperation = 40;

/** What adds to a configuration's cost, beside its distance from the next read. The numbers suit amounts of up to about ten. */
interface Tactic {
  readonly openTransfer: number;
  readonly completion: number;
  readonly read: number;
  /** Of the sets of open transfers that give the same balances, it keeps only the first. That reaches far more, but may miss an order. */
  readonly merges: boolean;
}

/** Each finds orders that the other does not. */
const tactics: readonly Tactic[] = [
  { openTransfer: 4, completion: -0.1, read: -25, merges: true },
  { openTransfer: 2, completion: -1, read: -40, merges: false },
];

export function findsBankOrder(history: History): boolean {
  return tactics.some((tactic) => new BankSearch(history, tactic).finds());
}

class BankSearch {
  private readonly tactic: Tactic;
  /** In order of completion. */
  private readonly steps: readonly Step[];
  /** In order of invocation. */
  private readonly open: readonly Step[];
  /** For each step, itself and the later ones that start before it ends. */
  private readonly inFlight: readonly number[][];
  /** For each step, the number of reads before it. */
  private readonly readsBefore: number[] = [0];
  /** A configuration is queued twice, so that open transfers are tried only if the other steps lead nowhere. */
  private readonly queued: (readonly [Configuration, triesOpen: boolean])[] = [];
  private readonly seen = new Set<string>();
  private readonly priorities: Float64Array;
  private readonly heap: MinHeap;

  constructor(history: History, tactic: Tactic) {
    this.tactic = tactic;
    const rows = partsOf(history, bank).rowsOf(0);
    const { operations, events } = history;
    const all = Array.from(rows, (row): Step => {
      const input = {
        f: events.fNames.get(operations.f[row]!),
        value: events.values.get(operations.input[row]!),
      };
      const [start, end] = [operations.start[row]!, operations.end[row]!];
      return {
        input,
        output: end === never ? 'unknown' : { value: events.values.get(operations.output[row]!) },
        start,
        end,
      };
    });
    const steps = (this.steps = all
      .filter(({ end }) => end !== never)
      .sort((one, other) => one.end - other.end));
    this.open = all.filter(({ end }) => end === never);
    this.inFlight = steps.map(() => []);
    for (const [later, { start, input }] of steps.entries()) {
      for (let at = later; at >= 0 && steps[at]!.end > start; at--) this.inFlight[at]!.push(later);
      this.readsBefore.push(this.readsBefore[later]! + Number(input.f === 'read'));
    }
    this.priorities = new Float64Array(configurationsMin + configurationsPerOperation * rows.length);
    this.heap = new MinHeap(new Int32Array(this.priorities.length), this.priorities);
    this.add({ at: 0, early: [], used: 0n, usedCount: 0, state: bank.init() });
  }

  finds(): boolean {
    while (this.heap.size > 0 && this.queued.length < this.priorities.length) {
      const index = this.heap.pop();
      const [from, triesOpen] = this.queued[index]!;
      if (from.at === this.steps.length) return true;
      if (triesOpen) this.tryOpen(from);
      else if (this.tryInFlight(from))
        this.enqueue(from, true, this.priorities[index]! + this.tactic.openTransfer);
    }
    return false;
  }

  /** Returns false if a step fits that changes nothing. It can go first, so no other needs trying. */
  private tryInFlight(from: Configuration): boolean {
    const next = this.inFlight[from.at]!.flatMap((index) => {
      const { input, output } = this.steps[index]!;
      const state = from.early.includes(index) ? 'inconsistent' : bank.step(from.state, input, output);
      return state === 'inconsistent' ? [] : [{ index, state }];
    });
    const forced = next.find(({ state }) => state === from.state);
    for (const { index, state } of forced ? [forced] : next) {
      const early = [...from.early, index].sort((one, other) => one - other);
      let { at } = from;
      for (; early[0] === at; at++) early.shift();
      this.add({ ...from, at, early, state });
    }
    return forced === undefined;
  }

  private tryOpen(from: Configuration): void {
    for (const [index, { input, start }] of this.open.entries()) {
      if (start > this.steps[from.at]!.end) return;
      const used = from.used | (1n << BigInt(index));
      const state = used === from.used ? 'inconsistent' : bank.step(from.state, input, 'unknown');
      if (state !== 'inconsistent') this.add({ ...from, used, usedCount: from.usedCount + 1, state });
    }
  }

  private add(configuration: Configuration): void {
    const { at, early, used, usedCount, state } = configuration;
    const { tactic } = this;
    const name = `${at} ${early.join()} ${[...state.values()].join()} ${tactic.merges ? '' : used}`;
    if (this.seen.has(name)) return;
    this.seen.add(name);
    const reads =
      this.readsBefore[at]! + early.filter((index) => this.steps[index]!.input.f === 'read').length;
    const progress = tactic.completion * (at + early.length) + tactic.read * reads;
    this.enqueue(
      configuration,
      false,
      progress + tactic.openTransfer * usedCount + this.distanceOf(configuration),
    );
  }

  private enqueue(configuration: Configuration, triesOpen: boolean, priority: number): void {
    if (this.queued.length === this.priorities.length) return;
    this.priorities[this.queued.length] = priority;
    this.heap.push(this.queued.push([configuration, triesOpen]) - 1);
  }

  /** How much money is in other accounts than the next read shows, once the transfers that precede it have taken effect. */
  private distanceOf({ at, early, state }: Configuration): number {
    const pending: Step[] = [];
    for (let index = at; index < this.steps.length && pending.at(-1)?.input.f !== 'read'; index++)
      if (!early.includes(index)) pending.push(this.steps[index]!);
    const read = pending.pop();
    if (read?.input.f !== 'read' || read.output === 'unknown') return 0;
    const lacking = new Map(balancesOf(read.output.value));
    const credit = (account: string, amount: number): unknown =>
      lacking.set(account, (lacking.get(account) ?? 0) - amount);
    for (const [account, balance] of state) credit(account, balance);
    for (const { input, output, end } of pending) {
      if (input.f !== 'transfer' || isRejection(output) || end > read.start) continue;
      const { from, to, amount } = transferOf(input.value);
      credit(from, -amount);
      credit(to, amount);
    }
    return [...lacking.values()].reduce((sum, amount) => sum + Math.max(0, amount), 0);
  }
}
