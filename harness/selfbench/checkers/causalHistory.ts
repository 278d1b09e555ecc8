/**
 * Generates causally convergent histories of a replicated store. All writes are appended to one log. A session sees
 * its own writes immediately and other writes later, always as a prefix of the log. A write's dependencies precede it
 * in the log, so a session that sees a write also sees its causes. The latest write in the log wins everywhere, so
 * the log is the arbitration order that causal convergence (CCv) requires. A session's own write can hide a write
 * that arrives later but precedes it in the log. This sometimes violates PRAM, which is the price of convergence.
 */
import { createPrng } from '../../base/prng.ts';
import { HistoryBuilder, type History } from '../../history/columns/history.ts';
import { nullId } from '../../history/columns/interner.ts';
import { takeTurns } from './clients.ts';

export interface CausalLoad {
  readonly operations: number;
  readonly sessions: number;
  readonly keys: number;
  readonly seed: number;
}

/** A deterministic history in which every write has a unique value. O(sessions · writes). */
export function causalHistory({ operations, sessions, keys, seed }: CausalLoad): History {
  const prng = createPrng(seed).fork('causal');
  const builder = new HistoryBuilder(2 * operations);
  const [read, write] = [builder.fNames.idOf('read'), builder.fNames.idOf('write')];
  const keyIds = Array.from({ length: keys }, (_, key) => builder.keyNames.idOf(`k${key}`));
  // The log: the key and the value id of each write.
  const logKeys: number[] = [];
  const logValues: number[] = [];
  /** Per session: the length of the log prefix that it has seen. */
  const seen = new Int32Array(sessions);
  /** Per session and key: the log position of the latest write seen, or -1. */
  const newest = new Int32Array(sessions * keys).fill(-1);

  const catchUp = (session: number): void => {
    const from = seen[session] ?? 0;
    const to = prng.int(from, logKeys.length + 1);
    for (let at = from; at < to; at++) {
      const cell = session * keys + (logKeys[at] ?? 0);
      newest[cell] = Math.max(newest[cell] ?? -1, at);
    }
    seen[session] = to;
  };

  return takeTurns(builder, prng, { clients: sessions, operations }, (session) => {
    const isRead = prng.chance(0.5);
    const key = prng.int(0, keys);
    const input = isRead ? nullId : builder.values.idOf(builder.length);
    const apply = (): number => {
      if (prng.chance(0.2)) catchUp(session);
      const cell = session * keys + key;
      if (isRead) return logValues[newest[cell] ?? -1] ?? nullId;
      newest[cell] = logKeys.length;
      logKeys.push(key);
      logValues.push(input);
      return input;
    };
    return { f: isRead ? read : write, key: keyIds[key] ?? 0, input, apply };
  });
}
