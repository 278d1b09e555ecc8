/**
 * Parses hand-written JSON and explains its syntax errors. Comments and trailing commas are reported but do not stop the
 * parse, so that problems with the content can be reported in the same pass.
 */
import { parse, printParseErrorCode, type ParseError } from 'jsonc-parser';
import type { Json } from '../../base/json.ts';

export interface HandwrittenJson {
  /** Undefined if the text cannot be parsed. */
  readonly value: Json | undefined;
  /** Syntax errors, each with its line and column. */
  readonly syntaxErrors: readonly string[];
}

/**
 * Includes `#` comments, which jsonc-parser does not support. Strings are matched so that their contents are skipped.
 */
const commentOrString = /"(?:[^"\\\n]|\\.)*"|\/\/[^\n]*|\/\*[^]*?(?:\*\/|$)|#[^\n]*/g;

export function parseHandwritten(text: string): HandwrittenJson {
  const byOffset = new Map<number, string>();
  const plain = text.replace(commentOrString, (token: string, offset: number) => {
    if (token.startsWith('"')) return token;
    byOffset.set(offset, 'JSON does not allow comments');
    return token.replace(/[^\n]/g, ' ');
  });
  const { value, errors } = parsed(plain);
  const fatal = errors.find((error) => {
    const comma = trailingComma(plain, error);
    if (comma !== undefined) byOffset.set(comma, 'JSON does not allow a trailing comma');
    return comma === undefined;
  });
  if (fatal) byOffset.set(fatal.offset, describe(plain, fatal));
  return {
    value: fatal ? undefined : value,
    syntaxErrors: [...byOffset]
      .sort(([one], [other]) => one - other)
      .map(([offset, message]) => `${positionOf(text, offset)}: ${message}`),
  };
}

interface SyntaxProblem {
  readonly code: ReturnType<typeof printParseErrorCode> | 'TooDeep';
  readonly offset: number;
}

/** Valid JSON goes through JSON.parse, which cannot overflow the stack and treats `__proto__` as an ordinary name. */
function parsed(text: string): { readonly value?: Json; readonly errors: readonly SyntaxProblem[] } {
  try {
    return { value: JSON.parse(text) as Json, errors: [] };
  } catch {
    const errors: ParseError[] = [];
    try {
      const value = parse(text, errors) as Json;
      return {
        value,
        errors: errors.map(({ error, offset }) => ({ code: printParseErrorCode(error), offset })),
      };
    } catch {
      return { errors: [{ code: 'TooDeep', offset: 0 }] };
    }
  }
}

/** The offset of the trailing comma that caused this error, if any. */
function trailingComma(text: string, { code, offset }: SyntaxProblem): number | undefined {
  if (!['ValueExpected', 'PropertyNameExpected'].includes(code) || !/[}\]]/.test(text[offset] ?? ''))
    return undefined;
  const before = text.slice(0, offset).trimEnd();
  return before.endsWith(',') ? before.length - 1 : undefined;
}

function describe(text: string, { code, offset }: SyntaxProblem): string {
  const rest = text.slice(offset);
  if (text.trim() === '') return 'the file is empty';
  if (code === 'TooDeep') return 'the JSON is nested too deeply';
  if (rest.trim() === '') return 'unexpected end of file: a } or ] is missing';
  if (/^['‘’“”«`]/.test(rest)) return 'field names and strings need straight double quotes (")';
  if (/^(True|False|None)\b/.test(rest)) return 'use true, false and null in JSON';
  if (code === 'CommaExpected' && /^[}\]]/.test(rest))
    return `missing ${rest.startsWith('}') ? ']' : '}'} before this position`;
  if (code === 'CommaExpected' || code === 'ColonExpected')
    return 'missing comma or colon before this position';
  if (/^[A-Za-z_]/.test(rest)) return `${/^\w+/.exec(rest)?.[0]} must be in double quotes`;
  if (/^"[^"\n]*\t/.test(rest)) return 'this string contains a tab; use \\t or a space';
  if (rest.startsWith('"') && code !== 'EndOfFileExpected')
    return 'this string is not closed on its line, or has an invalid \\ escape';
  return `unexpected character ${JSON.stringify(rest.slice(0, 1))}`;
}

function positionOf(text: string, offset: number): string {
  const lines = text.slice(0, offset).split('\n');
  return `line ${lines.length}, column ${(lines.at(-1) ?? '').length + 1}`;
}
