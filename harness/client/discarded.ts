/**
 * Finds the responses that had a success status, but that clients could not use (outcome.ts). The history has such a read
 * as failed and such an update as unknown, so whatever the response revealed escapes the checkers. Users must hear of it.
 */
import type { Op } from '../contract/event.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import { decodeError } from '../contract/operationError.ts';

/** The completions of these operations, by operation name. A rejected update is a result, so it is not among them. */
function discardedIn(
  history: readonly Op[],
  observers: readonly string[],
): ReadonlyMap<string, readonly Op[]> {
  const byName = new Map<string, Op[]>();
  for (const op of history) {
    if (op.error === undefined || op.process === 'nemesis' || !followsSuccess(op.error)) continue;
    if (op.type === 'fail' && !observers.includes(op.f)) continue;
    if (!byName.has(op.f)) byName.set(op.f, []);
    byName.get(op.f)!.push(op);
  }
  return byName;
}

/** Whether an operation's error describes a response that had a success status. */
export function followsSuccess(stored: string): boolean {
  const error = decodeError(stored);
  return error.code === 'unusable' || (error.code === 'status' && error.status >= 200 && error.status < 300);
}

/** One warning for each kind of operation, with a count and an example. */
export function discardWarnings(
  history: readonly Op[],
  observers: readonly string[] = [],
): readonly Phrase[] {
  return [...discardedIn(history, observers)].map(([f, completions]) => {
    const { index, error } = completions[0]!;
    return message('discarded-responses', {
      count: completions.length,
      responses: uncheckedResponses(f),
      index,
      error: storedPhrase(String(error)),
    });
  });
}

/** The same without details, so that the seeds of a campaign share one sentence. */
export function discardCaveats(history: readonly Op[], observers: readonly string[] = []): readonly Phrase[] {
  return [...discardedIn(history, observers).keys()].map((f) =>
    message('some-discarded', { responses: uncheckedResponses(f) }),
  );
}

function uncheckedResponses(f: string): Phrase {
  return message('unchecked-responses', { f });
}
