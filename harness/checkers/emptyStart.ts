/** The checkers of lists match each element to its append, and initial elements have none. */
import type { Json } from '../base/json.ts';

export const needsEmptyStart = 'this guarantee can only be checked for histories that start empty';

export function isEmptyStart(initial: Json = null): boolean {
  return initial === null || (typeof initial === 'object' && Object.keys(initial).length === 0);
}
