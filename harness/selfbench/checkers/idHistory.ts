/** Generates histories of a correct unique-id generator. */
import { createPrng } from '../../base/prng.ts';
import { HistoryBuilder, type History } from '../../history/columns/history.ts';
import { nullId } from '../../history/columns/interner.ts';
import { takeTurns } from './clients.ts';

export function idHistory(load: {
  readonly operations: number;
  readonly clients: number;
  readonly seed: number;
}): History {
  const builder = new HistoryBuilder(2 * load.operations);
  const f = builder.fNames.idOf('generate');
  let next = 0;
  return takeTurns(builder, createPrng(load.seed).fork('ids'), load, () => ({
    f,
    input: nullId,
    apply: () => builder.values.idOf(`id-${next++}`),
  }));
}
