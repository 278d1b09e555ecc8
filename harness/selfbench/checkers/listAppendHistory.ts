/**
 * Generates strict serializable histories of list-append transactions, each of which takes effect at one instant. As
 * in Elle's generator, a few keys are active at a time, and a key is retired after a fixed number of appends, so
 * lists stay short however long the history is.
 */
import { createPrng } from '../../base/prng.ts';
import { invokeType, okType } from '../../history/columns/events.ts';
import { HistoryBuilder, type History } from '../../history/columns/history.ts';
import { record, takeTurns, transactionId } from './clients.ts';
import type { PlantedCycle } from './plantedCycles.ts';

export interface ListAppendLoad {
  readonly transactions: number;
  readonly clients: number;
  readonly seed: number;
  /** Transactions to insert in the middle of the history, with their own keys and clients. */
  readonly planted?: PlantedCycle;
}

const keysInUse = 10;
const appendsPerKey = 32;
const microsMax = 4;

/** A generated micro-operation; `element` is 0 for a read. */
interface Micro {
  readonly key: number;
  readonly element: number;
}

/** Deterministic. O(total length of the lists read). */
export function listAppendHistory({ transactions, clients, seed, planted }: ListAppendLoad): History {
  const prng = createPrng(seed).fork('list-append');
  const builder = new HistoryBuilder(2 * (transactions + microsMax));
  const f = builder.fNames.idOf('txn');
  const inUse = Array.from({ length: keysInUse }, (_, key) => key);
  // Per key: the number of appends invoked, and the list's elements, comma-separated.
  const appends = inUse.map(() => 0);
  const lists = inUse.map(() => '');
  let untilPlanted = transactions >> 1;

  const randomMicro = (): Micro => {
    const slot = prng.int(0, keysInUse);
    const key = inUse[slot] ?? 0;
    if (prng.chance(0.5)) return { key, element: 0 };
    const element = (appends[key] = (appends[key] ?? 0) + 1);
    if (element === appendsPerKey) {
      inUse[slot] = appends.length;
      appends.push(0);
      lists.push('');
    }
    return { key, element };
  };
  const perform = (micro: Micro): string => {
    const { key, element } = micro;
    if (element > 0) lists[key] += lists[key] === '' ? String(element) : `,${element}`;
    return textOf(micro, `[${lists[key]}]`);
  };

  return takeTurns(builder, prng, { clients, operations: transactions }, () => {
    if (untilPlanted-- === 0 && planted !== undefined) plant(builder, f, planted, clients);
    const micros = Array.from({ length: prng.int(1, microsMax + 1) }, randomMicro);
    const request = micros.map((micro) => textOf(micro, 'null'));
    return {
      f,
      input: transactionId(builder, request),
      apply: () => transactionId(builder, micros.map(perform)),
    };
  });
}

/** `seen` is the JSON of a read's result. */
function textOf({ key, element }: Micro, seen: string): string {
  return element === 0 ? `["r",${key},${seen}]` : `["append",${key},${element}]`;
}

function plant(builder: HistoryBuilder, f: number, { rounds }: PlantedCycle, firstClient: number): void {
  let client = firstClient;
  for (const round of rounds) {
    for (const type of [invokeType, okType] as const)
      for (const [at, micros] of round.entries()) {
        const sent = micros.map(([kind, key, value]) => [
          kind,
          key,
          kind === 'r' && type === invokeType ? null : value,
        ]);
        record(builder, type, client + at, { f }, builder.values.idOf(sent));
      }
    client += round.length;
  }
}
