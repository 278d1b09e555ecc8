/**
 * Generalises samples of a reply to regular expressions, in which `<key>` and `<value>` stand for those fields. A part
 * stays literal unless it varied or names a node or a position, since any other may be a status. Pure.
 */
import type { Sample } from '../../contract/replay.ts';
import { isFill } from './padding.ts';
import { isText, marks } from './templates.ts';

const anyNumber = String.raw`\d+`;
/** A name, an address or a hash. It has a digit and no sign, so it is neither `ERROR` nor `-1`. */
const anyName = String.raw`(?=[\w.-]*\d)\w[\w.-]*`;
const anyByte = '[^]';
/** Runs of NULs or spaces that may be padding: beside a key or a value, or at the end of a reply that has one. */
const binaryTokens =
  /(?<=[\u0100\u0101])(\0+| +)|(\0+| +)(?=[\u0100\u0101])|(?<=[\u0100\u0101][^]*)(\0+| +)$|[^]/g;
const textTokens = /[\w.-]+| +|[^]/g;
/** Too long for the high bytes of a number. */
const finalPadding = /(\0{8,}| {8,})$/;
/** What follows such a name changes with the leader or with time, though perhaps in no sample. */
const changingField =
  /(term|index|idx|version|revision|epoch|view|ballot|slot|time|timestamp|node|leader|server|port|by|\bid|_id|(node|leader)id|localhost|127\.0\.0\.\d+)["']?[ :=]+["']?$/i;

/** The source of a regular expression that matches only these bytes. It cannot end a literal or a line. */
export function literal(bytes: string): string {
  const named: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r' };
  return bytes.replaceAll(/[^\w "':,=!>-]/g, (character) => {
    if (/[$()*+./?[\]^{|}]/.test(character)) return `\\${character}`;
    return named[character] ?? `\\x${(character.charCodeAt(0) % 256).toString(16).padStart(2, '0')}`;
  });
}

/** The size of a leading integer that counts the bytes of the reply, or 0. */
function prefixSizeOf(reply: string): number {
  const bytes = Buffer.from(reply, 'latin1');
  const counts = (size: number): boolean =>
    bytes.length > size &&
    [bytes.readUIntBE(0, size), bytes.readUIntLE(0, size)].some((count) =>
      [count, count + size].includes(bytes.length),
    );
  return [4, 2].find(counts) ?? 0;
}

interface Tokens {
  readonly isBinary: boolean;
  /** Each is the source of a regular expression. */
  readonly patterns: readonly string[];
  /** Of the whole reply. */
  readonly length: number;
}

function tokensOf({ key, value, reply }: Sample): Tokens {
  const prefixSize = prefixSizeOf(reply);
  const whole = reply.slice(prefixSize).replaceAll(key, marks.key).replaceAll(value, marks.value);
  const [marked, padding] = splitPaddedText(whole);
  const isBinary = !isText(marked);
  const patterns = [...marked.matchAll(isBinary ? binaryTokens : textTokens)].map(({ 0: token, index }) => {
    if (token === marks.key) return '<key>';
    if (token === marks.value) return '<value>';
    if (isBinary) return literal(token);
    if (alignsNumber(marked, token, index)) return ' *';
    const mayChange = changingField.test(marked.slice(0, index));
    if (mayChange && /^[A-Z]$/.test(token)) return '[A-Z]';
    const isName = mayChange ? /^(\w[\w.-]*)?\d$/.test(token) : /^(n|node|server)[-_]?\d+$/i.test(token);
    return isName ? anyName : literal(token);
  });
  const prefix = Array<string>(prefixSize).fill(anyByte);
  return { isBinary, patterns: [...prefix, ...patterns, ...padding], length: reply.length };
}

/** A text in a message of a fixed size, and the pattern of its padding, which shrinks as its numbers grow. */
function splitPaddedText(reply: string): readonly [content: string, padding: readonly string[]] {
  const text = reply.replace(finalPadding, '');
  const isPadded = text !== reply && isText(text) && /[a-z]{2}|[\u0100\u0101]/i.test(text);
  return isPadded ? [text, [anyRunOf(reply.at(-1)!)]] : [reply, []];
}

/** Whether the token is the spaces in a column with a number, which shrink when it gains a digit. */
function alignsNumber(text: string, token: string, index: number): boolean {
  const [before = '', after = ''] = [text[index - 1], text[index + token.length]];
  return token.startsWith('  ') && /\d/.test(before + after) && !/[\u0100\u0101]/.test(before + after);
}

function anyRunOf(fill: string): string {
  return `${literal(fill)}+`;
}

/** The byte of which this is the literal pattern of a run, if it is one. */
function fillOf(pattern: string): string | undefined {
  const bytes = pattern.replaceAll('\\x00', '\0');
  return isFill(bytes) ? bytes[0] : undefined;
}

/** Undefined if they differ in more than numbers, names and binary bytes. */
function merged(group: readonly Tokens[]): readonly string[] | undefined {
  const { isBinary, patterns: first } = group[0]!;
  if (group.some(({ patterns }) => patterns.length !== first.length)) return undefined;
  const common = first.map((_, at) =>
    generalised([...new Set(group.map(({ patterns }) => patterns[at]!))], isBinary),
  );
  return common.every((pattern) => pattern !== undefined) ? common : undefined;
}

/** `seen` has the distinct patterns of one place in the replies. */
function generalised(seen: readonly string[], isBinary: boolean): string | undefined {
  if (seen.length === 1) return seen[0];
  if (seen.some((each) => each.startsWith('<'))) return undefined;
  const [fill, ...otherFills] = seen.map(fillOf);
  if (fill !== undefined && otherFills.every((other) => other === fill)) return anyRunOf(fill);
  if (seen.some((each) => /^(\\x00| )(\1|\+)/.test(each))) return undefined;
  // A counter or a length takes more values. Two may be statuses such as 200 and 201, which say nothing about 500.
  const mayBeStatus = seen.length === 2 && (isBinary || seen.every((each) => /^\d{1,3}$/.test(each)));
  if (mayBeStatus) return `(?:${seen.join('|')})`;
  if (isBinary) return anyByte;
  if (seen.every((each) => /^\d+$/.test(each))) return anyNumber;
  return seen.every((each) => each === anyName || /^(?![\\-]).*\d/.test(each)) ? anyName : undefined;
}

/** A binary counter soon carries into its next byte, which lies on the side of its zeros. */
function withCarries(source: string): string {
  return source
    .replaceAll(/(?<=(\\x00){2})\\x00\[\^\](?!(\\x00){3})/g, anyByte + anyByte)
    .replaceAll(/(?<!(\\x00){3}|\[\^\])\[\^\]\\x00(?=(\\x00){2})/g, anyByte + anyByte);
}

/** An empty reply has no shape, since a node that crashes gives it too. */
export function shapesOf(samples: readonly Sample[]): readonly string[] {
  const groups: Tokens[][] = [];
  for (const tokens of samples.filter(({ reply }) => reply !== '').map(tokensOf)) {
    const group = groups.find((each) => merged([...each, tokens]) !== undefined);
    if (group === undefined) groups.push([tokens]);
    else group.push(tokens);
  }
  return groups.map(shapeOf);
}

function shapeOf(group: readonly Tokens[]): string {
  const patterns = merged(group)!;
  const { length } = group[0]!;
  const isPadded = patterns.some((pattern) => pattern === anyRunOf('\0') || pattern === anyRunOf(' '));
  // Padding of any length would also match a reply of which a part is still on its way.
  const size = isPadded && group.every((each) => each.length === length) ? `(?=[^]{${length}}$)` : '';
  const counted = (run: string): string => `\\x00{${run.length / literal('\0').length}}`;
  return `^${size}${withCarries(patterns.join('')).replaceAll(/(\\x00){8,}(?!\+)/g, counted)}$`;
}

export function hasShape(shapes: readonly string[], { key, value, reply }: Sample): boolean {
  return shapes.some((shape) =>
    new RegExp(
      shape.replaceAll('<key>', () => literal(key)).replaceAll('<value>', () => literal(value)),
    ).test(reply),
  );
}

/** Where a greeting, or the reply to a login, ends. Its text may differ between nodes. */
export function endOf(reply: string): string {
  if (reply === '' || !isText(reply)) return `^[^]{${reply.length}}`;
  const lines = reply.split('\n');
  const prompt = lines.at(-1) === '' ? '' : `.*${literal(lines.at(-1)!.slice(-2))}`;
  return `^(?:[^\\n]*\\n){${lines.length - 1}}${prompt}`;
}

/** The byte that tells the size of every sample, and how many bytes it does not count. */
export function lengthByteOf(
  samples: readonly Sample[],
): { readonly at: number; readonly rest: number } | undefined {
  const replies = samples.map(({ reply }) => reply);
  if (replies.every(isText) || new Set(replies.map(({ length }) => length)).size < 2) return undefined;
  for (let at = 0; at < replies[0]!.length; at++) {
    const [rest = NaN, ...others] = replies.map((reply) => reply.length - reply.charCodeAt(at));
    if (others.every((other) => other === rest)) return { at, rest };
  }
  return undefined;
}

/** A word of failure, unless it names a field that is empty. */
const failureWord =
  /(err(or)?|fail(ed|ure)?|timed?.?out|unavailable|no.?quorum|not?.?leader)(?![a-z])(?!\w*"?\s*[:=]\s*("(ok)?"|\[\]|0\b|null|none|false|<nil>))/i;

/** A write may take effect although its reply says that it failed, as when a quorum responds too late. */
export function reportsFailure({ reply }: Sample): boolean {
  return failureWord.test(reply) || /(ok|success|committed)\W+false|^[45]\d\d /i.test(reply);
}

/** A node that is cut off could give such a reply too, and its read would then look like a lost write. */
export function isGeneralError(sample: Sample): boolean {
  const saysMissing = /found|exist|no.?such|miss|absent|unknown.key|no.?key|encontr|^404 /i;
  return !saysMissing.test(sample.reply) && reportsFailure(sample);
}
