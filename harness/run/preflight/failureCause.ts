/** Finds the most likely reason in the history why no request succeeded. */
import type { Op } from '../../contract/event.ts';
import { faultEventsIn, type FaultEvent } from '../../contract/faultEvent.ts';
import { message, phrase, type Phrase } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import { decodeError } from '../../contract/operationError.ts';

/**
 * A parenthetical for the first line of a message: why a node exited, or else how a connection broke or what an adapter
 * threw. May be empty.
 */
export function failureCause(history: readonly Op[]): Phrase {
  const exit = exitIn(history);
  if (exit !== undefined) return message('exit-cause', { node: exit.node, why: storedPhrase(exit.why) });
  const broken = history.find(({ error }) => ['broken', 'thrown'].includes(decodeError(error).code));
  return broken?.error === undefined ? '' : phrase` (${storedPhrase(broken.error)})`;
}

/** The first event in which a node exited without being killed. */
export function exitIn(history: readonly Op[]): (FaultEvent & { kind: 'node-exited' }) | undefined {
  return faultEventsIn(history).find((event) => event.kind === 'node-exited');
}
