/** Sets up a search over some operations of a history. */
import type { Json } from '../../base/json.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { Automaton, type MemoryAllowance } from './automaton.ts';
import { problemOf } from './problem.ts';
import { Search } from './search.ts';

/**
 * Creates a search for an order of `rows` (sorted by start) that the spec allows from the state `initial`. Throws
 * SpecError if the spec throws.
 */
export function searchOf(
  history: History,
  rows: Int32Array,
  spec: SequentialSpec,
  initial: Json | undefined,
  allowance: MemoryAllowance,
): Search {
  const automaton = new Automaton(spec, history.events, allowance, initial);
  return new Search(automaton, problemOf(history.operations, rows, automaton), allowance);
}
