/**
 * A fixed number of active keys, chosen at random. A key that has been used often enough is replaced by a fresh one.
 */
import type { GeneratorContext } from '../harness/generator/index.ts';

interface Slot {
  readonly key: number;
  /** When the key was first chosen, or null if it has not been. */
  readonly sinceNs: number | null;
  readonly operations: number;
}

export interface KeySlots {
  readonly slots: readonly Slot[];
  /** The keys 0 … keys − 1 have been assigned a slot. */
  readonly keys: number;
}

export function initialSlots(count: number): KeySlots {
  return {
    slots: Array.from({ length: count }, (_, key) => ({ key, sinceNs: null, operations: 0 })),
    keys: count,
  };
}

/** When a key is replaced by a fresh one. */
export interface Retirement {
  readonly operationsMax: number;
  /** The key's minimum lifetime, regardless of how many operations it gets. */
  readonly lifetimeMinMs?: number;
}

/** Picks a key for one operation, and returns it with the updated slots. */
export function pickKey(
  { slots, keys }: KeySlots,
  { prng, timeNs }: Pick<GeneratorContext, 'prng' | 'timeNs'>,
  { operationsMax, lifetimeMinMs = 0 }: Retirement,
): { readonly key: number; readonly rest: KeySlots } {
  const at = prng.int(0, slots.length);
  const { key, operations, sinceNs } = slots[at] ?? { key: 0, operations: 0, sinceNs: null };
  const firstNs = sinceNs ?? timeNs;
  const isSpent = operations + 1 >= operationsMax && timeNs - firstNs >= lifetimeMinMs * 1e6;
  const slot = isSpent
    ? { key: keys, sinceNs: null, operations: 0 }
    : { key, sinceNs: firstNs, operations: operations + 1 };
  return { key, rest: { slots: slots.with(at, slot), keys: isSpent ? keys + 1 : keys } };
}
