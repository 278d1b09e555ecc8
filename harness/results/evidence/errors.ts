/** Picks the error that best explains why some operations failed, so that a gap can quote it. */
import { appendTo } from '../../checkers/graph/groups.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { Gap } from '../../contract/results.ts';
import { decodeError, hasStatus, isRejectionInBody } from '../../contract/operationError.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { noEvent } from '../../history/columns/operations.ts';
import { nodeOf } from '../../checkers/objects/rows.ts';
import { shortened } from '../../text/truncate.ts';

export type Cause = Pick<Gap, 'nodes' | 'error'>;

/** Followers outnumber their leader, so their redirects would hide its error. */
function isRedirect(error: string): boolean {
  return hasStatus(error, 421, 403) || isRejectionInBody(error);
}

/** The most common error of these operations, and the nodes that gave it. Empty if none was recorded. O(rows). */
export function causeOf(history: History, rows: readonly number[]): Cause {
  const byError = new Map<string, number[]>();
  for (const row of rows) {
    const error = errorOf(history, row);
    if (error !== undefined) appendTo(byError, error, row);
  }
  const ranked = [...byError].sort(([, a], [, b]) => b.length - a.length);
  const [error, failed = []] = ranked.find(([text]) => !isRedirect(text)) ?? ranked[0] ?? [];
  if (error === undefined) return {};
  const ids = [...new Set(failed.map((row) => nodeOf(history, row)))].filter((id) => id !== noName);
  const nodes = ids.map((id) => history.events.nodeNames.get(id)).sort();
  return { ...(nodes.length > 0 && { nodes }), error: oneLine(error) };
}

export function errorOf({ events, operations }: History, row: number): string | undefined {
  return events.errors.of(operations.completion[row] ?? noEvent);
}

/** The end of a gap's sentence: `; error at n1: no such table`. */
export function quoted({ nodes, error }: Cause): Phrase {
  if (error === undefined) return '';
  if (nodes === undefined) return message('with-cause', { error: storedPhrase(error) });
  return message('with-cause-at', { nodes: nodes.join(', '), error: storedPhrase(error) });
}

/** Fits a program's message into a headline. */
export function oneLine(message: string): string {
  const error = decodeError(message);
  return shortened((error.code === 'thrown' ? error.why : message).trim().replaceAll(/\s+/g, ' '));
}
