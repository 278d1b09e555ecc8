/**
 * Generalises samples of a reply to regular expressions, in which `<key>` and `<value>` stand for those fields. A part
 * stays literal unless it varied or names a node or a position, since any other may be a status. Pure.
 */
import type { Sample } from '../../contract/replay.ts';

/** Outside Latin-1, so no recorded byte equals them. */
const marks = { key: '\u{100}', value: '\u{101}' };
const anyNumber = String.raw`\d+`;
/** A name, an address or a hash. It has a digit and no sign, so it is neither `ERROR` nor `-1`. */
const anyName = String.raw`(?=[\w.-]*\d)\w[\w.-]*`;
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

/** Each is the source of a regular expression. */
type Tokens = readonly string[];

function tokensOf({ key, value, reply }: Sample): Tokens {
  const marked = reply.replaceAll(key, marks.key).replaceAll(value, marks.value);
  return [...marked.matchAll(/[\w.-]+| +|[^]/g)].map(({ 0: token, index }) => {
    if (token === marks.key) return '<key>';
    if (token === marks.value) return '<value>';
    // The spaces of a column shrink as its content grows.
    if (token.startsWith('  ')) return ' *';
    const mayChange = changingField.test(marked.slice(0, index));
    if (mayChange && /^[A-Z]$/.test(token)) return '[A-Z]';
    const isName = mayChange ? /^(\w[\w.-]*)?\d$/.test(token) : /^(n|node|server)[-_]?\d+$/i.test(token);
    return isName ? anyName : literal(token);
  });
}

/** Undefined if they differ in more than numbers and names. */
function merged(group: readonly Tokens[]): Tokens | undefined {
  const first = group[0]!;
  if (group.some(({ length }) => length !== first.length)) return undefined;
  const common = first.map((_, at) => generalised([...new Set(group.map((tokens) => tokens[at]!))]));
  return common.every((pattern) => pattern !== undefined) ? common : undefined;
}

/** `seen` has the distinct patterns of one place in the replies. */
function generalised(seen: readonly string[]): string | undefined {
  if (seen.length === 1) return seen[0];
  if (seen.some((each) => each.startsWith('<'))) return undefined;
  // A counter or a length takes more values. Two may be statuses such as 200 and 201, which say nothing about 500.
  if (seen.length === 2 && seen.every((each) => /^\d{1,3}$/.test(each))) return `(?:${seen.join('|')})`;
  if (seen.every((each) => /^\d+$/.test(each))) return anyNumber;
  return seen.every((each) => each === anyName || /^(?![\\-]).*\d/.test(each)) ? anyName : undefined;
}

/** An empty reply has no shape, since a node that crashes gives it too. */
export function shapesOf(samples: readonly Sample[]): readonly string[] {
  const groups: Tokens[][] = [];
  for (const tokens of samples.filter(({ reply }) => reply !== '').map(tokensOf)) {
    const group = groups.find((each) => merged([...each, tokens]) !== undefined);
    if (group === undefined) groups.push([tokens]);
    else group.push(tokens);
  }
  return groups.map((group) => `^${merged(group)!.join('')}$`);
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
  const lines = reply.split('\n');
  const prompt = lines.at(-1) === '' ? '' : `.*${literal(lines.at(-1)!.slice(-2))}`;
  return `^(?:[^\\n]*\\n){${lines.length - 1}}${prompt}`;
}

/** A word of failure, unless it names a field that is empty. */
const failureWord =
  /(err(or)?|fail(ed|ure)?|timed?.?out|unavailable|no.?quorum|not?.?leader)(?![a-z])(?!\w*"?\s*[:=]\s*("(ok)?"|\[\]|0\b|null|none|false|<nil>))(?!\w*=\s*$)/i;

/** A write may take effect although its reply says that it failed, as when a quorum responds too late. */
export function reportsFailure(sample: Sample): boolean {
  const reply = withoutStatusWords(sample);
  return failureWord.test(reply) || /(ok|success|committed)\W+false|^[45]\d\d |^exit [1-9]/i.test(reply);
}

const saysMissing = /found|exist|no.?such|miss|absent|unknown.key|no.?key|encontr|^404 /i;

/** A node that is cut off could give such a reply too, and its read would then look like a lost write. */
export function isGeneralError(sample: Sample): boolean {
  return !saysMissing.test(withoutStatusWords(sample)) && reportsFailure(sample);
}

/** A client that ignores an error prints an empty or a default value, so only words show that a key is missing. */
export function printsMissing(sample: Sample): boolean {
  return [saysMissing, /\b(nil|null|none)\b/i].some((words) => words.test(withoutStatusWords(sample)));
}

/** Those that a client received may be mere names of fields. */
function withoutStatusWords({ reply }: Sample): string {
  return reply.replace(/^(exit \d+) \[.*\]/, '$1');
}
