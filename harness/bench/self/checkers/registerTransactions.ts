/**
 * Histories of transactions on registers, of which half of the writers did not read what they replaced. The store is
 * strict serializable: each transaction happens at one instant.
 */
import { createPrng, type Prng } from '../../../../nodes/kernel/prng.ts';
import type { History } from '../../../history/columns/history.ts';
import { takeTurns, type Behaviour } from './clients.ts';
import { EventRecorder } from './eventRecorder.ts';

export interface RegisterTransactionsLoad {
  readonly transactions: number;
  readonly clients: number;
  /** How often keys are used: all alike, or the n-th one 1/n times as often as the first (Zipf). */
  readonly keys: 'uniform' | 'zipf';
  readonly seed: number;
}

/** The history; deterministic. O(micro-operations). */
export function registerTransactions(load: RegisterTransactionsLoad): History {
  const prng = createPrng(load.seed).fork('register-transactions');
  const store = new Registers(load, prng);
  takeTurns(prng.fork('turns'), load.clients, load.transactions, store);
  return store.recorder.history();
}

const keyCount = 1000;
const microsMin = 4;
const microsMax = 15;
const writesPart = 0.4;
const blindPart = 0.5;

/** A micro-operation that was drawn; `value` is 0 for a read. */
interface Micro {
  readonly key: number;
  readonly value: number;
}

class Registers implements Behaviour {
  readonly recorder: EventRecorder;
  private readonly prng: Prng;
  private readonly txn: number;
  /** By key: how often it and those before it are used. */
  private readonly weights = new Float64Array(keyCount);
  private readonly store = new Int32Array(keyCount);
  private valuesWritten = 0;
  private readonly asked: (readonly Micro[])[] = [];
  private readonly answer: Int32Array;

  constructor({ transactions, clients, keys }: RegisterTransactionsLoad, prng: Prng) {
    this.prng = prng;
    this.recorder = new EventRecorder(transactions);
    this.txn = this.recorder.builder.fNames.idOf('txn');
    this.answer = new Int32Array(clients);
    for (let key = 0, sum = 0; key < keyCount; key++)
      this.weights[key] = sum += keys === 'zipf' ? 1 / (key + 1) : 1;
  }

  invoke(client: number): void {
    const micros = this.draw();
    this.asked[client] = micros;
    this.recorder.invoke(client, this.txn, this.idOf(micros.map((micro) => textOf(micro, 0))));
  }

  takeEffect(client: number): void {
    const texts = (this.asked[client] ?? []).map((micro) => {
      if (micro.value > 0) this.store[micro.key] = micro.value;
      return textOf(micro, this.store[micro.key] ?? 0);
    });
    this.answer[client] = this.idOf(texts);
  }

  complete(client: number): void {
    this.recorder.ok(client, this.txn, this.answer[client] ?? 0);
  }

  private draw(): readonly Micro[] {
    const micros: Micro[] = [];
    for (let left = this.prng.int(microsMin, microsMax + 1); left > 0; left--) {
      const key = this.drawKey();
      const isKnown = micros.some((micro) => micro.key === key);
      const isWrite = this.prng.chance(writesPart);
      if (isWrite && !isKnown && !this.prng.chance(blindPart)) micros.push({ key, value: 0 });
      micros.push({ key, value: isWrite ? ++this.valuesWritten : 0 });
    }
    return micros;
  }

  private drawKey(): number {
    const at = this.prng.next() * (this.weights[keyCount - 1] ?? 0);
    let low = 0;
    for (let high = keyCount - 1; low < high;) {
      const middle = (low + high) >> 1;
      if ((this.weights[middle] ?? 0) < at) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The id of a transaction whose micro-operations are in canonical text, and so is the whole of it. */
  private idOf(micros: readonly string[]): number {
    const bytes = Buffer.from(`[${micros.join()}]`, 'latin1');
    return this.recorder.builder.values.idOfCanonical(bytes, 0, bytes.length);
  }
}

/** What a read saw is 0 when it saw nothing, or is not answered yet. */
function textOf({ key, value }: Micro, seen: number): string {
  return value > 0 ? `["w",${key},${value}]` : `["r",${key},${seen === 0 ? 'null' : seen}]`;
}
