/**
 * A fixed number of active keys, chosen at random. A key that has been used often enough, or that the run has spared,
 * is replaced by a fresh one.
 */
import type { GeneratorContext } from '../harness/generator/index.ts';

interface Slot {
  readonly key: number;
  /** When the key was first chosen, or null if it has not been. */
  readonly sinceNs: number | null;
  readonly operations: number;
}

export interface KeySlots {
  /** A key's name is this, followed by its number. */
  readonly prefix: string;
  readonly slots: readonly Slot[];
  /** The keys 0 … keys − 1 have been assigned a slot. */
  readonly keys: number;
}

export function initialSlots(prefix: string, count: number): KeySlots {
  return {
    prefix,
    slots: Array.from({ length: count }, (_, key) => freshSlot(key)),
    keys: count,
  };
}

function freshSlot(key: number): Slot {
  return { key, sinceNs: null, operations: 0 };
}

/** When a key is replaced by a fresh one. */
export interface Retirement {
  readonly operationsMax: number;
  /** The key's minimum lifetime, regardless of how many operations it gets. */
  readonly lifetimeMinMs?: number;
}

/** Picks a key for one operation, and returns it with the updated slots. */
export function pickKey(
  { prefix, slots, keys: keysBefore }: KeySlots,
  { prng, timeNs, spared }: Pick<GeneratorContext, 'prng' | 'timeNs' | 'spared'>,
  { operationsMax, lifetimeMinMs = 0 }: Retirement,
): { readonly key: string; readonly rest: KeySlots } {
  const at = prng.int(0, slots.length);
  const isSpared = spared.has(`${prefix}${slots[at]!.key}`);
  const { key, operations, sinceNs } = isSpared ? freshSlot(keysBefore) : slots[at]!;
  const keys = isSpared ? keysBefore + 1 : keysBefore;
  const firstNs = sinceNs ?? timeNs;
  const isSpent = operations + 1 >= operationsMax && timeNs - firstNs >= lifetimeMinMs * 1e6;
  const slot = isSpent ? freshSlot(keys) : { key, sinceNs: firstNs, operations: operations + 1 };
  return {
    key: `${prefix}${key}`,
    rest: { prefix, slots: slots.with(at, slot), keys: isSpent ? keys + 1 : keys },
  };
}
