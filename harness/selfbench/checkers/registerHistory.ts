/**
 * Generates linearizable register histories: every operation takes effect on one shared state at a single instant.
 */
import { createPrng } from '../../base/prng.ts';
import { HistoryBuilder, type History } from '../../history/columns/history.ts';
import { falseId, nullId } from '../../history/columns/interner.ts';
import { takeTurns, type Call } from './clients.ts';

export interface RegisterLoad {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /**
   * The number of distinct values that writes and CAS operations reuse. If omitted, every write has a unique value.
   */
  readonly values?: number;
  readonly seed: number;
}

/**
 * A deterministic history of registers that are initially null. With unique writes, half of the operations are reads.
 * Otherwise reads, writes and CAS are a third each, and a CAS that does not match returns false. O(operations).
 */
export function registerHistory(load: RegisterLoad): History {
  const prng = createPrng(load.seed).fork('registers');
  const builder = new HistoryBuilder(2 * load.operations);
  const { fNames, keyNames, values } = builder;
  const [readId, writeId, casId] = [fNames.idOf('read'), fNames.idOf('write'), fNames.idOf('cas')];
  /** Maps key ids to value ids. */
  const store: number[] = [];
  const keys = Array.from({ length: load.keys }, (_, key) => keyNames.idOf(`k${key}`));
  let written = 0;

  const read = (key: number): Call => ({
    f: readId,
    key,
    input: nullId,
    apply: () => store[key] ?? nullId,
  });
  const write = (key: number, value: number): Call => {
    const input = values.idOf(value);
    return { f: writeId, key, input, apply: () => (store[key] = input) };
  };
  const cas = (key: number, from: number, to: number): Call => {
    const input = values.idOf([from, to]);
    const apply = (): number => {
      if (store[key] !== values.idOf(from)) return falseId;
      store[key] = values.idOf(to);
      return input;
    };
    return { f: casId, key, input, apply };
  };

  return takeTurns(builder, prng, load, () => {
    const key = keys[prng.int(0, keys.length)] ?? 0;
    if (!load.values) return prng.chance(0.5) ? read(key) : write(key, ++written);
    const [from, to, choice] = [prng.int(0, load.values), prng.int(0, load.values), prng.int(0, 3)];
    return choice === 0 ? read(key) : choice === 1 ? write(key, to) : cas(key, from, to);
  });
}
