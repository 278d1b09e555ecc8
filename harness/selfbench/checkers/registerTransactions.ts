/**
 * Generates histories of register transactions in which half of the writes are blind. The store is strict
 * serializable: each transaction takes effect at one instant.
 */
import { createPrng } from '../../base/prng.ts';
import { HistoryBuilder, type History } from '../../history/columns/history.ts';
import { firstNotBelow } from '../../history/columns/sorted.ts';
import { takeTurns, transactionId } from './clients.ts';

export interface RegisterTransactionsLoad {
  readonly transactions: number;
  readonly clients: number;
  /** The key distribution. With Zipf, the n-th key is used 1/n times as often as the first. */
  readonly keys: 'uniform' | 'zipf';
  readonly seed: number;
}

const keyCount = 1000;
const microsMin = 4;
const microsMax = 15;
const writeShare = 0.4;
const blindShare = 0.5;

/** A generated micro-operation; `value` is 0 for a read. */
interface Micro {
  readonly key: number;
  readonly value: number;
}

/** Deterministic. O(micro-operations). */
export function registerTransactions({
  transactions,
  clients,
  keys,
  seed,
}: RegisterTransactionsLoad): History {
  const prng = createPrng(seed).fork('register-transactions');
  const builder = new HistoryBuilder(2 * transactions);
  const f = builder.fNames.idOf('txn');
  const store = new Int32Array(keyCount);
  const cumulativeWeights = new Float64Array(keyCount);
  let totalWeight = 0;
  for (let key = 0; key < keyCount; key++)
    cumulativeWeights[key] = totalWeight += keys === 'zipf' ? 1 / (key + 1) : 1;
  let written = 0;

  const perform = (micro: Micro): string => {
    if (micro.value > 0) store[micro.key] = micro.value;
    return textOf(micro, store[micro.key] ?? 0);
  };

  return takeTurns(builder, prng, { clients, operations: transactions }, () => {
    const micros: Micro[] = [];
    for (let left = prng.int(microsMin, microsMax + 1); left > 0; left--) {
      const key = firstNotBelow(cumulativeWeights, prng.next() * totalWeight);
      const isKnown = micros.some((micro) => micro.key === key);
      const isWrite = prng.chance(writeShare);
      if (isWrite && !isKnown && !prng.chance(blindShare)) micros.push({ key, value: 0 });
      micros.push({ key, value: isWrite ? ++written : 0 });
    }
    const request = micros.map((micro) => textOf(micro, 0));
    return {
      f,
      input: transactionId(builder, request),
      apply: () => transactionId(builder, micros.map(perform)),
    };
  });
}

/** `seen` is 0 if the read found no value or has not completed yet. */
function textOf({ key, value }: Micro, seen: number): string {
  return value > 0 ? `["w",${key},${value}]` : `["r",${key},${seen === 0 ? 'null' : seen}]`;
}
