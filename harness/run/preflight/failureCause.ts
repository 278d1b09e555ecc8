/** Finds the most likely reason in the history why no request succeeded. */
import { fieldsOf } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';

/**
 * A parenthetical for the first line of a message: why a node exited, or else how a connection broke. May be empty.
 */
export function failureCause(history: readonly Op[]): string {
  const { node, why } = fieldsOf(exitIn(history)?.value);
  if (typeof node === 'string' && typeof why === 'string') return ` (${node} ${why})`;
  const broken = history.find(({ error }) => error?.startsWith('connection broken: '));
  return broken?.error === undefined ? '' : ` (${broken.error})`;
}

/** The first event in which a node exited without being killed. */
export function exitIn(history: readonly Op[]): Op | undefined {
  return history.find(({ process, f }) => process === 'nemesis' && f === 'node-exited');
}
