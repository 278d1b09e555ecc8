/**
 * Withholds a pass if replies that clients could not read may hide a violation. Those that resemble served replies are taken
 * as served (client/readings.ts), and the history is checked again. If it still passes, they hide nothing. If not, the verdict
 * is unknown, since only the user can say what they mean.
 */
import { discardedIn, discardWarnings, quotationOf } from '../client/discarded.ts';
import { readingsOf, type Reading } from '../client/readings.ts';
import type { ReplyPatterns } from '../contract/apiProfile.ts';
import type { Op } from '../contract/event.ts';
import { listOf, message, withCoded, type Phrase } from '../contract/messages/index.ts';
import { unknownReplyIn } from '../contract/operationError.ts';
import type { Gap } from '../contract/results.ts';

/** `passes` checks a history as the run's own was checked. It is called only if some reply resembles a served one. */
export function hiddenViolationGap(
  history: readonly Op[],
  patterns: ReplyPatterns | undefined,
  passes: (history: readonly Op[]) => boolean,
): Gap | undefined {
  const readings = readingsOf(history, discardedIn(history, ['read'], patterns), patterns);
  if (readings.length === 0 || passes(withReadings(history, readings))) return undefined;
  const kinds = [...new Set(readings.map(({ kind }) => kind))];
  const examples = kinds.map((kind) => readings.find((reading) => reading.kind === kind)!);
  const text = message('replies-may-hide', {
    count: readings.length,
    replies: listOf(
      examples.map(({ completion }) => quotationOf(completion)),
      'and',
    ),
    where: listOf(
      examples.map((example) => placeOf(example, patterns)),
      'and',
    ),
  });
  const operations = [...new Set(examples.map(({ completion }) => completion.f))];
  return withCoded({ code: 'unread-replies', owner: 'setup', text, operations });
}

/** The warnings about replies that clients could not read. */
export function unreadWarnings(
  history: readonly Op[],
  observers: readonly string[] | undefined,
  patterns: ReplyPatterns | undefined,
): readonly Phrase[] {
  const readings = readingsOf(history, discardedIn(history, ['read'], patterns), patterns);
  return discardWarnings(history, observers, patterns, new Set(readings.map(({ completion }) => completion)));
}

function withReadings(history: readonly Op[], readings: readonly Reading[]): readonly Op[] {
  const values = new Map(readings.map(({ completion, value }) => [completion, value]));
  return history.map((op) => {
    const value = values.get(op);
    if (value === undefined) return op;
    const { error: _, ...served } = op;
    return { ...served, type: 'ok', value };
  });
}

/** What to change, so that such a reply is read. */
function placeOf({ completion, kind }: Reading, patterns: ReplyPatterns | undefined): Phrase {
  if (unknownReplyIn(completion.error) === undefined)
    return message('field-of-manifest', { field: `api.operations.${completion.f}.result` });
  const line = patterns?.lists.find((list) => list.kind === kind)?.line;
  if (line === undefined) return message('pattern-of-adapter', { kind });
  return message('pattern-at', { kind, file: patterns!.file, line });
}
