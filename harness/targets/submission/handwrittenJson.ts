/**
 * Parses hand-written JSON and explains its syntax errors. Comments and trailing commas are reported but do not stop the
 * parse, so that problems with the content can be reported in the same pass.
 */
import { parse, printParseErrorCode, type ParseError } from 'jsonc-parser';
import type { Json } from '../../base/json.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

export interface HandwrittenJson {
  /** Undefined if the text cannot be parsed. */
  readonly value: Json | undefined;
  /** Syntax errors, each with its line and column. */
  readonly syntaxErrors: readonly Phrase[];
}

/**
 * Includes `#` comments, which jsonc-parser does not support. Strings are matched so that their contents are skipped.
 */
const commentOrString = /"(?:[^"\\\n]|\\.)*"|\/\/[^\n]*|\/\*[^]*?(?:\*\/|$)|#[^\n]*/g;

export function parseHandwritten(text: string): HandwrittenJson {
  const byOffset = new Map<number, Phrase>();
  const plain = text.replace(commentOrString, (token: string, offset: number) => {
    if (token.startsWith('"')) return token;
    byOffset.set(offset, message('json-comment'));
    return token.replace(/[^\n]/g, ' ');
  });
  const { value, errors } = parsed(plain);
  const fatal = errors.find((error) => {
    const comma = trailingComma(plain, error);
    if (comma !== undefined) byOffset.set(comma, message('trailing-comma'));
    return comma === undefined;
  });
  if (fatal) byOffset.set(fatal.offset, describe(plain, fatal));
  return {
    value: fatal ? undefined : value,
    syntaxErrors: [...byOffset]
      .sort(([one], [other]) => one - other)
      .map(([offset, why]) => message('at-position', { ...positionOf(text, offset), why })),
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

function describe(text: string, { code, offset }: SyntaxProblem): Phrase {
  const rest = text.slice(offset);
  if (text.trim() === '') return message('empty-file');
  if (code === 'TooDeep') return message('nested-too-deeply');
  if (rest.trim() === '') return message('end-of-file');
  if (/^['‘’“”«`]/.test(rest)) return message('straight-quotes');
  if (/^(True|False|None)\b/.test(rest)) return message('python-literal');
  if (code === 'CommaExpected' && /^[}\]]/.test(rest))
    return message('missing-bracket', { bracket: rest.startsWith('}') ? ']' : '}' });
  if (code === 'CommaExpected' || code === 'ColonExpected') return message('missing-comma');
  if (/^[A-Za-z_]/.test(rest)) return message('unquoted', { word: /^\w+/.exec(rest)![0] });
  if (/^"[^"\n]*\t/.test(rest)) return message('tab-in-string');
  if (rest.startsWith('"') && code !== 'EndOfFileExpected') return message('unclosed-string');
  return message('unexpected-character', { character: JSON.stringify(rest.slice(0, 1)) });
}

function positionOf(text: string, offset: number): { line: number; column: number } {
  const lines = text.slice(0, offset).split('\n');
  return { line: lines.length, column: (lines.at(-1) ?? '').length + 1 };
}
