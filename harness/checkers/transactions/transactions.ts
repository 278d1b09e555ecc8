/**
 * Transactions in columnar form: each row of `history.operations` with its micro-operations, and keys and elements as
 * numbers. Lists that were read stay in the canonical text of the response and are compared as bytes.
 */
import type { Json } from '../../base/json.ts';
import { CodedError } from '../../contract/exit.ts';
import { canonicalText } from '../../history/columns/canonical.ts';
import { GrowableArray } from '../../history/columns/growing.ts';
import type { History } from '../../history/columns/history.ts';
import { noName, nullId } from '../../history/columns/interner.ts';
import { Numbers } from '../../history/columns/numbers.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import { initialValueOf } from '../../specs/txn.ts';
import type { Budget } from '../checker.ts';
import { budgetUsedUp } from '../conclude.ts';
import { appendMicro, MicroScanner, readMicro, writeMicro } from '../../history/columns/microScanner.ts';
import { linksOf, type Links } from './links.ts';
import { Tokens } from './tokens.ts';

/** Transaction status: known to have taken effect. */
export const committed = 0;
/** Failed, so none of it took effect. */
export const aborted = 1;
/** Open, and none of its writes was read, so it may never have happened. */
export const unseen = 2;

/** The type of value that keys hold, and how transactions are recorded. */
export type Dialect = 'lists' | 'registers' | 'single-lists';

/** No token: a register's initial value, whether read or written, or any read of a list. */
export const noToken = -1;

export interface Transactions extends Links {
  readonly history: History;
  readonly dialect: Dialect;
  /** The initial state of the registers (`initialValueOf`). Lists start empty. */
  readonly initial: Json;
  readonly length: number;
  /** Per transaction (a row of `history.operations`): `committed`, `aborted` or `unseen`. */
  readonly status: Uint8Array;
  /** Whether the transaction completed with `ok`. Only then do its reads have results. */
  readonly isOk: Uint8Array;
  /** The micro-operations of transaction t are `firstMicro[t] … firstMicro[t + 1] − 1`. */
  readonly firstMicro: Int32Array;
  /** Per micro-operation: its kind and its densely numbered key. */
  readonly kind: Uint8Array;
  readonly key: Int32Array;
  /** The token that was written or that a register read returned, otherwise `noToken`. */
  readonly token: Int32Array;
  /** For a list read: the range of its elements in `bytes`, excluding the brackets. */
  readonly listStart: Uint32Array;
  readonly listEnd: Uint32Array;
  readonly keyCount: number;
  readonly bytes: Uint8Array;
  readonly tokens: Tokens;
  /** The canonical text of a key. */
  keyText(key: number): string;
  /** The canonical text of a register's initial value. */
  initialText(key: number): string;
}

/** Thrown if a history cannot be checked. The message gives the reason. */
export class NotApplicable extends CodedError {
  override name = 'NotApplicable';
}

/**
 * Decodes the transactions of a history. O(size of the responses). Throws NotApplicable if the history is unsuitable
 * or the budget runs out.
 */
export function transactionsOf(
  history: History,
  dialect: Dialect,
  budget: Budget,
  initial: Json = null,
): Transactions {
  const decoder = new Decoder(history, dialect, initial);
  for (let row = 0; row < history.operations.length; row++) {
    if (row % rowsPerSpend === 0) spendOn(budget, rowsPerSpend);
    decoder.decode(row);
  }
  return decoder.transactions();
}

/** The same transactions without some of their micro-operations. O(micro-operations). */
export function withoutMicros(txns: Transactions, isLeftOut: (micro: number) => boolean): Transactions {
  const kept: number[] = [];
  const firstMicro = new Int32Array(txns.length + 1);
  for (let txn = 0; txn < txns.length; txn++) {
    for (let micro = txns.firstMicro[txn] ?? 0; micro < (txns.firstMicro[txn + 1] ?? 0); micro++)
      if (!isLeftOut(micro)) kept.push(micro);
    firstMicro[txn + 1] = kept.length;
  }
  const [kind, key] = [
    Uint8Array.from(kept, (at) => txns.kind[at] ?? 0),
    Int32Array.from(kept, (at) => txns.key[at] ?? 0),
  ];
  return {
    ...txns,
    firstMicro,
    kind,
    key,
    token: Int32Array.from(kept, (at) => txns.token[at] ?? noToken),
    listStart: Uint32Array.from(kept, (at) => txns.listStart[at] ?? 0),
    listEnd: Uint32Array.from(kept, (at) => txns.listEnd[at] ?? 0),
    ...linksOf(firstMicro, kind, key, txns.keyCount),
  };
}

/** Throws NotApplicable if the budget runs out. */
export function spendOn(budget: Budget, nodes: number): void {
  if (!budget.spend(nodes)) throw new NotApplicable(budgetUsedUp);
}

/** The number of transactions between budget checks. */
const rowsPerSpend = 4096;

class Decoder {
  private readonly history: History;
  private readonly dialect: Dialect;
  private readonly initial: Json;
  /** By key. */
  private readonly initialTokens: number[] = [];
  private readonly bytes: Uint8Array;
  private readonly scanner: MicroScanner;
  private readonly tokens = new Tokens();
  private readonly keys = new Numbers();
  private readonly nullToken: number;
  private readonly names: { readonly txn: number; readonly append: number; readonly read: number };
  private readonly isNullUnknown: boolean;
  private readonly status: Uint8Array;
  private readonly isOk: Uint8Array;
  private readonly firstMicro: Int32Array;
  private readonly kind: GrowableArray<Uint8Array>;
  private readonly key: GrowableArray<Int32Array>;
  private readonly token: GrowableArray<Int32Array>;
  private readonly listStart: GrowableArray<Uint32Array>;
  private readonly listEnd: GrowableArray<Uint32Array>;

  constructor(history: History, dialect: Dialect, initial: Json) {
    const { fNames, values } = history.events;
    const rows = history.operations.length;
    this.history = history;
    this.dialect = dialect;
    this.initial = initial;
    this.bytes = values.textBytes;
    this.scanner = new MicroScanner(this.bytes);
    this.nullToken = this.tokens.ofText('null');
    this.names = { txn: fNames.find('txn'), append: fNames.find('append'), read: fNames.find('read') };
    this.isNullUnknown = history.reading.nilRead === 'unknown';
    this.status = new Uint8Array(rows);
    this.isOk = new Uint8Array(rows);
    this.firstMicro = new Int32Array(rows + 1);
    this.kind = new GrowableArray(Uint8Array, 2 * rows + 1);
    this.key = new GrowableArray(Int32Array, 2 * rows + 1);
    this.token = new GrowableArray(Int32Array, 2 * rows + 1);
    this.listStart = new GrowableArray(Uint32Array, 2 * rows + 1);
    this.listEnd = new GrowableArray(Uint32Array, 2 * rows + 1);
  }

  decode(row: number): void {
    const { outcome, input, output } = this.history.operations;
    const isOk = outcome[row] === okOutcome;
    this.status[row] = isOk ? committed : outcome[row] === failOutcome ? aborted : unseen;
    this.isOk[row] = isOk ? 1 : 0;
    const value = (isOk ? output : input)[row] ?? 0;
    if (this.dialect === 'single-lists') this.decodeSingle(row, value, isOk);
    else this.decodeMicros(row, value, isOk);
    this.firstMicro[row + 1] = this.kind.length;
  }

  /** If transactions do not see their own writes, their reads are treated as coming first. */
  private decodeMicros(row: number, value: number, isOk: boolean): void {
    if (this.history.operations.f[row] !== this.names.txn) throw this.malformed(row);
    const readsFirst = this.history.reading.ownWrites === 'unseen';
    this.decodeSome(row, value, isOk, (kind) => !readsFirst || kind === readMicro);
    if (readsFirst) this.decodeSome(row, value, isOk, (kind) => kind !== readMicro);
  }

  private decodeSome(row: number, value: number, isOk: boolean, isWanted: (kind: number) => boolean): void {
    const { values } = this.history.events;
    const { scanner, bytes, tokens } = this;
    if (!scanner.open(values.textStart(value), values.textEnd(value))) throw this.malformed(row);
    const written = this.dialect === 'lists' ? appendMicro : writeMicro;
    for (let found = scanner.next(); found !== 0; found = scanner.next()) {
      const { kind, valueStart, valueEnd } = scanner;
      if (found < 0 || (kind !== readMicro && kind !== written)) throw this.malformed(row);
      if (!isWanted(kind)) continue;
      const key = this.keys.ordinalOf(tokens.of(bytes, scanner.keyStart, scanner.keyEnd));
      if (kind !== readMicro) this.write(kind, key, this.tokenAt(valueStart, valueEnd));
      else if (isOk) this.read(row, key, valueStart, valueEnd);
    }
  }

  /** Decodes a standalone append or read. */
  private decodeSingle(row: number, value: number, isOk: boolean): void {
    const { operations, events } = this.history;
    const f = operations.f[row] ?? -1;
    const key = this.keys.ordinalOf(operations.key[row] ?? noName);
    const start = events.values.textStart(value);
    const end = events.values.textEnd(value);
    if (f === this.names.append) this.write(appendMicro, key, this.tokenOf(operations.input[row] ?? 0));
    else if (f !== this.names.read || (start === end && value !== nullId)) throw this.malformed(row);
    else if (isOk) this.read(row, key, start, end);
  }

  /** The token for one of the history's values. */
  private tokenOf(id: number): number {
    const { values } = this.history.events;
    const start = values.textStart(id);
    const end = values.textEnd(id);
    if (start === end) return this.tokens.ofText(JSON.stringify(values.get(id)));
    return this.tokens.of(this.bytes, start, end);
  }

  private tokenAt(start: number, end: number): number {
    return start === end ? this.nullToken : this.tokens.of(this.bytes, start, end);
  }

  private initialToken(key: number): number {
    const { initial, tokens, keys } = this;
    if (initial === null) return this.nullToken;
    return (this.initialTokens[key] ??= tokens.ofText(
      canonicalText(initialValueOf(initial, JSON.parse(tokens.textOf(keys.get(key))) as Json)),
    ));
  }

  private registerToken(key: number, token: number): number {
    return token === this.initialToken(key) ? noToken : token;
  }

  private write(kind: number, key: number, token: number): void {
    this.push(kind, key, this.dialect === 'registers' ? this.registerToken(key, token) : token, 0, 0);
  }

  private read(row: number, key: number, start: number, end: number): void {
    const isNull = start === end || isNullText(this.bytes, start, end);
    if (isNull && this.isNullUnknown) return;
    if (this.dialect === 'registers')
      this.push(
        readMicro,
        key,
        this.registerToken(key, isNull ? this.nullToken : this.tokenAt(start, end)),
        0,
        0,
      );
    else if (isNull) this.push(readMicro, key, noToken, 0, 0);
    else if (this.bytes[start] === 0x5b) this.push(readMicro, key, noToken, start + 1, end - 1);
    else throw this.malformed(row);
  }

  private push(kind: number, key: number, token: number, start: number, end: number): void {
    this.kind.push(kind);
    this.key.push(key);
    this.token.push(token);
    this.listStart.push(start);
    this.listEnd.push(end);
  }

  private malformed(row: number): NotApplicable {
    const { start, completion, outcome } = this.history.operations;
    const event = outcome[row] === okOutcome ? completion[row] : start[row];
    return new NotApplicable(`op ${event} is ${expected[this.dialect]}`);
  }

  transactions(): Transactions {
    const { history, dialect, initial, status, isOk, firstMicro, bytes, tokens, keys } = this;
    const key = this.key.filled();
    const kind = this.kind.filled();
    return {
      history,
      dialect,
      initial,
      length: history.operations.length,
      status,
      isOk,
      firstMicro,
      kind,
      key,
      token: this.token.filled(),
      listStart: this.listStart.filled(),
      listEnd: this.listEnd.filled(),
      ...linksOf(firstMicro, kind, key, keys.size),
      keyCount: keys.size,
      bytes,
      tokens,
      keyText: (keyId) =>
        dialect === 'single-lists' ? singleKeyText(history, keys.get(keyId)) : tokens.textOf(keys.get(keyId)),
      initialText: (keyId) => tokens.textOf(this.initialToken(keyId)),
    };
  }
}

const expected: Readonly<Record<Dialect, string>> = {
  lists: 'not a transaction: expected a list of ["append", key, element] or ["r", key, list] steps',
  registers: 'not a transaction: expected a list of ["w", key, value] or ["r", key, value] steps',
  'single-lists': 'neither an append nor the read of a list',
};

function singleKeyText({ events: { keyNames } }: History, name: number): string {
  return name === noName ? '' : JSON.stringify(keyNames.get(name));
}

function isNullText(bytes: Uint8Array, start: number, end: number): boolean {
  return end - start === 4 && bytes[start] === 0x6e;
}
