/** The text formats that compose files and Dockerfiles share: `${VAR:-default}`, quoted words and env files. Pure. */
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';

export type Variables = Readonly<Record<string, string>>;
export type Lookup = (name: string) => string | undefined;

/** Variables may be defined by each other, which doubles their length with each line. */
const lengthMax = 100_000;

export function lookupIn(variables: Variables): Lookup {
  return (name) => (Object.hasOwn(variables, name) ? variables[name] : undefined);
}

/** `escape` is the way to write a literal dollar sign. Throws UsageError. */
export function interpolate(text: string, lookup: Lookup, escape: '$$' | '\\$' = '$$'): string {
  const token = /\$\$|\\\$|\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-+?])?)/g;
  let result = '';
  let at = 0;
  for (let found = token.exec(text); found !== null; found = token.exec(text)) {
    const [whole, bare, braced, operator = ''] = found;
    if (bare === undefined && braced === undefined && whole !== escape) {
      token.lastIndex = found.index + 1;
      continue;
    }
    result += text.slice(at, found.index);
    if (braced === undefined) result += bare === undefined ? '$' : (lookup(bare) ?? '');
    else {
      const end = closingBrace(text, token.lastIndex);
      const rest = text.slice(token.lastIndex, end);
      if (end < 0 || (operator === '' && rest !== ''))
        throw new UsageError(
          message('compose.cannot-expand', { text: text.slice(found.index, found.index + 80) }),
        );
      result += expand(braced, lookup(braced), operator, () => interpolate(rest, lookup, escape));
      token.lastIndex = end + 1;
    }
    at = token.lastIndex;
    if (result.length > lengthMax) throw new UsageError(message('compose.long-value', { max: lengthMax }));
  }
  return result + text.slice(at);
}

const nestingMax = 20;

function closingBrace(text: string, from: number): number {
  for (let at = from, depth = 1; at < text.length && depth < nestingMax; at++) {
    depth += text[at] === '{' ? 1 : text[at] === '}' ? -1 : 0;
    if (depth === 0) return at;
  }
  return -1;
}

function expand(name: string, value: string | undefined, operator: string, word: () => string): string {
  const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
  if (operator.endsWith('+')) return isSet ? word() : '';
  if (isSet || operator === '') return value ?? '';
  if (operator.endsWith('-')) return word();
  throw new UsageError(message('compose.unset', { name, why: word() }));
}

/** Splits text as a shell would, without its operators. `fill` gets every part that is not in single quotes. */
export function wordsOf(text: string, fill = (part: string): string => part): readonly string[] {
  const part = /'([^']*)'|"((?:\\[^]|[^"\\])*)"|\\([^])|((?:\$\{[^{}]*\}|[^\s'"\\])+)/g;
  const words = text.match(/(?:'[^']*'|"(?:\\[^]|[^"\\])*"|\\[^]|\$\{[^{}]*\}|[^\s'"\\])+/g) ?? [];
  return words
    .filter((word) => word !== '\\\n')
    .map((word) =>
      word.replace(part, (_, single?: string, double?: string, escaped?: string, plain?: string) =>
        double === undefined
          ? (single ?? escaped?.replace('\n', '') ?? fill(plain ?? ''))
          : fill(double.replaceAll(/\\(["\\])/g, '$1')),
      ),
    );
}

/** Later lines may use the variables of earlier ones, unless `outer` defines them. */
export function parseEnvFile(text: string, outer: Lookup): Variables {
  const line =
    /^[ \t]*(?:export )?([\w.-]+)[ \t]*[=:][ \t]*(?:'((?:\\.|[^'\\])*)'|"((?:\\.|[^"\\])*)"|(.*))/gm;
  const escapes: Variables = { n: '\n', r: '\r', t: '\t', $: '$$' };
  const found = new Map<string, string>();
  for (const [, name = '', single, double, plain = ''] of text.matchAll(line)) {
    const value =
      double?.replaceAll(/\\([nrt$"\\])/g, (_, letter: string) => escapes[letter] ?? letter) ??
      plain.replace(/\s#.*/, '').trim();
    found.set(
      name,
      single?.replaceAll("\\'", "'") ?? interpolate(value, (used) => outer(used) ?? found.get(used)),
    );
  }
  return Object.fromEntries(found);
}
