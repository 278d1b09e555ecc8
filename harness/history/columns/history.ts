/**
 * The columnar history that checkers read. Each event is a row of small integers, so millions of events fit in memory
 * and can be scanned at memory speed. `op(index)` returns an event as an object, for explanations.
 *
 * An event takes 29 bytes, an operation 33, and a distinct value about 30 plus its text. Objects would take ten times
 * the memory and time. The meaning of nil reads and failed cas operations depends on the recorder, so it belongs to
 * the history (`readAs`), not to a checker.
 */
import type { NodeId } from '../../base/ids.ts';
import {
  findingEvents,
  type AssumedRefusal,
  type Op,
  type OpList,
  type Operation,
  type Process,
  type Refusal,
} from '../../contract/event.ts';
import { Errors } from './errors.ts';
import { enlarged } from './growing.ts';
import {
  nemesisProcess,
  opTypes,
  defaultReading,
  type Events,
  type Reading,
  type RunReading,
} from './events.ts';
import { Names, noName, Values } from './interner.ts';
import { noEvent, pair, type Operations } from './operations.ts';
import { opViewsOf } from './opViews.ts';
import { Processes } from './processes.ts';

/** An immutable history. Sub-histories keep the original event indices. */
export class History {
  readonly events: Events;
  readonly reading: RunReading;
  private paired: Operations | undefined;
  private healedAt: number | undefined;

  constructor(events: Events, reading: Reading = defaultReading) {
    this.events = events;
    this.reading = reading;
  }

  /** Builds a history from events, which must be numbered from 0. */
  static of(ops: Iterable<Op>, reading: Reading = defaultReading): History {
    const builder = new HistoryBuilder();
    for (const op of ops) builder.append(op);
    return builder.build(reading);
  }

  get length(): number {
    return this.events.length;
  }

  /** The client operations, in the order of their invocations. Throws MalformedHistory. O(events) the first time. */
  get operations(): Operations {
    return (this.paired ??= pair(this.events, this.reading));
  }

  /** Throws MalformedHistory now, rather than when the operations are first used. */
  validate(): void {
    this.paired ??= pair(this.events, this.reading);
  }

  /**
   * The index of the last nemesis event, normally the final heal, or `noEvent` (-1) if there is none. Events that
   * only report a finding do not count. O(events) the first time.
   */
  get lastNemesisEvent(): number {
    const { process: codes, f, fNames } = this.events;
    return (this.healedAt ??= codes.findLastIndex(
      (code, index) => code === nemesisProcess && !findingEvents.includes(fNames.get(f[index] ?? 0)),
    ));
  }

  /** The event at an index, as an object. */
  op(index: number): Op {
    const { type, process, f, key, value, node, timeNs, fNames, keyNames, nodeNames, values } = this.events;
    if (!(index >= 0 && index < this.length)) throw new RangeError(`the history has no event ${index}`);
    const error = this.events.errors.of(index);
    const refusal = this.events.refusals?.get(index);
    const assumed = this.events.assumed?.get(index);
    const keyId = key[index] ?? noName;
    const nodeId = node[index] ?? noName;
    const processName = this.events.clientNames?.get(process[index] ?? 0);
    return {
      index,
      timeNs: timeNs[index] ?? 0,
      process: this.events.processes.processOf(process[index] ?? 0),
      ...(processName === undefined ? {} : { processName }),
      type: opTypes[type[index] ?? 0] ?? 'info',
      f: fNames.get(f[index] ?? 0),
      ...(keyId === noName ? {} : { key: keyNames.get(keyId) }),
      value: values.get(value[index] ?? 0),
      ...(error === undefined ? {} : { error }),
      ...(refusal === undefined ? {} : { refusal }),
      ...(assumed === undefined ? {} : { assumed }),
      ...(nodeId === noName ? {} : { node: nodeNames.get(nodeId) as NodeId }),
    };
  }

  /** A row of `operations`, as objects. */
  operation(row: number): Operation {
    const { start, completion } = this.operations;
    const completed = completion[row] ?? noEvent;
    const invocation = this.op(start[row] ?? noEvent);
    return completed === noEvent ? { invocation } : { invocation, completion: this.op(completed) };
  }

  /** The client operations as objects, in the order of their invocations. */
  *pairs(): Generator<Operation> {
    for (let row = 0; row < this.operations.length; row++) yield this.operation(row);
  }

  /** All events as objects, in order. */
  *ops(): Generator<Op> {
    for (let index = 0; index < this.length; index++) yield this.op(index);
  }

  /** All events as objects that take no memory until they are used, with the times that `timeOf` gives. */
  opViews(timeOf: (index: number) => number): OpList {
    return opViewsOf(this.events, timeOf);
  }

  /** The same events, with their responses interpreted differently. */
  readAs(reading: RunReading): History {
    const { nilRead, failedCas, ownWrites = 'seen', writesLackContext } = this.reading;
    const isSame =
      reading.nilRead === nilRead &&
      reading.failedCas === failedCas &&
      reading.writesLackContext === writesLackContext &&
      (reading.ownWrites ?? 'seen') === ownWrites;
    return isSame ? this : new History(this.events, reading);
  }

  /** The same operations, attributed to other nodes. `node` is indexed by event. */
  answeredBy(nodes: Pick<Events, 'node' | 'nodeNames'>): History {
    const result = new History({ ...this.events, ...nodes }, this.reading);
    result.paired = this.operations;
    return result;
  }

  /** The same operations with other keys. `key` is indexed by event. */
  withKeys(keys: Pick<Events, 'key' | 'keyNames'>): History {
    const { start } = this.operations;
    const rekeyed = new History({ ...this.events, ...keys }, this.reading);
    rekeyed.paired = this.operations.select(start.map((_, row) => row));
    rekeyed.paired.key.set(start.map((event) => keys.key[event] ?? noName));
    return rekeyed;
  }

  /** A copy of the operations, which the caller may change. `fNames` must give the history's names the same ids. */
  withNames(fNames: Names): History {
    const result = new History({ ...this.events, fNames }, this.reading);
    result.paired = this.operations.select(this.operations.start.map((_, row) => row));
    return result;
  }

  /** The sub-history with only these rows of `operations`. Event indices are unchanged. */
  restrictedTo(rows: ArrayLike<number>): History {
    const part = new History(this.events, this.reading);
    part.paired = this.operations.select(rows);
    return part;
  }

  /** The same operations, all ending after the last event, so that none precedes another. */
  overlapping(): History {
    const { start, end } = this.operations;
    const result = new History(this.events, this.reading);
    result.paired = this.operations.select(start.map((_, row) => row));
    result.paired.end.set(end.map((event) => Math.max(event, this.length)));
    return result;
  }

  /**
   * The history as of the event at this index: operations that succeed later are open, but failures remain known.
   * `operation(row)` still returns the later completions.
   */
  at(index: number): History {
    const before = new History(this.events, this.reading);
    before.paired = this.operations.at(index);
    return before;
  }
}

const columnNames = ['type', 'process', 'f', 'key', 'value', 'node', 'timeNs'] as const;
type Columns = Pick<Events, (typeof columnNames)[number]>;
export type Column = Columns[keyof Columns];

export function mapColumns(columns: Columns, change: (column: Column) => Column): Columns {
  return Object.fromEntries(columnNames.map((name) => [name, change(columns[name])])) as Columns;
}

/** Builds the columns of a history from events. */
export class HistoryBuilder {
  readonly fNames = new Names();
  readonly keyNames = new Names();
  readonly nodeNames = new Names();
  readonly values = new Values();
  readonly processes = new Processes();
  readonly errors = new Errors();
  readonly refusals = new Map<number, Refusal>();
  private readonly assumed = new Map<number, AssumedRefusal>();
  private readonly clientNames = new Map<number, string>();
  private columns: Columns;
  private rows = 0;
  /** For each key id, the number of events in which the key was not a string. */
  private readonly nonStringKeys: number[] = [];

  /** An accurate `eventsExpected` avoids copying as the columns grow. */
  constructor(eventsExpected = 256) {
    const capacity = Math.max(1, eventsExpected);
    const ids = (): Int32Array => new Int32Array(capacity);
    const [type, timeNs] = [new Uint8Array(capacity), new Float64Array(capacity)];
    this.columns = { type, process: ids(), f: ids(), key: ids(), value: ids(), node: ids(), timeNs };
  }

  get length(): number {
    return this.rows;
  }

  /** Throws InvalidValue, and appends nothing, if the value cannot be stored. `value` is its id in `values`. */
  append(op: Op, value: number = this.values.idOf(op.value)): void {
    if (op.error !== undefined) this.errors.add(this.length, this.errors.texts.idOf(op.error));
    if (op.refusal !== undefined) this.refusals.set(this.length, op.refusal);
    if (op.assumed !== undefined) this.assumed.set(this.length, op.assumed);
    if (op.processName !== undefined) this.nameProcess(op.process, op.processName);
    this.appendIds(
      opTypes.indexOf(op.type),
      this.processes.codeOf(op.process),
      this.fNames.idOf(op.f),
      op.key === undefined ? noName : this.keyNames.idOf(op.key),
      value,
      op.timeNs,
      op.node === undefined ? noName : this.nodeNames.idOf(op.node),
    );
  }

  /** Appends an event that is already encoded with the codes and ids of this builder's tables. */
  appendIds(
    type: number,
    process: number,
    f: number,
    key: number,
    value: number,
    timeNs: number,
    node: number = noName,
  ): void {
    const row = this.rows++;
    if (row === this.columns.type.length) this.columns = mapColumns(this.columns, enlarged);
    const { columns } = this;
    columns.type[row] = type;
    columns.process[row] = process;
    columns.f[row] = f;
    columns.key[row] = key;
    columns.value[row] = value;
    columns.node[row] = node;
    columns.timeNs[row] = timeNs;
  }

  nameProcess(process: Process, name: string): void {
    this.clientNames.set(this.processes.codeOf(process), name);
  }

  /** Records that a key was not a string in this many events, because 1 and "1" are different keys. */
  countNonStringKey(name: string, events = 1): void {
    this.countNonStringKeyId(this.keyNames.idOf(name), events);
  }

  countNonStringKeyId(id: number, events = 1): void {
    this.nonStringKeys[id] = (this.nonStringKeys[id] ?? 0) + events;
  }

  /** Returns the history. The builder must not be used afterwards. */
  build(reading: Reading = defaultReading): History {
    const { length, fNames, keyNames, nodeNames, values, processes, clientNames, errors, refusals } = this;
    // Unused capacity takes address space but no memory.
    const columns = mapColumns(this.columns, (column) => column.subarray(0, length));
    const twoKeys = this.findAmbiguousKey(columns.key);
    return new History(
      {
        length,
        ...columns,
        fNames,
        keyNames,
        nodeNames,
        values,
        processes,
        ...(clientNames.size > 0 && { clientNames }),
        errors,
        ...(refusals.size > 0 && { refusals }),
        ...(this.assumed.size > 0 && { assumed: this.assumed }),
        ...(twoKeys !== undefined && { twoKeys }),
      },
      reading,
    );
  }

  private findAmbiguousKey(keys: Int32Array): string | undefined {
    const { nonStringKeys } = this;
    if (nonStringKeys.length === 0) return undefined;
    const left = Int32Array.from({ length: this.keyNames.size }, (_, id) => nonStringKeys[id] ?? 0);
    for (const key of keys) if (key !== noName) left[key] = (left[key] ?? 0) - 1;
    const id = left.findIndex((count, key) => count !== 0 && nonStringKeys[key] !== undefined);
    return id === -1 ? undefined : this.keyNames.get(id);
  }
}
