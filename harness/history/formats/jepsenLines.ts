/**
 * Parses operations as Jepsen prints them, one per line, in its logs and in each store folder's `history.txt`:
 *
 *     3	:invoke	:cas	[1 2]
 *     3	:info	:cas	[1 2]	127.0.0.1:2379: connection refused
 *
 * Process, type, operation and value are EDN, separated by tabs or spaces, and may be followed by a free-form error.
 * Lines with plain values are appended directly. All others are rewritten as history.edn maps, for the EDN reader.
 * Source: jepsen.print (`op->str`).
 */
import type { Json } from '../../base/json.ts';
import { opTypes, type Reading } from '../columns/events.ts';
import { HistoryBuilder } from '../columns/history.ts';
import { rejecting } from '../historyWriter.ts';
import { ByteWindow, type ByteSource } from './byteWindow.ts';
import { historyOfEvents } from './edn.ts';
import { Cursor, ended } from './cursor.ts';
import { EdnEvents, knownTokens, type PlainEvent } from './ednEvents.ts';
import { EdnReader } from './ednReader.ts';
import { lineFeed } from '../columns/syntax.ts';
import type { HistoryRead } from './format.ts';
import { linesOf, notUtf8, sourceOfTexts, type Line } from './lines.ts';
import { skippedOperation, Unchecked } from './unchecked.ts';

export interface JepsenLines {
  readonly read: HistoryRead;
  /** The number of operations, and the first line that is not an operation. */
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
  reading?: Reading,
): JepsenLines {
  const seen: JepsenLines['seen'] = { operations: 0, other: undefined };
  const reject = rejecting(file);
  const unchecked = new Unchecked();
  const parser = new LineParser(file, example);
  for (const line of linesOf(given, reject)) {
    const start = operation.exec(line.text);
    if (!start) {
      if (line.text.trim() !== '') seen.other ??= line;
      if (resemblesOperation.test(line.text)) unchecked.addOperation(skippedOperation, line.number);
      continue;
    }
    if (line.isBroken) reject(line.number, notUtf8);
    seen.operations++;
    parser.append(line.number, line.text.slice(start.index + start[0].length));
  }
  return { seen, unchecked, read: historyOfEvents(file, parser.events, reading) };
}

const resemblesOperation = /\d[ \t]{1,8}:(?:invoke|ok|fail|info)[ \t]{1,8}:/;

/** Splits a client's operation into its process and its event. */
const ofClient = /^(0|[1-9]\d{0,14})[ \t]+(.*)\r?$/;

const atom = String.raw`(?:nil|0|[1-9]\d{0,14})`;
const item = String.raw`(?:${atom}|\[${atom} ${atom}\])`;
/** An event of a register, with or without a key. A keyword in place of the value may be the reason for a failure. */
const plain = new RegExp(
  String.raw`^:(invoke|ok|fail|info)[ \t]+:([\w-]+)[ \t]+(?:(${atom}|\[${atom} ${item}\])|:([\w-]+))$`,
);

function plainValue(text: string): Json {
  if (!text.startsWith('[')) return text === 'nil' ? null : Number(text);
  const gap = text.indexOf(' ');
  return [plainValue(text.slice(1, gap)), plainValue(text.slice(gap + 1, -1))];
}

/** Bounds the memory for logs whose values do not repeat. */
const rememberedMax = 1_024;

class LineParser {
  readonly events: EdnEvents;
  private readonly example: string;
  private readonly window: ByteWindow;
  /** The first plain events, by their text. */
  private readonly remembered = new Map<string, PlainEvent>();
  /** The EDN that the window receives next. */
  private unread = '';

  constructor(file: string, example: string) {
    this.example = example;
    this.window = new ByteWindow(sourceOfTexts(() => this.takeUnread()));
    const reader = new EdnReader(new Cursor(this.window, file), knownTokens);
    this.events = new EdnEvents(reader, new HistoryBuilder());
  }

  append(line: number, text: string): void {
    const parts = ofClient.exec(text);
    const rest = parts?.[2] ?? '';
    const event = this.remembered.get(rest) ?? this.plainEvent(rest);
    if (event) this.events.appendPlain(line, Number(parts?.[1]), event);
    else this.appendAsEdn(line, text);
  }

  private plainEvent(text: string): PlainEvent | undefined {
    const parts = plain.exec(text);
    if (!parts) return undefined;
    const { 1: type, 2: f = '', 3: value = 'nil', 4: error } = parts;
    if (error !== undefined && type !== 'fail' && type !== 'info') return undefined;
    const { fNames, values } = this.events.builder;
    const event = {
      type: opTypes.findIndex((name) => name === type),
      f: fNames.idOf(f),
      value: values.idOf(plainValue(value)),
      error,
    };
    if (this.remembered.size < rememberedMax) this.remembered.set(text, event);
    return event;
  }

  private appendAsEdn(line: number, text: string): void {
    const { cursor } = this.events.reader;
    const reject = (what: string): never =>
      cursor.reject(`expected ${what} in a line like ${this.example}, found '${text.slice(0, 80)}'`, line);
    this.unread = `${mapOf(text, reject)}\n`;
    this.window.advance(this.window.end);
    cursor.at = 0;
    cursor.line = line;
    if (cursor.attempt(() => this.events.read()) === ended) reject('the rest of the operation');
    if (cursor.attempt(() => cursor.byteAt(cursor.at)) !== lineFeed) reject('one operation');
  }

  private takeUnread(): string {
    const { unread } = this;
    this.unread = '';
    return unread;
  }
}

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
  for (let match = tokens.exec(text); match; match = tokens.exec(text)) {
    const { 0: token, index } = match;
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
