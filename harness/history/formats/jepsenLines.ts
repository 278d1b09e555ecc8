/**
 * Parses operations as Jepsen prints them, one per line, in its logs and in each store folder's `history.txt`:
 *
 *     3	:invoke	:cas	[1 2]
 *     3	:info	:cas	[1 2]	127.0.0.1:2379: connection refused
 *
 * Process, type, operation and value are EDN, separated by tabs or spaces, and may be followed by a free-form error.
 * Each line is rewritten as the equivalent history.edn tuple or map, so that one reader handles all these formats.
 * Source: jepsen.print (`op->str`).
 */
import { HistoryFileError } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import { linesOf, notUtf8, sourceOfTexts, type Line } from './lines.ts';
import { skippedOperation, Unchecked } from './unchecked.ts';

export interface JepsenLines {
  /** The operations as EDN, each on its original line. */
  readonly source: ByteSource;
  /** The number of operations so far, and the first line that is not an operation. */
  readonly seen: { operations: number; other: Line | undefined };
  /** The skipped lines that resemble operations. */
  readonly unchecked: Unchecked;
}

/** `operation` matches the prefix before an operation, and `example` is used in messages. O(bytes). */
export function jepsenLines(
  file: string,
  given: ByteSource,
  operation: RegExp,
  example: string,
): JepsenLines {
  const seen: JepsenLines['seen'] = { operations: 0, other: undefined };
  const reject = (line: number, problem: string): never => {
    throw new HistoryFileError(file, line, problem);
  };
  const unchecked = new Unchecked();
  const lines = linesOf(given, reject);
  const ednOf = (line: Line): string => {
    const start = operation.exec(line.text);
    if (!start) {
      if (line.text.trim() !== '') seen.other ??= line;
      if (resemblesOperation.test(line.text)) unchecked.add(skippedOperation, line.number);
      return '\n';
    }
    if (line.isBroken) reject(line.number, notUtf8);
    seen.operations++;
    const text = line.text.slice(start.index + start[0].length);
    if (plain.test(text)) return `[${text}]\n`;
    return `${mapOf(text, (what) => reject(line.number, `expected ${what} in a line like ${example}, found '${text.slice(0, 80)}'`))}\n`;
  };
  /** An error is deferred until the preceding lines have been read. */
  let deferred: { readonly error: unknown } | undefined;
  /** The next batch of lines, or '' at the end. */
  const nextLines = (): string => {
    let text = '';
    try {
      while (!deferred && text.length < batchLength) {
        const next = lines.next();
        if (next.done) break;
        text += ednOf(next.value);
      }
    } catch (error) {
      deferred = { error };
    }
    if (text === '' && deferred) throw deferred.error;
    return text;
  };
  return { seen, unchecked, source: sourceOfTexts(nextLines) };
}

const resemblesOperation = /\d[ \t]{1,8}:(?:invoke|ok|fail|info)[ \t]{1,8}:/;

/** The batch size, in characters. */
const batchLength = 1 << 16;

/** Most lines only need brackets to become EDN tuples. */
const plain =
  /^\d{1,15}[ \t]+:(?:invoke|ok|fail|info)[ \t]+:[\w-]+[ \t]+(?:nil|\d{1,15}|\[\d{1,15} \d{1,15}\])\r?$/;

const fields = /^(\S+)[\s,]+(\S+)[\s,]+(\S+)(?:[\s,]+(.*))?$/s;

function mapOf(text: string, reject: (what: string) => never): string {
  const [, process = '', type = '', f = '', rest = ''] = fields.exec(text) ?? reject('an operation');
  if (!/^:(?:invoke|ok|fail|info)$/.test(type)) reject('a type (:invoke, :ok, :fail or :info)');
  if (!/^:[^\s"[\]{}();#\\]+$/.test(f)) reject('an operation name');
  const end = endOfForm(rest);
  if (end === undefined) return reject('a value');
  const value = rest.slice(0, end);
  const error = rest.slice(end).replace(/^[\s,]+|\s+$/g, '');
  // In a `:fail` or `:info` event, a keyword in the value position is the error.
  const isReason = value.startsWith(':') && (type === ':fail' || type === ':info');
  const why = error === '' && isReason ? value : error;
  return (
    `{:process ${process}, :type ${type}, :f ${f}, :value ${isReason ? 'nil' : value}` +
    `${why === '' ? '' : `, :error ${quoted(why)}`}}`
  );
}

/** Converts text to an EDN string. A string is kept as it is, and a keyword becomes its name. */
function quoted(text: string): string {
  if (/^"(?:[^"\\]|\\["\\nrt])*"$/.test(text)) return text;
  return JSON.stringify(/^:[\w.-]+$/.test(text) ? text.slice(1) : text);
}

const closing: Readonly<Record<string, string>> = { '[': ']', '(': ')', '{': '}' };

/** The end of the first form in the text. Undefined if it is missing or unterminated. O(text). */
function endOfForm(text: string): number | undefined {
  const tokens = /"(?:[^"\\]|\\[^])*"|\\[^][^\s,"[\]{}();]*|[[({\])}]|#|[^\s,"[\]{}();\\#]+|[\s,]+|[^]/g;
  const open: string[] = [];
  for (const { 0: token, index } of text.matchAll(tokens)) {
    const close = closing[token];
    if (close !== undefined) open.push(close);
    else if (token === ')' || token === ']' || token === '}') {
      if (open.pop() !== token) return undefined;
    } else if (token === '"' || token === ';' || token === '\\') return undefined;
    // Tags and separators belong to the next form.
    const isForm = token !== '#' && !/^[\s,]/.test(token) && !(text[index - 1] === '#' && /^\w/.test(token));
    if (open.length === 0 && isForm) return index + token.length;
  }
  return undefined;
}
