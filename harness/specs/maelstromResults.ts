/** What the results of Maelstrom's workloads mean, both in a live run and in a history that Maelstrom stored. */
import type { Json } from '../base/json.ts';
import { nameOfValue } from './describe.ts';

/**
 * The elements in a read of `broadcast` or `g-set`; undefined if it is malformed. Some programs list a value once for each
 * time they received it, and Go writes an empty list as null.
 */
export function elementsIn(list: Json | undefined): Json | undefined {
  if (!Array.isArray(list)) return list === null ? [] : undefined;
  return [...new Map((list as readonly Json[]).map((element) => [nameOfValue(element), element])).values()];
}

/** The value in a step of `txn-rw-register`. Go programs often return 0 for a register that was never written. No client writes 0. */
export function registerValueIn(f: Json, value: Json): Json {
  return f === 'r' && value === 0 ? null : value;
}
