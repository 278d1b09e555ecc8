/**
 * Serial transactions that only read or only write (Cobra's BlindW), stored as research tools do: one session after
 * another, so the order of the history says nothing about time.
 */
import { createPrng } from '../../base/prng.ts';
import { History } from '../../history/columns/history.ts';

const sessionCount = 20;
const microCount = 8;

/** A deterministic history with as many keys as transactions. */
export function untimedTransactions(transactions: number, seed: number): History {
  const prng = createPrng(seed).fork('untimed-transactions');
  const store = new Map<number, number>();
  let written = 0;
  const all = Array.from({ length: transactions }, () => {
    const isWrite = prng.chance(0.5);
    const value = Array.from({ length: microCount }, () => {
      const key = prng.int(0, transactions);
      if (isWrite) store.set(key, ++written);
      return [isWrite ? 'w' : 'r', key, store.get(key) ?? null];
    });
    return { process: prng.int(0, sessionCount), f: 'txn', value };
  });
  const events = all
    .sort((a, b) => a.process - b.process)
    .flatMap((op) => (['invoke', 'ok'] as const).map((type) => ({ ...op, type })));
  return History.of(events.map((event, index) => ({ ...event, index, timeNs: index })));
}
