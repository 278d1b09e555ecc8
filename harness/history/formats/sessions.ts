/**
 * Reads transactions grouped by session, as research tools store them. These formats give the order within each
 * session but no times. An unwritten key holds 0.
 *
 *     w(1,5,0,7)                       Plume, PolySI, IsoVista, AWDIT: key, value, session, transaction (-1 if aborted)
 *     w 1 5                            AWDIT's tests: key, value; ---- between transactions, ==== between sessions
 *     [[{"events": [{"Write": {"variable": 1, "version": 5}}], "committed": true}]]     DBCop; or ["w", 1, 5] for an event
 *     [[{"events": [{"write": true, "variable": 1, "value": 5, "success": true}], "success": true}]]     older DBCop
 *     [x:=1 y==2 z==?]                 DBCop's text; ! after an aborted transaction, --- between sessions
 */
import { fieldsOf, isObject, type Json, type JsonObject } from '../../base/json.ts';
import { exactNumber, parseBounded, TooDeep } from '../../text/exactJson.ts';
import type { OpType } from '../../contract/event.ts';
import { messageOf } from '../../contract/exit.ts';
import { defaultReading } from '../columns/events.ts';
import { GrowableArray } from '../columns/growing.ts';
import { HistoryBuilder } from '../columns/history.ts';
import { rejecting, type RejectAt } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { isJson } from './jsonl.ts';
import { linesOf, type Line } from './lines.ts';
import { pairedEvents } from './pairedEvents.ts';
import { transactionF } from './transactions.ts';
import { shownName } from '../clientNames.ts';

/** DBCop writes the whole history on one line. */
const documentBytesMax = 256 * 1024 * 1024;

const claim: NonNullable<HistoryRead['claim']> = {
  levels: ['strong-session-serializable'],
  reason:
    'the guarantee defaults to strong-session-serializable, which the tools that write this format call serializable',
};

type Micro = readonly [f: 'r' | 'w', key: Json, value: Json];

/** The transactions of a file, in order of first appearance. */
class Transactions {
  private readonly micros: Micro[][] = [];
  private readonly sessions: string[] = [];
  /** The file's own session number for each transaction, if its form has them. */
  private readonly names: (string | undefined)[] = [];
  private readonly types: OpType[] = [];
  private readonly lines = new GrowableArray(Int32Array);
  private readonly written = new Set<string>();

  /** Starts a transaction and returns its number. */
  begin(session: string, type: OpType, line: number, name?: string): number {
    this.sessions.push(session);
    this.names.push(name);
    this.types.push(type);
    this.lines.push(line);
    return this.micros.push([]) - 1;
  }

  /** An aborted transaction is not part of its session's order. */
  startAborted(line: number): number {
    return this.begin(`aborted ${this.micros.length}`, 'fail', line);
  }

  add(transaction: number, f: 'r' | 'w', key: Json, value: Json): void {
    this.micros[transaction]?.push([f, key, value]);
    if (f === 'w') this.written.add(JSON.stringify([key, value]));
  }

  history(file: string): HistoryRead {
    const builder = new HistoryBuilder();
    const lines = new GrowableArray(Int32Array);
    const processes = new Map<string, number>();
    for (const [at, micros] of this.micros.entries()) {
      if (micros.length === 0) continue;
      const session = this.sessions[at] ?? '';
      let client = processes.get(session);
      if (client === undefined) {
        processes.set(session, (client = processes.size));
        const name = this.names[at] ?? String(client);
        if (name !== String(client)) builder.nameProcess(client, shownName(name));
      }
      builder.append({
        index: builder.length,
        timeNs: builder.length,
        process: client,
        type: this.types[at] ?? 'ok',
        f: transactionF,
        value: micros.map(([f, key, value]) => [f, key, this.isInitialRead(f, key, value) ? null : value]),
      });
      lines.push(this.lines.at(at) ?? 1);
    }
    return { ...pairedEvents(file, builder.build(), (index) => lines.at(index) ?? 1, []), claim };
  }

  private isInitialRead(f: 'r' | 'w', key: Json, value: Json): boolean {
    return f === 'r' && value === 0 && !this.written.has(JSON.stringify([key, value]));
  }
}

/** Reads any of these forms. `file` is used in messages. O(bytes). */
export function readSessions(file: string, source: ByteSource): HistoryRead {
  const rejectAt = rejecting(file);
  const transactions = new Transactions();
  const lines = linesOf(source, rejectAt, documentBytesMax);
  let read: ((line: Line) => void) | undefined;
  for (const line of lines) {
    const text = line.text.trim();
    if (text === '' || text.startsWith('//')) continue;
    if (read === undefined && bracketed.test(text)) read = brackets(transactions, rejectAt);
    if (read === undefined && /^[[{]/.test(text)) {
      readJsonSessions(transactions, [line, ...lines], rejectAt);
      break;
    }
    read ??= text.includes('(') ? calls(transactions, rejectAt) : blocks(transactions, rejectAt);
    read({ ...line, text });
  }
  return transactions.history(file);
}

/** `w(1,5,0,7)` */
function calls(transactions: Transactions, rejectAt: RejectAt): (line: Line) => void {
  const started = new Map<string, number>();
  return ({ text, number }) => {
    const [, f, key = '', value = '', session = '', name = ''] =
      /^([rw])\(\s*(-?\d+)\s*,\s*(-?\d+)\s*,\s*(-?\d+)\s*,\s*(-?\d+)\s*\)$/.exec(text) ??
      rejectAt(number, `expected an operation like w(1,5,0,7), found '${text.slice(0, 60)}'`);
    // Aborted operations are unordered, so each gets its own session.
    const isAborted = name === '-1';
    const id = isAborted ? `aborted ${number}` : `${session} ${name}`;
    let transaction = started.get(id);
    if (transaction === undefined) {
      transaction = transactions.begin(isAborted ? id : session, isAborted ? 'fail' : 'ok', number, session);
      started.set(id, transaction);
    }
    if (isAborted && f === 'r') return;
    transactions.add(transaction, f === 'r' ? 'r' : 'w', exactNumber(key), exactNumber(value));
  };
}

/** `w 1 5`, with separator lines between transactions and sessions. */
function blocks(transactions: Transactions, rejectAt: RejectAt): (line: Line) => void {
  let session = 0;
  let transaction: number | undefined;
  return ({ text, number }) => {
    if (/^(?:=+|-+)$/.test(text)) {
      transaction = undefined;
      if (text.startsWith('=')) session++;
      return;
    }
    const [, f, key = '', value = ''] =
      /^([rw])\s+(-?\d+)\s+(-?\d+)$/.exec(text) ??
      rejectAt(number, `expected an operation like 'w 1 5', found '${text.slice(0, 60)}'`);
    transaction ??= transactions.begin(String(session), 'ok', number);
    transactions.add(transaction, f === 'r' ? 'r' : 'w', exactNumber(key), exactNumber(value));
  };
}

const bracketed = /^\[\s*\w+(?::=|==)/;

/** `[x:=1 y==2] [z==?]!`, with dashes between sessions. */
function brackets(transactions: Transactions, rejectAt: RejectAt): (line: Line) => void {
  let session = 0;
  return ({ text, number }) => {
    if (/^-+$/.test(text)) {
      session++;
      return;
    }
    const reject = (found: string): never =>
      rejectAt(number, `expected transactions like [x:=1 y==2], found '${found.slice(0, 60)}'`);
    const rest = text.replace(/\[([^[\]]*)\](!?)\s*/g, (_, events: string, abort: string) => {
      const transaction =
        abort === '' ? transactions.begin(String(session), 'ok', number) : transactions.startAborted(number);
      for (const event of events.trim().split(/\s+/)) {
        const [, key = '', operator, value] = /^(\w+)(?:(:=|==)(\d+)|==\?)$/.exec(event) ?? reject(event);
        transactions.add(
          transaction,
          operator === ':=' ? 'w' : 'r',
          key,
          value === undefined ? null : exactNumber(value),
        );
      }
      return '';
    });
    if (rest !== '') reject(rest);
  };
}

const example = '[[{"events":[{"Write":{"variable":1,"version":5}}],"committed":true}]]';

/** The sessions may be in one list, in the `data` field of an object, or one per line. */
function readJsonSessions(transactions: Transactions, lines: readonly Line[], rejectAt: RejectAt): void {
  const [first] = lines;
  const isOnePerLine =
    first !== undefined &&
    isJson(first.text) &&
    lines.some(({ number, text }) => number > first.number && text.trim() !== '');
  const texts = isOnePerLine
    ? lines.filter(({ text }) => text.trim() !== '')
    : [{ number: first?.number ?? 1, text: lines.map(({ text }) => text).join('\n') }];
  let session = 0;
  for (const { text, number } of texts) {
    const reject = (problem: string): never =>
      rejectAt(number, `expected sessions like ${example}; ${problem}`);
    let value: Json;
    try {
      value = parseBounded(text);
    } catch (error) {
      if (error instanceof TooDeep) throw error;
      return reject(messageOf(error));
    }
    const data =
      isObject(value) && !Object.hasOwn(value, 'events')
        ? (value['data'] ?? value['sessions'] ?? null)
        : value;
    const given = Array.isArray(data) ? (data as readonly Json[]) : [data];
    // A list of transactions is one session.
    for (const one of given.every(Array.isArray) ? given : [given]) {
      session++;
      for (const transaction of one as readonly Json[])
        addJson(transactions, transaction, String(session), number, reject);
    }
  }
}

function addJson(
  transactions: Transactions,
  given: Json,
  session: string,
  line: number,
  reject: (problem: string) => never,
): void {
  const { events, committed = true, success = committed } = fieldsOf(given);
  if (!Array.isArray(events)) return reject(`found ${JSON.stringify(given).slice(0, 80)}`);
  const transaction =
    success === false ? transactions.startAborted(line) : transactions.begin(session, 'ok', line);
  for (const event of events as readonly Json[]) {
    const {
      write,
      variable,
      key = variable ?? null,
      value = null,
      success: isDone = true,
    } = eventFields(event);
    if (typeof write !== 'boolean') return reject(`found ${JSON.stringify(event).slice(0, 80)}`);
    // Omit failed events from committed transactions: a failed read observed nothing, and a failed write had no
    // effect.
    if (isDone !== false || success === false) transactions.add(transaction, write ? 'w' : 'r', key, value);
  }
}

/** Converts an event to the form used by older DBCop releases. */
function eventFields(event: Json): JsonObject {
  if (Array.isArray(event)) {
    const [f, variable = null, value = null] = event as readonly Json[];
    return f === 'r' || f === 'w' ? { write: f === 'w', variable, value } : {};
  }
  const { Read: read, Write: write } = fieldsOf(event);
  const tagged = read ?? write;
  if (tagged === undefined) return fieldsOf(event);
  const { variable = null, version = null } = fieldsOf(tagged);
  return { write: read === undefined, variable, value: version };
}

/** Other formats also use tuples as events, so those match only inside a list of sessions. */
const dbcopEvents =
  /"events"\s*:\s*\[\s*\{(?:[^}]*"write"\s*:|\s*"(?:Read|Write)"\s*:\s*\{)|\[\s*\[\s*\{\s*(?:"committed"\s*:\s*\w+\s*,\s*)?"events"\s*:\s*\[\s*\[/;

export const sessions: HistoryFormat = {
  name: 'sessions',
  meaning: 'transactions by session, from Plume, PolySI, IsoVista, AWDIT and DBCop: w(1,5,0,7)',
  readings: [{ of: 'operations', reading: defaultReading }],
  recognises: (_, head) =>
    /^\s*[rw](?:\(\s*-?\d+\s*,|[ \t]+\d+[ \t]+\d+\s*$)/m.test(head.trimStart().split('\n', 1)[0] ?? '') ||
    (/^\s*[[{]/.test(head) && dbcopEvents.test(head)) ||
    bracketed.test(head.replace(/^\s*\/\/.*$/gm, '').trimStart()),
  read: (file, onBytes) => withBytesOf(file, (source) => readSessions(file, source), onBytes),
};
