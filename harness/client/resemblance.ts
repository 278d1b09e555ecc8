/**
 * Compares a reply that an adapter did not know with the patterns that it does know (targets/submission/replyPatterns.ts). Only structure
 * counts: which tokens are alike, and where. No word has a meaning here, since a program may use any language. Pure.
 */
import type { QuotedReply } from '../contract/operationError.ts';

/** Stand for the parts of a pattern that vary. No reply has them, since each of its characters is one byte. */
const [keyMark, valueMark, anyMark] = ['\u{100}', '\u{101}', '\u{102}'];

/** Words, numbers and single other characters, without white space. */
export function tokensOf(text: string): readonly string[] {
  return text.match(/[\w.-]+|\S/g) ?? [];
}

export function isInteger(token: string | undefined): boolean {
  return /^\d{1,15}$/.test(token ?? '');
}

/** The tokens of one reply that the regular expression matches. */
export function exampleOf(source: string): readonly string[] {
  const text = source
    .replace(/^\^/, '')
    .replace(/(?<!\\)\$$/, '')
    .replaceAll(String.raw`(?=[\w.-]*\d)\w[\w.-]*`, anyMark)
    .replaceAll(/\[\^\]|\[A-Z\]|\\[dw][+*]?/g, anyMark)
    .replaceAll(/\(\?:([^|)]*)[^)]*\)/g, '$1')
    .replaceAll('<key>', keyMark)
    .replaceAll('<value>', valueMark)
    .replaceAll(/\\(x[\da-f]{2}|.)/gi, (_, escape: string) => {
      if (escape.length > 1) return String.fromCharCode(Number.parseInt(escape.slice(1), 16));
      return 'nrt'.includes(escape) ? ' ' : escape;
    });
  return tokensOf(text);
}

const isWord = (token: string): boolean => /^[a-z]/i.test(token);
const isMark = (token: string): boolean => [keyMark, valueMark, anyMark].includes(token);

/** Whether the tokens are equal, or both are counts, times or numbered names. */
function isAlike(known: string, token: string | undefined): boolean {
  if (token === undefined) return false;
  return known === token || isMark(known) || (/\d/.test(known) && /\d/.test(token));
}

/** Whether a word of the example can tell the outcome, because it is not the name of a field. */
function hasStatusWord(example: readonly string[]): boolean {
  return example.some((token, at) => {
    const next = example[at + 1] === '"' ? example[at + 2] : example[at + 1];
    return isWord(token) && next !== ':' && next !== '=';
  });
}

/** Whether a number that changed may be the status: a 2xx that no longer is one, or a flag or code with no word beside it. */
function hasOtherStatus(example: readonly string[], tokens: readonly string[]): boolean {
  const isSuccess = (token: string): boolean => /^2\d\d$/.test(token);
  return example.some((known, at) => {
    const token = tokens[at] ?? known;
    if (known === token || !/^-?\d+$/.test(token)) return false;
    if (isSuccess(known) && /^[3-5]\d\d$/.test(token)) return true;
    return (known === '0' || Number(token) <= 0) && !isMark(known) && !hasStatusWord(example);
  });
}

/** Whether the reply differs from the example only in its numbers, as `OK copies=1` does from `OK copies=3`. */
export function hasForm(example: readonly string[], { text, isCut }: QuotedReply): boolean {
  const tokens = isCut ? tokensOf(text).slice(0, -1) : tokensOf(text);
  const compared = isCut ? example.slice(0, tokens.length) : example;
  if (compared.length !== tokens.length) return false;
  return compared.every((known, at) => isAlike(known, tokens[at])) && !hasOtherStatus(compared, tokens);
}

/** Whether the reply starts with a whole example that has a status and does not echo the request, as `OK local` does with `OK`. */
export function continues(example: readonly string[], { text }: QuotedReply): boolean {
  const tokens = tokensOf(text);
  const isOwnStatus = hasStatusWord(example) && !example.includes(keyMark);
  return (
    isOwnStatus &&
    example.every((known, at) => isAlike(known, tokens[at])) &&
    !hasOtherStatus(example, tokens)
  );
}

/** Whether the reply has all tokens of an example with a status in their order, and others between them. */
export function contains(example: readonly string[], { text }: QuotedReply): boolean {
  const tokens = tokensOf(text);
  let matched = 0;
  for (const token of tokens) if (matched < example.length && isAlike(example[matched]!, token)) matched++;
  return matched === example.length && example[0] === tokens[0] && hasStatusWord(example);
}

/** Whether the reply denies what the example affirms, by an HTTP status or by a `true` that became `false`. */
export function contradicts(example: readonly string[], { text }: QuotedReply): boolean {
  const tokens = tokensOf(text);
  if (/^2\d\d$/.test(example[0] ?? '') && /^[3-5]\d\d$/.test(tokens[0] ?? '')) return true;
  const flagsIn = (all: readonly string[], flag: string): readonly (string | undefined)[] =>
    all.flatMap((token, at) => (token.toLowerCase() === flag ? [all.slice(0, at).findLast(isWord)] : []));
  return flagsIn(example, 'true').some((name) => flagsIn(tokens, 'false').includes(name));
}

/** The number in the value's place: after the same word and punctuation as in the example, or after the same start. */
export function numberInPlace(example: readonly string[], { text }: QuotedReply): number | undefined {
  const place = example.indexOf(valueMark);
  if (place < 0) return undefined;
  const wordAt = example.slice(0, place).findLastIndex(isWord);
  const lead = example.slice(Math.max(0, wordAt), place);
  const tokens = tokensOf(text);
  const start = tokens.findIndex(
    (_, from) =>
      (wordAt > 0 || from === 0) &&
      lead.every((known, at) => isAlike(known, tokens[from + at])) &&
      isInteger(tokens[from + lead.length]),
  );
  return start < 0 ? undefined : Number(tokens[start + lead.length]);
}
