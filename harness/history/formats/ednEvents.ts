/**
 * Parses the operations of a Jepsen or Knossos file into history columns. They are either maps such as `{:process 0,
 * :type :invoke, :f :read, :value nil}` or tuples `[process type f value]`.
 */
import { infoType, invokeType, nemesisProcess, okType, opTypes } from '../columns/events.ts';
import type { HistoryBuilder } from '../columns/history.ts';
import { noName, nullId } from '../columns/interner.ts';
import { GrowableArray } from '../columns/growing.ts';
import type { Json } from '../../base/json.ts';
import { isRefusal } from '../../contract/event.ts';
import { keyText } from '../../specs/describe.ts';
import type { EdnReader } from './ednReader.ts';
import { columnsOf } from '../tables/roles.ts';
import { isObserver } from '../tables/cells.ts';
import { isOutcome, typeOf } from '../tables/statuses.ts';
import {
  closeBrace,
  closeBracket,
  closeParenthesis,
  colon,
  hash,
  openBrace,
  openBracket,
  openParenthesis,
} from '../columns/syntax.ts';
import { isTransaction, normalized, transactionF } from './transactions.ts';
import { isHarmless, Unchecked } from './unchecked.ts';

/** The process code shared by all operations that have no process. */
export const unnamedProcess = -2;

/** The recognized map keys, followed by the event types. The reader interns these tokens first. */
export const knownTokens = [
  ...['process', 'type', 'f', 'value', 'time', 'index', 'error', 'refusal', 'key', 'node'],
  ...['final?', 'seek-to-beginning?', 'rebalance-log'],
  ...opTypes,
] as const;
const tokenOf = (name: (typeof knownTokens)[number]): number => knownTokens.indexOf(name);
const processField = tokenOf('process');
const typeField = tokenOf('type');
const fField = tokenOf('f');
const valueField = tokenOf('value');
const timeField = tokenOf('time');
const indexField = tokenOf('index');
const errorField = tokenOf('error');
const refusalField = tokenOf('refusal');
const keyField = tokenOf('key');
const nodeField = tokenOf('node');
const finalField = tokenOf('final?');
const rewindField = tokenOf('seek-to-beginning?');
const rebalanceField = tokenOf('rebalance-log');
const invokeToken = tokenOf('invoke');

const noType = -1;
const example = 'a map like {:process 0, :type :invoke, :f :read, :value nil}';

/** An event that needs no further validation. The numbers are the builder's ids. */
export interface PlainEvent {
  readonly type: number;
  readonly f: number;
  readonly value: number;
  readonly error: string | undefined;
}

/** Reads operations into a builder, one at a time. */
export class EdnEvents {
  /** The line of each event. */
  readonly lines = new GrowableArray(Int32Array);
  /** Whether any `:index` differed from the event's position in the file. */
  hasIndexMismatch = false;
  /** The events marked `:final? true`, and those marked `:seek-to-beginning? true`. */
  readonly finals = new Set<number>();
  readonly rewinds = new Set<number>();
  readonly rebalances = new Map<number, Json>();
  readonly unchecked = new Unchecked();
  /** The inferred role of each nonstandard field, by token. */
  private readonly others = new Map<number, 'key' | 'value' | 'output' | 'none' | 'harmless'>();
  readonly reader: EdnReader;
  readonly builder: HistoryBuilder;

  // The fields of the operation being read.
  private process = unnamedProcess;
  private type = noType;
  private f: string | undefined;
  private value = nullId;
  /** The value of a nonstandard field that may hold a read's result. */
  private output: Json = null;
  private hasValue = false;
  private isTransaction = false;
  private timeNs = 0;
  private error: string | undefined;
  private key: Json | undefined;
  private node: string | undefined;
  /** The token of a process that is a keyword. */
  private keyword = 0;
  private ignored: (readonly [field: number, value: Json])[] = [];

  constructor(reader: EdnReader, builder: HistoryBuilder) {
    this.reader = reader;
    this.builder = builder;
  }

  /** Reads the next operation and appends it. */
  read(): void {
    const { reader } = this;
    this.clear();
    let first = reader.peek();
    while (first === hash) {
      reader.tag();
      first = reader.peek();
    }
    const { line } = reader.cursor;
    if (first === openBrace) this.readMap();
    else if (first === openBracket) this.readTuple(closeBracket);
    else if (first === openParenthesis) this.readTuple(closeParenthesis);
    else reader.cursor.reject(`expected an operation, ${example}, found ${reader.cursor.excerpt()}`);
    this.append(line);
  }

  /** Appends a client's operation that the caller has parsed. */
  appendPlain(line: number, process: number, { type, f, value, error }: PlainEvent, timeNs?: number): void {
    const { builder } = this;
    const index = builder.length;
    if (error !== undefined) builder.errors.add(index, builder.errors.texts.idOf(error));
    builder.appendIds(type, builder.processes.codeOf(process), f, noName, value, timeNs ?? index, noName);
    this.lines.push(line);
  }

  /** The client's event that was just read, if `appendPlain` can repeat all of it. */
  lastIfPlain(): PlainEvent | undefined {
    const { builder, type, value, error } = this;
    const marks = [this.finals, this.rewinds, this.rebalances, builder.refusals];
    if (this.key !== undefined || this.node !== undefined || marks.some((one) => one.has(builder.length - 1)))
      return undefined;
    if (type === okType && this.ignored.length > 0) return undefined;
    return { type, f: builder.fNames.idOf(this.requireF(0)), value, error };
  }

  private clear(): void {
    this.reader.isInValue = false;
    this.reader.kinds.drop();
    this.process = unnamedProcess;
    this.type = noType;
    this.f = undefined;
    this.value = nullId;
    this.output = null;
    this.hasValue = false;
    this.isTransaction = false;
    this.timeNs = this.builder.length;
    this.error = undefined;
    this.key = undefined;
    this.node = undefined;
    if (this.ignored.length > 0) this.ignored = [];
  }

  private readMap(): void {
    const { reader } = this;
    reader.take();
    for (let first = reader.peek(); first !== closeBrace; first = reader.peek()) {
      if (first === colon) this.readField(reader.keyword());
      else {
        reader.form();
        this.expectValue();
        reader.form();
      }
    }
    reader.take();
  }

  private readField(field: number): void {
    this.expectValue();
    const { reader } = this;
    switch (field) {
      case processField:
        return this.readProcess();
      case typeField:
        return this.readType();
      case fField:
        return this.readF();
      case valueField:
        this.hasValue = true;
        return this.readValue();
      case timeField:
        return this.readTime();
      case indexField:
        this.hasIndexMismatch = reader.form() !== this.builder.length || this.hasIndexMismatch;
        return;
      case errorField:
        this.error = errorText(reader.form());
        return;
      case refusalField:
        return this.readRefusal();
      case keyField:
        this.key = reader.form();
        return;
      case nodeField:
        this.node = errorText(reader.form());
        return;
      case finalField:
        if (reader.form() === true) this.finals.add(this.builder.length);
        return;
      case rewindField:
        if (reader.form() === true) this.rewinds.add(this.builder.length);
        return;
      case rebalanceField:
        this.rebalances.set(this.builder.length, reader.form());
        return;
      default:
        return this.readOther(field);
    }
  }

  private readRefusal(): void {
    const refusal = this.reader.form();
    if (isRefusal(refusal)) this.builder.refusals.set(this.builder.length, refusal);
  }

  /** Uses a nonstandard field as the key or value if the standard one is missing. Other fields are skipped. */
  private readOther(field: number): void {
    const { reader } = this;
    let role = this.others.get(field);
    if (role === undefined) {
      const name = reader.tokens.get(field);
      const { key, value, output } = columnsOf([name]);
      const other = isHarmless(name) ? 'harmless' : 'none';
      role = key ? 'key' : value ? 'value' : output ? 'output' : other;
      this.others.set(field, role);
    }
    if (role === 'value' && !this.hasValue) this.readValue();
    else if (role === 'key' && this.key === undefined) this.key = reader.form();
    else {
      const value = reader.form();
      if (role === 'output') this.output = value;
      if (role !== 'harmless') this.ignored.push([field, value]);
    }
  }

  private expectValue(): void {
    if (this.reader.peek() === closeBrace)
      this.reader.cursor.reject('expected a value for the last key of this operation');
  }

  /** Reads `[process type f value]`, where the value is optional. */
  private readTuple(close: number): void {
    const { reader } = this;
    reader.take();
    this.readProcess();
    this.readType();
    this.readF();
    if (reader.peek() !== close) this.readValue();
    if (reader.peek() !== close)
      reader.cursor.reject(
        `expected [process type f value], found an extra element: ${reader.cursor.excerpt()}`,
      );
    reader.take();
  }

  private readProcess(): void {
    const { reader } = this;
    if (reader.peek() === colon) {
      this.keyword = reader.keyword();
      this.process = nemesisProcess;
      return;
    }
    const place = reader.cursor.at;
    const process = reader.form();
    if (process === null) return;
    if (typeof process !== 'number' || process < 0 || !Number.isSafeInteger(process))
      return reader.cursor.reject(
        `expected a process (a non-negative integer or a keyword), found ${reader.cursor.excerpt(place)}`,
      );
    this.process = this.builder.processes.codeOf(process);
  }

  private readType(): void {
    const { reader } = this;
    const isKeyword = reader.peek() === colon;
    const place = reader.cursor.at;
    const token = isKeyword ? reader.keyword() : noType;
    const type = token - invokeToken;
    if (type >= 0 && type < opTypes.length) {
      this.type = type;
      return;
    }
    // Slow path for rare spellings such as `:OK` and "ok".
    const named = typeOf(isKeyword ? reader.tokens.get(token) : reader.form());
    if (named === undefined)
      return reader.cursor.reject(
        `expected a type (:invoke, :ok, :fail or :info), found ${reader.cursor.excerpt(place)}`,
      );
    this.type = opTypes.indexOf(named);
  }

  private readF(): void {
    const { reader } = this;
    reader.peek();
    const place = reader.cursor.at;
    const f = reader.form();
    if (f === null) return;
    if (typeof f !== 'string' || f === '')
      return reader.cursor.reject(`expected an operation name in :f, found ${reader.cursor.excerpt(place)}`);
    this.f = f;
  }

  private readTime(): void {
    const time = this.reader.form();
    if (typeof time === 'number') this.timeNs = time;
  }

  /**
   * Transactions are recognized by their value, because their `:f` varies: it may be missing, or `:read` if they only
   * read.
   */
  private readValue(): void {
    const { reader } = this;
    const { values } = this.builder;
    const first = reader.peek();
    reader.isInValue = true;
    if (first !== openBracket && first !== openParenthesis) {
      this.value = reader.valueId(values);
      reader.isInValue = false;
      return;
    }
    const value = reader.form();
    reader.isInValue = false;
    this.isTransaction = isTransaction(value);
    this.value = values.idOf(isTransaction(value) ? normalized(value) : value);
  }

  private append(line: number): void {
    const { builder, process, node, error } = this;
    const key = this.key === undefined ? undefined : keyText(this.key);
    if (key !== undefined && typeof this.key !== 'string') builder.countNonStringKey(key);
    if (this.type === noType)
      this.reader.cursor.reject(`expected an operation with a :type, ${example}`, line);
    const isNilRead = this.type === okType && this.value === nullId && isObserver(this.f ?? '');
    if (isNilRead && this.output !== null && !isOutcome(this.output))
      this.reader.cursor.reject(
        'the result of a read belongs in :value, but :value is nil and another field holds ' +
          JSON.stringify(this.output),
        line,
      );
    const isChecked = process !== nemesisProcess && (this.type === invokeType || this.type === okType);
    const conflict = isChecked ? this.reader.kinds.keep() : undefined;
    if (conflict !== undefined) this.reader.cursor.reject(conflict, line);
    if (error !== undefined) builder.errors.add(builder.length, builder.errors.texts.idOf(error));
    builder.appendIds(
      process === nemesisProcess ? infoType : this.type,
      process,
      builder.fNames.idOf(this.requireF(line)),
      key === undefined ? noName : builder.keyNames.idOf(key),
      this.value,
      this.timeNs,
      node === undefined ? noName : builder.nodeNames.idOf(node),
    );
    this.lines.push(line);
    if (this.type === okType) this.countUnchecked(line);
  }

  private countUnchecked(line: number): void {
    const { tokens } = this.reader;
    if (this.process !== nemesisProcess)
      for (const [field, value] of this.ignored) this.unchecked.addField(tokens.get(field), value, line);
    else if (!tokens.get(this.keyword).includes('nemesis'))
      this.unchecked.add('an operation whose process is a keyword, which means the nemesis', line);
  }

  private requireF(line: number): string {
    if (this.process === nemesisProcess) return this.f ?? 'nemesis';
    if (this.isTransaction) return transactionF;
    return this.f ?? this.reader.cursor.reject(`expected an operation with an :f, ${example}`, line);
  }
}

/** Converts an error of any type to a string. */
function errorText(error: Json): string {
  return typeof error === 'string' ? error : JSON.stringify(error);
}
