/** The search problem for an arbitrary sequential spec. The spec's states are numbered as they are reached. */
import type { Json } from '../../base/json.ts';
import type { History } from '../../history/columns/history.ts';
import { Numbers } from '../../history/columns/numbers.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { Input, Output, SequentialSpec } from '../../specs/spec.ts';
import { groupBy } from '../graph/groups.ts';
import { PairMap } from '../linearizable/pairMap.ts';
import { sessionNumbers } from '../sessionNumbers.ts';
import { impossible, type Problem } from './problem.ts';

/** Builds the problem from `rows`, by default all operations that may have taken effect. */
export function specProblem(
  history: History,
  spec: SequentialSpec,
  initial: Json | undefined,
  rows: Int32Array = rowsOf(history, spec),
): Problem {
  const { session, count: sessionCount } = sessionNumbers(history, rows);
  const { start, items } = groupBy(session, sessionCount);
  const { operations } = history;
  const row = items.map((at) => rows[at] ?? 0);
  const keys = new Numbers();
  const keyOf = (at: number): number => keys.ordinalOf(spec.byKey ? (operations.key[at] ?? 0) : 0);
  const isOk = (at: number): boolean => operations.outcome[at] === okOutcome;
  const fOf = (at: number): string => history.events.fNames.get(operations.f[at] ?? 0);
  const key = row.map(keyOf);
  const steps = new StepCache(history, spec, spec.init(initial));
  return {
    history,
    length: row.length,
    row,
    session: items.map((at) => session[at] ?? 0),
    sessionCount,
    sessionStart: start,
    key,
    keyCount: keys.size,
    rank: row,
    observes: Uint8Array.from(row, (at) => (spec.observers.includes(fOf(at)) ? 1 : 0)),
    isOptional: Uint8Array.from(row, (at) => (isOk(at) ? 0 : 1)),
    initialState: 0,
    step: (id, state) => steps.after(row[id] ?? 0, state),
    isFull: () => steps.isFull,
    nameOf: (state) => steps.nameOf(state),
  };
}

/** The relevant rows: all except failed operations and open observers. */
export function rowsOf({ operations, events }: History, spec: SequentialSpec): Int32Array {
  const rows = new Int32Array(operations.length);
  let count = 0;
  for (let row = 0; row < operations.length; row++) {
    if (operations.outcome[row] === failOutcome) continue;
    const isOpen = operations.outcome[row] !== okOutcome;
    if (isOpen && spec.observers.includes(events.fNames.get(operations.f[row] ?? 0))) continue;
    rows[count++] = row;
  }
  return rows.subarray(0, count);
}

/** Limits on the total length of state names, and on the number of memoised steps. */
const charactersMax = 64 * 1024 * 1024;
const stepsMax = 4 * 1024 * 1024;

/** Memoises the steps of the spec, up to `stepsMax`. */
class StepCache {
  private readonly history: History;
  private readonly spec: SequentialSpec;
  private readonly states: unknown[] = [];
  private readonly numberOf = new Map<string, number>();
  private readonly known = new PairMap();
  private characters = 0;

  constructor(history: History, spec: SequentialSpec, initial: unknown) {
    this.history = history;
    this.spec = spec;
    this.number(initial);
  }

  get isFull(): boolean {
    return this.characters > charactersMax;
  }

  after(row: number, state: number): number {
    const known = this.known.get(state, row);
    if (known !== undefined) return known;
    const next = this.spec.step(this.states[state], this.inputOf(row), this.outputOf(row));
    const nextId = next === 'inconsistent' ? impossible : this.number(next);
    if (this.known.size < stepsMax) this.known.add(state, row, nextId);
    return nextId;
  }

  nameOf(state: number): string {
    return this.spec.describeState?.(this.states[state]) ?? this.spec.nameOf(this.states[state]);
  }

  private number(state: unknown): number {
    const name = this.spec.nameOf(state);
    const known = this.numberOf.get(name);
    if (known !== undefined) return known;
    // The overhead of a state is counted as 64 characters.
    this.characters += name.length + 64;
    this.numberOf.set(name, this.states.length);
    return this.states.push(state) - 1;
  }

  private inputOf(row: number): Input {
    const { operations, events } = this.history;
    return {
      f: events.fNames.get(operations.f[row] ?? 0),
      value: events.values.get(operations.input[row] ?? 0),
    };
  }

  private outputOf(row: number): Output {
    const { operations, events } = this.history;
    if (operations.outcome[row] !== okOutcome) return 'unknown';
    return { value: events.values.get(operations.output[row] ?? 0) };
  }
}
