/**
 * Rejects valid JSON that nodes cannot store. `1e999` parses as infinity and serializes as null, so a node's memory
 * would differ from its journal and its peers. Very deep nesting overflows the stack on serialization.
 */
import type { Json } from '../../harness/base/json.ts';

/** The maximum nesting depth of arrays and objects. */
export const jsonDepthMax = 100;
/** The limit for peer messages, which nest client values inside log entries or snapshot sessions. */
export const messageDepthMax = 2 * jsonDepthMax;

/** The reason why this value cannot be stored, or null. O(size). */
export function boundsProblem(value: Json, depthMax = jsonDepthMax): string | null {
  const found = firstViolation(value, depthMax);
  if (found === null) return null;
  return found === 'deep'
    ? `arrays and objects are nested more than ${depthMax} deep`
    : 'a number is too large for a 64-bit float';
}

function firstViolation(value: Json, depthLeft: number): 'large' | 'deep' | null {
  if (typeof value === 'number') return Number.isFinite(value) ? null : 'large';
  if (typeof value !== 'object' || value === null) return null;
  if (depthLeft === 0) return 'deep';
  for (const item of Array.isArray(value) ? (value as readonly Json[]) : Object.values(value)) {
    const found = firstViolation(item, depthLeft - 1);
    if (found !== null) return found;
  }
  return null;
}
