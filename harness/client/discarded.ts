/**
 * Finds the responses that clients could not use: those with a success status but no result (outcome.ts), and those that an
 * adapter did not know. The history has such a read as failed and such an update as unknown, so whatever the response revealed
 * escapes the checkers. Users must hear of it.
 */
import { orElse } from '../base/orElse.ts';
import type { ReplyKind, ReplyPatterns } from '../contract/apiProfile.ts';
import type { Op } from '../contract/event.ts';
import { joined, message, phrase, type Phrase } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import { decodeError, unknownReplyIn, type QuotedReply } from '../contract/operationError.ts';
import { exampleOf, hasForm } from './resemblance.ts';

/** The completions with such a response. A rejected update is a result, and so is a reply that the adapter lists as `refused`. */
export function discardedIn(
  history: readonly Op[],
  observers: readonly string[],
  patterns?: ReplyPatterns,
): readonly Op[] {
  const isRefusal = refusalTest(patterns);
  return history.filter(({ process, type, f, error }) => {
    if (error === undefined || process === 'nemesis' || type === 'ok') return false;
    const reply = unknownReplyIn(error);
    if (reply !== undefined) return !isRefusal(reply);
    return followsSuccess(error) && (type !== 'fail' || observers.includes(f));
  });
}

/** Matches exactly, since a reply with other numbers may be a success. Only the start of a long reply is known. */
function refusalTest(patterns: ReplyPatterns | undefined): (reply: QuotedReply) => boolean {
  const sources = patterns?.lists.find(({ kind }) => kind === 'refused')?.sources ?? [];
  const expressions = sources.flatMap((source) =>
    orElse(() => [new RegExp(source.replaceAll(/<key>|<value>/g, String.raw`[\w.:-]+`))], []),
  );
  const examples = sources.map(exampleOf);
  return (reply) =>
    reply.isCut
      ? examples.some((example) => hasForm(example, reply))
      : expressions.some((expression) => expression.test(reply.text));
}

/** The tokens of one reply for each of the adapter's patterns of this kind. */
export function examplesOf(
  patterns: ReplyPatterns | undefined,
  kind: ReplyKind,
): readonly (readonly string[])[] {
  return patterns?.lists.find((list) => list.kind === kind)?.sources.map(exampleOf) ?? [];
}

/** Whether an operation's error describes a response that had a success status. */
export function followsSuccess(stored: string): boolean {
  const error = decodeError(stored);
  return error.code === 'unusable' || (error.code === 'status' && error.status >= 200 && error.status < 300);
}

/**
 * One warning for each kind of operation, with a count and an example. Most replies that an adapter does not know are ordinary
 * errors, so only those count that are among the `resembling` (readings.ts).
 */
export function discardWarnings(
  history: readonly Op[],
  observers: readonly string[] = [],
  patterns?: ReplyPatterns,
  resembling: ReadonlySet<Op> = new Set(),
): readonly Phrase[] {
  const discarded = discardedIn(history, observers, patterns);
  const isOfAdapter = ({ error }: Op): boolean => unknownReplyIn(error) !== undefined;
  return [...new Set(discarded.map(({ f }) => f))].flatMap((f) => {
    const ofKind = discarded.filter((op) => op.f === f);
    const unusable = ofKind.filter((op) => !isOfAdapter(op));
    const unknown = ofKind.filter((op) => isOfAdapter(op) && resembling.has(op));
    return [
      ...(unusable.length > 0 ? [unusableWarning(unusable)] : []),
      ...(unknown.length > 0 ? [unknownWarning(unknown, patterns)] : []),
    ];
  });
}

function unusableWarning(completions: readonly Op[]): Phrase {
  const { index, f } = completions[0]!;
  return message('discarded-responses', {
    count: completions.length,
    responses: message('unchecked-responses', { f }),
    index,
    error: quotationOf(completions[0]!),
  });
}

/** Followers may repeat one rejection so often that it would hide the other replies, so several forms are quoted. */
const formsMax = 3;

function unknownWarning(completions: readonly Op[], patterns: ReplyPatterns | undefined): Phrase {
  const forms = new Map<string, Op>();
  for (const op of completions) {
    const form = unknownReplyIn(op.error)!.text.replaceAll(/\d+/g, '0');
    if (forms.size < formsMax && !forms.has(form)) forms.set(form, op);
  }
  const line = patterns?.lists[0]?.line;
  return message('unknown-replies', {
    count: completions.length,
    f: completions[0]!.f,
    replies: joined([...forms.values()].map(quotationOf), ', '),
    where: phrase`${line === undefined ? '' : message('patterns-at', { file: patterns!.file, line })}; ${message('see-doctor')}`,
  });
}

/** The response of a discarded completion, as users see it. */
export function quotationOf({ error = '' }: Op): Phrase {
  const reply = unknownReplyIn(error);
  return reply === undefined ? storedPhrase(error) : JSON.stringify(reply.text + (reply.isCut ? '…' : ''));
}
