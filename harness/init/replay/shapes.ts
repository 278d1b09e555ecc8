/**
 * Generalises samples of a reply to regular expressions, in which `<key>` and `<value>` stand for those fields. A part
 * stays literal unless it varied or names a node or a position, since any other may be a status. Pure.
 */
import type { Sample } from '../../contract/replay.ts';
import { isText, marks } from './templates.ts';

const anyWord = String.raw`[\w.-]+`;
const anyByte = '[^]';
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
}

function tokensOf({ key, value, reply }: Sample): Tokens {
  const prefixSize = prefixSizeOf(reply);
  const marked = reply.slice(prefixSize).replaceAll(key, marks.key).replaceAll(value, marks.value);
  const isBinary = !isText(marked);
  const patterns = [...marked.matchAll(isBinary ? /[^]/g : /[\w.-]+|[^]/g)].map(({ 0: token, index }) => {
    if (token === marks.key) return '<key>';
    if (token === marks.value) return '<value>';
    const isName = /^(\w[\w.-]*\d|\d|[A-Z])$/.test(token) && changingField.test(marked.slice(0, index));
    return !isBinary && (isName || /^(n|node|server)[-_]?\d+$/i.test(token)) ? anyWord : literal(token);
  });
  return { isBinary, patterns: [...Array<string>(prefixSize).fill(anyByte), ...patterns] };
}

/** Undefined if they differ in more than numbers and binary bytes. */
function merged(one: Tokens, other: Tokens): Tokens | undefined {
  if (one.patterns.length !== other.patterns.length) return undefined;
  const patterns = one.patterns.map((pattern, at) => {
    const both = [pattern, other.patterns[at]!];
    if (both[1] === pattern) return pattern;
    if (both.some((each) => each.startsWith('<'))) return undefined;
    if (one.isBinary) return anyByte;
    // 200 and 201 are two statuses, and say nothing about 500.
    if (both.every((each) => /^2\d\d$/.test(each))) return undefined;
    if (both.every((each) => /^(\d+|\\d\+)$/.test(each))) return String.raw`\d+`;
    return both.every((each) => each === anyWord || /^(?!\\x).*(\d|\\d)/.test(each)) ? anyWord : undefined;
  });
  return patterns.every((pattern) => pattern !== undefined) ? { ...one, patterns } : undefined;
}

/** A binary counter soon carries into its next byte, which lies on the side of its zeros. */
function withCarries(source: string): string {
  return source
    .replaceAll(/(?<=(\\x00){2})\\x00\[\^\](?!(\\x00){3})/g, anyByte + anyByte)
    .replaceAll(/(?<!(\\x00){3}|\[\^\])\[\^\]\\x00(?=(\\x00){2})/g, anyByte + anyByte);
}

/** An empty reply has no shape, since a node that crashes gives it too. */
export function shapesOf(samples: readonly Sample[]): readonly string[] {
  const groups: Tokens[] = [];
  for (const tokens of samples.filter(({ reply }) => reply !== '').map(tokensOf)) {
    const at = groups.findIndex((group) => merged(group, tokens) !== undefined);
    if (at < 0) groups.push(tokens);
    else groups[at] = merged(groups[at]!, tokens)!;
  }
  return groups.map(({ patterns }) => `^${withCarries(patterns.join(''))}$`);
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

/** A node that is cut off could give such a reply too, and its read would then look like a lost write. */
export function isGeneralError({ reply }: Sample): boolean {
  const saysMissing = /found|exist|no.?such|miss|absent|unknown.key|no.?key|encontr|^404 /i.test(reply);
  const saysFailed =
    /(err(or)?|fail\w*)\b(?!"?\s*[:=]\s*(""|null|false|<nil>))|(ok|success)\W+false|^5\d\d /i;
  return !saysMissing && saysFailed.test(reply);
}
