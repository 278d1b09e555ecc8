/** Explains a refuted search: the longest order that it found, and why no session could continue from there. */
import { describeOperation, describeWithResponse } from '../describe.ts';
import { eventsOfRows } from '../explain.ts';
import { none } from '../readsFrom.ts';
import { impossible, type Problem } from './problem.ts';
import type { Search } from './search.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** Maximum number of blocked sessions to describe. */
const describedMax = 12;

/** The anomaly of a refuted search. O(operations). */
export function explainRefuted({ problem, longest }: Search): Anomaly {
  const end = new FinalConfiguration(problem, longest);
  const { history, sessionStart, keyCount } = problem;
  const next = Array.from(end.position).filter((id, session) => id !== sessionStart[session + 1]);
  const first = next[0] ?? none;
  const summary =
    longest.length === 0
      ? 'No operation can come first'
      : `At most ${longest.length} of ${problem.length} operations fit a total order that respects process order. After those, no process can continue`;
  const reasons = next.slice(0, describedMax).map((id) => end.whyBlocked(id));
  const key =
    keyCount === 1 && first !== none ? history.operation(end.rowOf(first)).invocation.key : undefined;
  return {
    kind: 'non-sequential',
    ops: end.named(),
    explanation: `${summary}: ${reasons.join('; ')}`,
    prefix: end.prefix,
    ...(key === undefined ? {} : { key }),
  };
}

/** The configuration at the end of an order. */
class FinalConfiguration {
  readonly position: Int32Array;
  readonly prefix: readonly { readonly op: number; readonly state: string }[];
  private readonly problem: Problem;
  private readonly state: Int32Array;
  private readonly rows = new Set<number>();

  constructor(problem: Problem, order: Int32Array) {
    const { sessionStart, sessionCount, key, keyCount, initialState } = problem;
    this.problem = problem;
    this.position = sessionStart.slice(0, sessionCount);
    this.state = new Int32Array(keyCount).fill(initialState);
    this.prefix = Array.from(order, (id) => {
      const next = problem.step(id, this.state[key[id] ?? 0] ?? 0);
      this.state[key[id] ?? 0] = next;
      this.position[problem.session[id] ?? 0] = id + 1;
      const op = problem.history.operations.start[this.rowOf(id)] ?? 0;
      return { op, state: problem.nameOf(next) };
    });
  }

  rowOf(id: number): number {
    return this.problem.row[id] ?? 0;
  }

  /** Explains why an operation cannot come next. */
  whyBlocked(id: number): string {
    const { problem } = this;
    const operation = problem.history.operation(this.mention(id));
    const state = this.state[problem.key[id] ?? 0] ?? 0;
    if (problem.step(id, state) === impossible)
      return `${describeWithResponse(operation)}, but the state is ${problem.nameOf(state)}`;
    const witness = this.pendingReader(id, state);
    if (witness !== none)
      return `${describeOperation(operation)} would overwrite a value still needed by ${this.phraseOf(witness)}`;
    const earlier = this.pendingPredecessor(id);
    return earlier === none
      ? `${describeOperation(operation)} could come next, but then the remaining operations have no valid order`
      : `${describeOperation(operation)} must wait for ${this.phraseOf(earlier)}`;
  }

  /** The events of all operations mentioned so far. */
  named(): number[] {
    return eventsOfRows(this.problem.history, this.rows);
  }

  private mention(id: number): number {
    const row = this.rowOf(id);
    this.rows.add(row);
    return row;
  }

  private phraseOf(id: number): string {
    return describeOperation(this.problem.history.operation(this.mention(id)));
  }

  /** Another pending operation that must see the value that `id` would overwrite, or `none`. */
  private pendingReader(id: number, state: number): number {
    const { sees, key, length, initialState } = this.problem;
    const value = state === initialState ? length + 1 + (key[id] ?? 0) : state;
    for (let other = 0; sees && other < length; other++)
      if (other !== id && sees[other] === value && this.isPending(other)) return other;
    return none;
  }

  /** A pending operation that must precede `id`, or `none`. */
  private pendingPredecessor(id: number): number {
    const { before, after } = this.problem;
    if (!before || !after) return none;
    for (let edge = 0; edge < after.length; edge++)
      if (after[edge] === id && this.isPending(before[edge] ?? 0)) return before[edge] ?? none;
    return none;
  }

  private isPending(id: number): boolean {
    return id >= (this.position[this.problem.session[id] ?? 0] ?? 0);
  }
}
