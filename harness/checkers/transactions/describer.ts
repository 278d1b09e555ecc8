/** Formats transactions, keys and elements for explanations. */
import type { Json } from '../../base/json.ts';
import { describeValue } from '../../specs/describe.ts';
import { reference } from '../describe.ts';
import { differenceNote } from '../objects/difference.ts';
import { appendMicro, readMicro } from '../../history/columns/microScanner.ts';
import { noToken, type Transactions } from './transactions.ts';
import { clientOf } from '../../history/clientNames.ts';

/** Longer texts are truncated. */
const textMax = 72;
/** Further micro-operations are counted but not shown. */
const microsMax = 8;

export class Describer {
  private readonly txns: Transactions;

  constructor(txns: Transactions) {
    this.txns = txns;
  }

  /** `process 3's transaction (ops 10–11)`. */
  who(txn: number): string {
    return `process ${this.process(txn)}'s ${this.noun(txn)} (${this.where(txn)})`;
  }

  /** `process 3's transaction (ops 10–11) read x as [1,2]`. */
  readBy(read: number): string {
    return `${this.who(this.txns.owner[read] ?? 0)} read ${this.key(read)} as ${this.read(read)}`;
  }

  /** `[append x 1, r y → [2]] by process 3 (ops 10–11)`. */
  what(txn: number): string {
    return `[${this.micros(txn)}] by process ${this.process(txn)} (${this.where(txn)})`;
  }

  process(txn: number): string {
    const { operations, events } = this.txns.history;
    return clientOf(events, operations.process[txn] ?? 0);
  }

  /** `ops 10–11`. */
  where(txn: number): string {
    return reference(this.txns.history.operation(txn));
  }

  /** The key of a micro-operation. */
  key(micro: number): string {
    return this.keyNamed(this.txns.key[micro] ?? 0);
  }

  keyNamed(key: number): string {
    const text = this.txns.keyText(key);
    return text === '' ? 'the list' : truncated(text);
  }

  /** The value that a micro-operation wrote, or that the read of a register returned. */
  element(micro: number): string {
    const token = this.txns.token[micro] ?? noToken;
    return token === noToken ? this.initial(this.txns.key[micro] ?? 0) : this.token(token);
  }

  /** The initial value of a register. */
  initial(key: number): string {
    return truncated(this.txns.initialText(key));
  }

  token(token: number): string {
    return truncated(this.txns.tokens.textOf(token));
  }

  /** The value that a read returned. */
  read(micro: number): string {
    const { dialect, listStart, listEnd, bytes } = this.txns;
    if (dialect === 'registers') return this.element(micro);
    const start = listStart[micro] ?? 0;
    return `[${elided(decoder, bytes, start, listEnd[micro] ?? 0)}]`;
  }

  /** Where the lists of two reads differ, if they are long. */
  difference(one: number, other: number): string {
    const { listStart, listEnd, bytes } = this.txns;
    const listOf = (read: number): Json =>
      JSON.parse(`[${decoder.decode(bytes.subarray(listStart[read], listEnd[read]))}]`) as Json;
    return differenceNote(listOf(one), listOf(other));
  }

  /** `append of 5 to x`, `write of 5 to x`. */
  write(micro: number): string {
    const verb = this.txns.kind[micro] === appendMicro ? 'append' : 'write';
    return `${verb} of ${this.element(micro)} to ${this.key(micro)}`;
  }

  private noun(txn: number): string {
    const first = this.txns.firstMicro[txn] ?? 0;
    if (this.txns.dialect !== 'single-lists') return 'transaction';
    return this.txns.kind[first] === readMicro ? `read of ${this.key(first)}` : this.write(first);
  }

  private micros(txn: number): string {
    const { firstMicro, kind } = this.txns;
    const first = firstMicro[txn] ?? 0;
    const end = firstMicro[txn + 1] ?? 0;
    const texts: string[] = [];
    for (let micro = first; micro < Math.min(end, first + microsMax); micro++)
      texts.push(
        kind[micro] === readMicro
          ? `r ${this.key(micro)} → ${this.read(micro)}`
          : `${kind[micro] === appendMicro ? 'append' : 'w'} ${this.key(micro)} ${this.element(micro)}`,
      );
    if (end - first > microsMax) texts.push(`… ${end - first} in all`);
    return texts.join(', ');
  }
}

const decoder = new TextDecoder();

function truncated(text: string): string {
  const whole = describeValue(JSON.parse(text) as Json);
  return whole.length <= textMax ? whole : `${whole.slice(0, textMax)}…`;
}

/** The text in `bytes[from, to)`, with the middle elided if it is long. */
function elided(textDecoder: TextDecoder, bytes: Uint8Array, from: number, to: number): string {
  if (to - from <= textMax) return textDecoder.decode(bytes.subarray(from, to));
  const head = textDecoder.decode(bytes.subarray(from, from + textMax / 2));
  const tail = textDecoder.decode(bytes.subarray(to - textMax / 2, to));
  return `${head.slice(0, head.lastIndexOf(',') + 1)}…${tail.slice(Math.max(0, tail.indexOf(',')))}`;
}
