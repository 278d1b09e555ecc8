/**
 * Reads history.jsonl, which the harness writes during a run with one event per line. Every line is validated.
 *
 * Ordinary lines take the fast path (jsonlScanner.ts). Others go through exactJson.ts and the
 * schema. Memory is bounded by the columns plus the longest line.
 */
import { isUtf8 } from 'node:buffer';
import { DuplicateName, TooDeep } from '../../text/exactJson.ts';
import { defaultReading } from '../columns/events.ts';
import { HistoryBuilder } from '../columns/history.ts';
import { parseEvent } from '../eventText.ts';
import { HistoryFileError, rejecting } from '../historyWriter.ts';
import { describesTable } from '../tables/mapping.ts';
import { fieldsOf } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import type { ByteSource } from './byteWindow.ts';
import { unrecognised } from './canonicalJson.ts';
import { ConstantIndex } from './constantIndex.ts';
import { withBytesOf, type OnBytes } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { readJson, rowsOfJson } from './json.ts';
import { countIgnoredFields, example, excerpt } from './jsonEvent.ts';
import { JsonlScanner } from './jsonlScanner.ts';
import { withinNesting } from './nesting.ts';
import { pairedEvents } from './pairedEvents.ts';
import { Unchecked } from './unchecked.ts';

export const jsonl: HistoryFormat = {
  name: 'jsonl',
  meaning: "one JSON object per line, as in a run's history.jsonl",
  readings: [{ of: 'operations', reading: defaultReading }],
  recognises: (file, head) => file.endsWith('.jsonl') || /^\s*(\{\s*"|$)/.test(head),
  read: (file, onBytes, mapping) => {
    if (describesTable(mapping))
      return withBytesOf(file, (source) => readJson(file, source, mapping), onBytes);
    const read = readJsonl(file, onBytes);
    // A file in another format may look like one torn line. A real run writes a whole event before any line can be
    // torn.
    if (read.history.length === 0 && read.warnings.length > 0)
      throw new HistoryFileError(file, 1, `expected a JSON object like ${example}`);
    return read;
  },
  rows: rowsOfJson,
};

/**
 * Reads a whole history. A torn last line, left if the harness was killed mid-write, is dropped with a warning. Any
 * other malformed input throws HistoryFileError. O(bytes).
 */
export function readJsonl(file: string, onBytes?: OnBytes): HistoryRead {
  return withBytesOf(file, (source) => readBytes(file, source), onBytes);
}

/** Like `readJsonl`, for any byte source. `file` is used in messages. */
export function readBytes(file: string, source: ByteSource): HistoryRead {
  const [builder, blanks, indices] = [new HistoryBuilder(), new BlankLines(), new ConstantIndex()];
  const target = { file, builder, blanks, indices, unchecked: new Unchecked() };
  const warnings: string[] = [];
  const lineOf = (index: number): number => blanks.lineOf(index);
  const renumbered = indices.during(file, () => {
    const unfinished = readLines(target, source);
    if (unfinished.length === 0) return;
    const line = unfinished.toString();
    if (line.trim() !== '' && !isJson(line))
      warnings.push(`${file}:${lineOf(builder.length)}: the last line is incomplete and was ignored`);
    else readLine(target, unfinished);
  });
  const read = pairedEvents(file, builder.build(), lineOf, [
    ...renumbered,
    ...warnings,
    ...target.unchecked.warnings(file),
  ]);
  return { ...read, lifetime: target.unchecked.lifetime };
}

/** What has been read of a file so far. */
interface Target {
  readonly file: string;
  readonly builder: HistoryBuilder;
  readonly blanks: BlankLines;
  readonly indices: ConstantIndex;
  readonly unchecked: Unchecked;
}

const lineFeed = 0x0a;
const chunkBytes = 1 << 20;
const lineBytesMax = 64 * 2 ** 20;

/** Reads all terminated lines and returns the remaining bytes. */
function readLines(target: Target, source: ByteSource): Buffer {
  const { file, builder, blanks } = target;
  const scanner = new JsonlScanner(builder);
  let bytes = Buffer.allocUnsafe(chunkBytes);
  /** The length of the incomplete line at the start of the buffer. */
  let held = 0;
  for (;;) {
    const count = source(bytes.subarray(held));
    if (count === 0) return bytes.subarray(0, held);
    const end = held + count;
    const lastLineFeed = bytes.subarray(held, end).lastIndexOf(lineFeed);
    const linesEnd = lastLineFeed === -1 ? 0 : held + lastLineFeed + 1;
    scanLines(target, scanner, bytes.subarray(0, linesEnd));
    held = end - linesEnd;
    if (held > lineBytesMax)
      throw new HistoryFileError(file, blanks.lineOf(builder.length), 'expected lines of at most 64 MB');
    const next = 2 * held > bytes.length ? Buffer.allocUnsafe(2 * bytes.length) : bytes;
    bytes.copy(next, 0, linesEnd, end);
    bytes = next;
  }
}

function scanLines(target: Target, scanner: JsonlScanner, lines: Buffer): void {
  const { builder, blanks, indices } = target;
  for (let at = 0; at < lines.length;) {
    const blank = lines[at] === lineFeed;
    if (blank) blanks.add(builder.length);
    const next = blank ? at + 1 : indices.needsNext ? unrecognised : scanner.take(lines, at);
    if (next !== unrecognised) at = next;
    else {
      const end = lines.indexOf(lineFeed, at);
      readLine(target, lines.subarray(at, end));
      at = end + 1;
    }
  }
}

/** The slow path: parses and validates a line that the scanner did not recognize. Blank lines are ignored. */
function readLine({ file, builder, blanks, indices, unchecked }: Target, bytes: Buffer): void {
  const line = bytes.toString();
  const number = blanks.lineOf(builder.length);
  const reject = (problem: string): never => rejecting(file)(number, problem);
  if (line.trim() === '') return blanks.add(builder.length);
  const found = withinNesting(file, number, () => eventIn(line, reject));
  if (found === notJson) reject(`expected one JSON object per line; found ${excerpt(line)}`);
  if (line.includes(replacement) && !isUtf8(bytes) && holdsReplacement(found))
    reject(`expected UTF-8 text; found ${excerpt(line)}`);
  indices.append(builder, found, reject, excerpt(line));
  countIgnoredFields(found, unchecked, number);
}

/** Empty lines, which shift the line numbers of later events. Memory grows with the gaps, not with their length. */
class BlankLines {
  private readonly gaps: { readonly before: number; total: number }[] = [];

  /** Counts an empty line before the event at this index. */
  add(index: number): void {
    const last = this.gaps.at(-1);
    if (last?.before === index) last.total++;
    else this.gaps.push({ before: index, total: (last?.total ?? 0) + 1 });
  }

  /** The 1-based line of an event. */
  lineOf(index: number): number {
    return 1 + index + (this.gaps.findLast(({ before }) => before <= index)?.total ?? 0);
  }
}

/** Invalid UTF-8 decodes to this character, which could make distinct strings equal. */
const replacement = '\ufffd';

function holdsReplacement(event: unknown): boolean {
  const { f, key, value } = fieldsOf(event);
  return JSON.stringify([f, key, value]).includes(replacement);
}

const notJson = Symbol('not JSON');

export function isJson(text: string): boolean {
  return orElse(() => JSON.parse(text) !== undefined, false);
}

function eventIn(line: string, reject: (problem: string) => never): unknown {
  try {
    return parseEvent(line);
  } catch (error) {
    if (error instanceof TooDeep) throw error;
    if (error instanceof DuplicateName && isJson(line)) reject(`${error.message}; found ${excerpt(line)}`);
    return notJson;
  }
}
