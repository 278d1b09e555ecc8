/**
 * Small register histories with mostly blind writes, so that the version order is unknown. Incorrect reads return
 * values that were really written at another time.
 */
import type { Op } from '../../../../harness/contract/event.ts';
import type { Json } from '../../../../harness/base/json.ts';
import type { Draw } from '../randomHistory.ts';
import type { Micro } from './databases.ts';

interface RandomTxn {
  readonly process: number;
  readonly start: number;
  readonly end: number;
  readonly type: 'ok' | 'fail' | 'info';
  readonly micros: readonly Micro[];
}

/** Two to six transactions of one to five micro-operations. One in six fails or stays open. Values are unique. */
export function smallHistory(draw: Draw): Op[] {
  return randomHistory(draw, (written) => written + 1);
}

/** The same with repeated values, including the initial null. */
export function repetitiveHistory(draw: Draw): Op[] {
  return randomHistory(draw, () => [null, 1, 2, 3, 4, 5][draw(6)] ?? null);
}

function randomHistory(draw: Draw, valueOf: (written: number) => Json): Op[] {
  const count = 2 + draw(5);
  const keys = 1 + draw(4);
  const clock: number[] = Array.from({ length: 1 + draw(5) }, () => 0);
  const micros = 1 + draw(5);
  const trust = draw(5);
  const store = new Map<string, Json>();
  const values: Micro[] = [];
  const txns: RandomTxn[] = [];
  for (let txn = 0; txn < count; txn++) {
    const process = draw(clock.length);
    const start = (clock[process] ?? 0) + draw(6);
    const end = start + 1 + draw(12);
    clock[process] = end + 1;
    const type = (['fail', 'info'] as const)[draw(12)] ?? 'ok';
    const own = new Map<string, Json>();
    const done: Micro[] = [];
    for (let left = 1 + draw(micros); left > 0; left--) {
      const key = `k${draw(keys)}`;
      if (draw(2) === 1) {
        const write: Micro = ['w', key, valueOf(values.length)];
        own.set(key, write[2]);
        done.push(write);
        values.push(write);
        continue;
      }
      const before = done.find(([f, on]) => f === 'r' && on === key)?.[2];
      const others = values.filter(([, on]) => on === key);
      const isWrong = !own.has(key) && before === undefined && draw(5) > trust;
      const seen = isWrong
        ? others[draw(others.length + 1)]?.[2]
        : (own.get(key) ?? before ?? store.get(key));
      done.push(['r', key, seen ?? null]);
    }
    if (type === 'ok' || (type === 'info' && draw(2) === 1))
      for (const [key, value] of own) store.set(key, value);
    txns.push({ process, start, end, type, micros: done });
  }
  return eventsOf(txns);
}

/** Four to six concurrent transactions with blind writes to two or three keys, and random reads. */
export function tangle(draw: Draw): Op[] {
  const count = 4 + draw(3);
  const keys = Array.from({ length: 2 + draw(2) }, (_, key) => `k${key}`);
  const writes = Array.from({ length: count }, (_, txn) =>
    keys.filter(() => draw(5) < 2).map((key): Micro => ['w', key, txn + 1]),
  );
  const txns = writes.map((own, txn): RandomTxn => {
    const reads = keys.flatMap((key): Micro[] => {
      const values = writes.flat().filter(([, on]) => on === key);
      const isRead = draw(3) === 0 && values.length > 0 && !own.some(([, on]) => on === key);
      return isRead ? [['r', key, values[draw(values.length)]?.[2] ?? null]] : [];
    });
    return { process: draw(count), start: txn, end: 100 + txn, type: 'ok', micros: [...reads, ...own] };
  });
  // The transactions of one process must not overlap.
  const last = new Map<number, number>();
  return eventsOf(
    txns.map((txn, at) => {
      const before = last.get(txn.process);
      last.set(txn.process, at);
      return before === undefined ? txn : { ...txn, process: count + at };
    }),
  );
}

function eventsOf(txns: readonly RandomTxn[]): Op[] {
  const events = txns.flatMap(({ process, start, end, type, micros }) => {
    const input = micros.map(([f, key, value]): Micro => [f, key, f === 'r' ? null : value]);
    return [
      { time: start, rank: 0, process, type: 'invoke' as const, value: input },
      { time: end, rank: 1, process, type, value: type === 'ok' ? micros : input },
    ];
  });
  // A transaction that ends just as another starts overlaps it.
  return events
    .sort((a, b) => a.time - b.time || a.rank - b.rank)
    .map(({ process, type, value }, index) => ({ index, timeNs: index, process, type, f: 'txn', value }));
}
