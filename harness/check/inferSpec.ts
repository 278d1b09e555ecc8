/** Infers a spec from the operations of a history, and finds operations that do not match a spec. */
import type { History } from '../history/columns/history.ts';
import type { Json } from '../base/json.ts';
import { nullId } from '../history/columns/interner.ts';
import { okOutcome } from '../history/columns/operations.ts';
import { normalizeOutputs } from '../history/normalizeOutputs.ts';
import { bank, overdraftBank, transferOf } from '../specs/bank.ts';
import { specs } from '../specs/index.ts';
import { set } from '../specs/set.ts';
import type { Input, Output, SequentialSpec } from '../specs/spec.ts';
import { shapeMismatch } from './shapes.ts';

/** The names of the client operations. O(operations). */
export function operationNames({ operations: { f }, events: { fNames } }: History): string[] {
  return [...new Set(f)].map((id) => fNames.get(id)).sort();
}

/** Inference samples this many operations. A later mismatch is reported with its line. */
const sampleMax = 1_000;

/** The specs that define all these operations. */
export function specsWith(names: readonly string[]): readonly SequentialSpec[] {
  return specs.filter((spec) => names.every((name) => hasOperation(spec, name)));
}

/** The specs that match the operations and value shapes of a history, most likely first. */
export function inferSpecs(history: History, initial: Json = null): readonly SequentialSpec[] {
  const names = operationNames(history);
  const candidates = specsWith(names).filter((spec) => spec !== set || !onlyCounts(history));
  // Both sets and counters have `add` and `read`, so tell them apart by their values: a set is read as a list.
  const accepts = (one: History, spec: SequentialSpec): boolean =>
    mismatchOf(one, spec, sampleMax) === undefined;
  const asRecorded = candidates.filter((spec) => accepts(history, spec));
  const isCanonical = asRecorded.length > 0;
  const normalized = (spec: SequentialSpec): History =>
    isCanonical ? history : normalizeOutputs(history, spec);
  const accepting = isCanonical ? asRecorded : candidates.filter((spec) => accepts(normalized(spec), spec));
  const recognised = accepting.filter((spec) => isRecognised(history, spec));
  if (recognised.length > 0) return recognised;
  // Without writes there are no shapes to compare.
  if (names.every((name) => accepting[0]?.observers.includes(name))) return accepting;
  const shapeMatches = accepting.filter(
    (spec) => spec.recognises === undefined && shapeMismatch(normalized(spec), spec, initial) === undefined,
  );
  return [shapeMatches, accepting].find(({ length }) => length > 0) ?? candidates;
}

/** Whether the same number is added to a key again and again, and no read shows a set. That is a counter. */
function onlyCounts({ operations, events }: History): boolean {
  const { f, key, input, outcome } = operations;
  const add = events.fNames.find('add');
  if (f.some((id, row) => id !== add && (outcome[row] === okOutcome || events.fNames.get(id) !== 'read')))
    return false;
  const added: string[] = [];
  for (let row = 0; row < operations.length && added.length < sampleMax; row++) {
    if (f[row] !== add || outcome[row] !== okOutcome) continue;
    if (typeof events.values.get(input[row] ?? nullId) !== 'number') return false;
    added.push(`${key[row]} ${input[row]}`);
  }
  return new Set(added).size < added.length;
}

/** Whether a sampled operation has a shape that is unique to this spec. */
function isRecognised({ operations, events }: History, spec: SequentialSpec): boolean {
  if (!spec.recognises) return false;
  const { f, input, output, outcome } = operations;
  for (let row = 0; row < operations.length && row < sampleMax; row++) {
    const invocation = { f: events.fNames.get(f[row] ?? 0), value: events.values.get(input[row] ?? nullId) };
    const isOk = outcome[row] === okOutcome;
    if (spec.recognises(invocation, isOk ? { value: events.values.get(output[row] ?? nullId) } : 'unknown'))
      return true;
  }
  return false;
}

function hasOperation(spec: SequentialSpec, name: string): boolean {
  return spec.operations.some(({ f }) => f === name);
}

export interface Mismatch {
  /** The index of the offending event. */
  readonly index: number;
  readonly problem: string;
}

/** The first operation, within `rowsMax`, that the spec does not define or whose values it rejects. */
export function mismatchOf(history: History, spec: SequentialSpec, rowsMax = Infinity): Mismatch | undefined {
  const { operations, events } = history;
  const { f, input, output, outcome, start } = operations;
  const seen = new SeenOperations(events.values.size);
  const names = Array.from({ length: events.fNames.size }, (_, id) => events.fNames.get(id));
  const isKnown = names.map((name) => hasOperation(spec, name));
  /** Whole-value reads and writes accept any value. */
  const acceptsAnyValue = names.map((name) =>
    ['read', 'write', 'clear'].includes(spec.accesses?.[name] ?? ''),
  );
  for (let row = 0; row < operations.length && row < rowsMax; row++) {
    const fId = f[row] ?? 0;
    if (isKnown[fId] !== true)
      return { index: start[row] ?? 0, problem: unknownOperation(spec, names[fId] ?? '') };
    if (acceptsAnyValue[fId] === true) continue;
    const response = outcome[row] === okOutcome ? (output[row] ?? 0) : -1;
    if (!seen.isFirst(fId, input[row] ?? 0, response)) continue;
    const problem = problemOf(
      spec,
      { f: names[fId] ?? '', value: events.values.get(input[row] ?? 0) },
      response === -1 ? 'unknown' : { value: events.values.get(response) },
    );
    if (problem !== undefined) return { index: offendingEvent(history, row, spec), problem };
  }
  return spec.step === bank.step || spec.step === overdraftBank.step ? unlistedAccount(history) : undefined;
}

/** Finds a transfer that names an account outside the list of balances that reads return. */
function unlistedAccount({ operations, events }: History): Mismatch | undefined {
  const { f, input, output, outcome, start, completion } = operations;
  const read = events.fNames.find('read');
  const transfer = events.fNames.find('transfer');
  const lengthOf = (row: number): number => {
    const response = events.values.get(output[row] ?? nullId);
    return f[row] === read && outcome[row] === okOutcome && Array.isArray(response) ? response.length : 0;
  };
  const listed = f.findIndex((_, row) => lengthOf(row) > 0);
  if (listed === -1) return undefined;
  const accounts = Object.keys(Array.from({ length: lengthOf(listed) }, String));
  for (let row = 0; row < operations.length; row++) {
    if (f[row] !== transfer) continue;
    const { from, to } = transferOf(events.values.get(input[row] ?? nullId));
    const unlisted = [from, to].find((account) => !accounts.includes(account));
    if (unlisted === undefined) continue;
    const problem =
      `bank: account ${unlisted} is unknown. Reads return a list of balances, so the accounts are numbered 0 to ${accounts.length - 1} (see event ` +
      `${completion[listed]}); to use other names, record each read as a map from account name to balance`;
    return { index: start[row] ?? 0, problem };
  }
  return undefined;
}

function unknownOperation(spec: SequentialSpec, name: string): string {
  const known = spec.operations.map(({ f }) => f).join(', ');
  return `${spec.name} has no operation '${name}'; its operations are ${known}`;
}

function problemOf(spec: SequentialSpec, input: Input, output: Output): string | undefined {
  try {
    spec.step(spec.init(), input, output);
    return undefined;
  } catch (error) {
    if (error instanceof TypeError) return `${spec.name}: ${error.message}`;
    throw error;
  }
}

/** The event to blame: the invocation if the spec rejects it alone, otherwise the completion. */
function offendingEvent({ operations, events }: History, row: number, spec: SequentialSpec): number {
  const { f, input, start, completion } = operations;
  const invocation = {
    f: events.fNames.get(f[row] ?? 0),
    value: events.values.get(input[row] ?? 0),
  };
  const isInputInvalid = problemOf(spec, invocation, 'unknown') !== undefined;
  const completed = completion[row] ?? -1;
  return isInputInvalid || completed === -1 ? (start[row] ?? 0) : completed;
}

/** The maximum number of distinct operations to remember. */
const seenMax = 10_000;

/** A bounded set of the operations that were already validated. */
class SeenOperations {
  private readonly seen = new Set<number>();
  private readonly valueCount: number;

  constructor(valueCount: number) {
    this.valueCount = valueCount;
  }

  /** Takes the ids of the operation, its input and its output (−1 for none). */
  isFirst(f: number, input: number, output: number): boolean {
    const id = (f * this.valueCount + input) * (this.valueCount + 1) + output + 1;
    if (!Number.isSafeInteger(id)) return true;
    if (this.seen.has(id)) return false;
    if (this.seen.size < seenMax) this.seen.add(id);
    return true;
  }
}
