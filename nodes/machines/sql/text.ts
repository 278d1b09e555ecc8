/**
 * Checks that need only a statement's text, so that they can reject it before it is started. The text is tokenized as
 * SQLite does it. The compiled statement is checked again when it is executed (work.ts).
 */
import { forbiddenFunctions } from './functions.ts';

interface Token {
  /** `word`: a keyword or a name without quotes. `name`: a name in quotes. `other`: one character. */
  readonly kind: 'word' | 'name' | 'literal' | 'other';
  /** Names and words in lower case, without quotes. */
  readonly text: string;
}

const patterns = new RegExp(
  [
    /(?<space>[\s\uFEFF]+|--[^\n]*|\/\*[\s\S]*?(?:\*\/|$))/,
    /(?<literal>'(?:[^']|'')*'|\d[\w.]*|\?\d*|[:@$#](?:[\w$\u0080-\uFFFF]|::)*(?:\([^\t-\r )]*\))?)/,
    /(?<name>"(?:[^"]|"")*"|`(?:[^`]|``)*`|\[[^\]]*\])/,
    /(?<word>[A-Za-z_\u0080-\uFFFF][\w$\u0080-\uFFFF]*)/,
    /(?<other>[\s\S])/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gy',
);

function* tokensOf(sql: string): Generator<Token> {
  for (const { groups = {} } of sql.matchAll(patterns)) {
    const { name, word, literal, other } = groups;
    if (word !== undefined) yield { kind: 'word', text: word.toLowerCase() };
    else if (name !== undefined) yield { kind: 'name', text: name.slice(1, -1).toLowerCase() };
    else if (literal !== undefined) yield { kind: 'literal', text: literal };
    else if (other !== undefined) yield { kind: 'other', text: other };
  }
}

/** All tokens that could be names, normalised. */
export function namesIn(sql: string): readonly string[] {
  return [...tokensOf(sql)].filter(({ kind }) => kind !== 'other').map(({ text }) => canonicalName(text));
}

/**
 * The parameters in this text, with their prefix (`:name`, `@name`, `$name`, `?1`, `?`), at the positions that SQLite gives
 * them, counted from 0. A position that `?3` skips holds `?`.
 */
export function parametersIn(sql: string): readonly string[] {
  const parameters: string[] = [];
  for (const { kind, text } of tokensOf(sql)) {
    if (kind !== 'literal' || !/^[?:@$#]/.test(text)) continue;
    if (/^\?\d{1,5}$/.test(text)) {
      const position = Number(text.slice(1)) - 1;
      while (parameters.length <= position) parameters.push('?');
      if (parameters[position] === '?') parameters[position] = text;
    } else if (text === '?' || !parameters.includes(text)) parameters.push(text);
  }
  return parameters;
}

/** Strips quotes and lower-cases, so that names which SQLite treats as equal compare equal. */
export function canonicalName(name: string): string {
  return name.replace(/["'`[\]]/g, '').toLowerCase();
}

/** A statement's effect on the database. */
export type Effect = 'reads' | 'changes' | 'defines';

const effects: ReadonlyMap<string, Effect> = new Map([
  ['select', 'reads'],
  ['values', 'reads'],
  ['insert', 'changes'],
  ['replace', 'changes'],
  ['update', 'changes'],
  ['delete', 'changes'],
  ['create', 'defines'],
  ['drop', 'defines'],
  ['alter', 'defines'],
]);

/** The effect of a statement that has passed the checks. */
export function effectOf(sql: string): Effect {
  // Only the first token is needed.
  const [first] = tokensOf(sql);
  return effects.get(first?.text ?? '') ?? 'defines';
}

const ownTransaction = 'each request already runs as one transaction';

/** Forbidden first words, with the reason. */
const forbiddenFirstWords: ReadonlyMap<string, string> = new Map([
  ...['begin', 'commit', 'end', 'rollback', 'savepoint', 'release'].map(
    (word) => [word, ownTransaction] as const,
  ),
  ['pragma', 'it reads or changes the connection state of one node'],
  ['attach', 'snapshots contain only the main database'],
  ['detach', 'snapshots contain only the main database'],
  ['vacuum', 'it cannot be part of a transaction'],
  ['analyze', 'a restarted node would plan queries differently from the others'],
  ['reindex', 'indexes never need rebuilding'],
  ['explain', 'its output is specific to one node'],
]);

const recursion = 'it can recurse without end; use a subquery or a view';
const patternTime = 'it can take exponential time with some patterns; use instr or substr';

/** Words that are forbidden anywhere in a statement, with the reason. */
const forbiddenWords: ReadonlyMap<string, string> = new Map([
  ['with', recursion],
  ['like', patternTime],
  ['glob', patternTime],
  ...['current_date', 'current_time', 'current_timestamp'].map(
    (word) => [word, `it ${forbiddenFunctions.get(word)}`] as const,
  ),
]);

/** Forbidden kinds of CREATE, with the reason. */
const forbiddenCreateKinds: ReadonlyMap<string, string> = new Map([
  ['temp', 'temporary objects are not replicated'],
  ['temporary', 'temporary objects are not replicated'],
  ['trigger', 'the cost of triggers cannot be bounded in advance'],
  ['virtual', 'only ordinary tables are supported'],
]);

export const sqlLengthMax = 20_000;

/** The reason to reject a statement based on its text, or null. */
export function textProblem(sql: string): string | null {
  if (sql.length > sqlLengthMax) return `a statement may have at most ${sqlLengthMax} characters`;
  if (sql.includes('\0')) return 'a statement must not contain a NUL character';
  const tokens = [...tokensOf(sql)];
  const [first] = tokens;
  if (first === undefined) return 'the statement is empty';
  return firstTokenProblem(first) ?? tokenProblem(tokens);
}

function firstTokenProblem({ kind, text }: Token): string | null {
  if (kind === 'word' && effects.has(text)) return null;
  const why = forbiddenFirstWords.get(text) ?? forbiddenWords.get(text);
  const expected = `a statement must start with ${[...effects.keys()].join(', ').toUpperCase()}`;
  return why === undefined ? expected : `${text.toUpperCase()} is not allowed: ${why}`;
}

function tokenProblem(tokens: readonly Token[]): string | null {
  const isCreate = tokens[0]?.text === 'create';
  for (const [at, { kind, text }] of tokens.entries()) {
    const [before, next] = [tokens[at - 1]?.text, tokens[at + 1]?.text];
    const notAllowed = (why: string | undefined): string => `${text.toUpperCase()} is not allowed: ${why}`;
    if (text === ';' && kind === 'other' && at < tokens.length - 1)
      return '"sql" takes one statement at a time; use "statements" for several';
    if (kind === 'word' && forbiddenWords.has(text)) return notAllowed(forbiddenWords.get(text));
    if (kind === 'word' && isCreate && at === 1 && forbiddenCreateKinds.has(text))
      return notAllowed(forbiddenCreateKinds.get(text));
    if (kind === 'word' && text === 'as' && next === '(')
      return 'AS (…) is not allowed: generated columns can depend on each other and take exponential time';
    if (kind === 'word' && text === 'over' && before === ')')
      return 'OVER is not allowed: the cost of window functions cannot be bounded in advance';
    // SQLite also accepts a string literal as the name of a database, table or column.
    if (kind === 'literal' && text.toLowerCase() === "'temp'" && next === '.')
      return notAllowed(forbiddenCreateKinds.get('temp'));
    if (kind !== 'word' && kind !== 'name') continue;
    if (text === 'temp' && next === '.') return notAllowed(forbiddenCreateKinds.get('temp'));
    if (text.startsWith('pragma_')) return notAllowed(forbiddenFirstWords.get('pragma'));
    const why = next === '(' ? forbiddenFunctions.get(text) : undefined;
    if (why !== undefined) return `${text}() is not allowed: it ${why}`;
  }
  return null;
}
