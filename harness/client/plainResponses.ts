/**
 * Successful responses of third-party programs that are not JSON objects, such as `stored` or `5`. Text never proves that
 * a request had no effect, so whatever hints at a failure leaves the outcome unknown. Pure.
 */
import type { ActionKind } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import { clusterWords, noValueText, withNumbers } from './foreignResponses.ts';
import { withShortValues } from './longValues.ts';

/** Updates without a condition. The text of a `cas` may say in any words that it did not match. */
const unconditional: ReadonlySet<ActionKind> = new Set([
  'write',
  'delete',
  'add',
  'enqueue',
  'increment',
  'restock',
]);

/** A longer text is a page or a stack trace, and may have been cut before its point. */
const textLengthMax = 1000;
/** Markup, broken JSON, or binary data. */
const notPlain = /^[{[]|<[!?/a-z][^>]*>|[^\P{Cc}\s]|\uFFFD/iu;

const failureWords = new RegExp(
  [
    String.raw`\b(no|not|non|nok|nack|ko|none|never|sin|without|false|bad|wrong|busy|down|full|lost|only|stale|later|again)\b`,
    String.raw`\b(err|fail|fall[oóa]|fatal|panic|exception|traceback|sorry|oops|warn|problem|cannot|impossible)`,
    String.raw`\b(reject|rechaz|refus|den(y|ied)|declin|forbid|abort|cancel|conflict|ignor|skip|drop|discard|roll(ed)? ?back)`,
    String.raw`\b(un(able|avail|reach|known|success|auth|supp|commit|confirm|expect|defined)|in(valid|válid|suffic|complete|correct))`,
    String.raw`\b(miss|requir|must|malform|exceed|expir|too |lock|offline|partial|already|read ?only|timed? ?out|deadline)`,
    // The request is still on its way.
    String.raw`\b(pend|queued|accepted|submitted|proposed|scheduled|wait|progress|processing|retry|try|redirect|moved|forward)`,
    String.raw`n['’]t\b|^(0|-\d+)\b`,
  ].join('|'),
  'i',
);
const successWords =
  /\b(ok|success|succeed|done|stored|saved|set|put|writ|wrote|created|updated|added|inserted|deleted|removed|commit|applied|replicated|guardad|escrit|[eé]xito)/i;

/** The body as text, if it is plain and this operation may respond in that way. */
export function plainTextOf(
  { isForeign, operations, valueBytes }: ApiProfile,
  kind: ActionKind,
  { body, raw }: Extract<WireOutcome, { readonly kind: 'answer' }>,
): string | undefined {
  const { result, answers } = operations[kind] ?? {};
  const mayBePlain = kind === 'read' ? result === '' : unconditional.has(kind) && result === undefined;
  if (isForeign !== true || !mayBePlain || answers?.ok !== undefined) return undefined;
  const sent = (
    body === undefined ? raw?.text : typeof body === 'string' ? body : JSON.stringify(body)
  )?.trim();
  if (sent === undefined) return undefined;
  const value = valueBytes === undefined ? sent : withShortValues(sent, valueBytes);
  const text = typeof value === 'number' ? String(value) : sent;
  return text.length > textLengthMax || notPlain.test(text) ? undefined : text;
}

/** The result, or `info` if the text may report a failure. */
export function meaningOfText(kind: ActionKind, text: string): { readonly result: number | null } | 'info' {
  // `NOT_LEADER` and `notLeader` are two words.
  const words = text.replaceAll(/_|(?<=[a-z])(?=[A-Z])/g, ' ');
  if (kind === 'read') {
    const value = withNumbers(kind, text);
    // Written values are positive.
    if (typeof value === 'number') return { result: value > 0 ? value : null };
    return noValueText.test(words) && !clusterWords.test(words) ? { result: null } : 'info';
  }
  // Text that only names another node, such as `leader is n2`, sends the client there.
  const pointsElsewhere =
    /leader|l[ií]der|primary|master|follower|candidate|elect|qu[oó]rum|majorit|:\d{2,5}\b/i.test(words);
  return failureWords.test(words) || (pointsElsewhere && !successWords.test(words))
    ? 'info'
    : { result: null };
}
