/** The checkers of lists match each element to its append, and initial elements have none. */
import type { Json } from '../base/json.ts';
import { message } from '../contract/messages/index.ts';

export const needsEmptyStart = message('needs-empty-start');

export function isEmptyStart(initial: Json = null): boolean {
  return initial === null || (typeof initial === 'object' && Object.keys(initial).length === 0);
}
