/** A slow reference reader for history.jsonl, which runs the exact parser and the schema on every line. */
import { isUtf8 } from 'node:buffer';
import { operationsOf, MalformedHistory, type Op } from '../../../../harness/contract/event.ts';
import { parseEvent } from '../../../../harness/history/eventText.ts';
import { normalizeEvent } from '../../../../harness/history/formats/jsonEvent.ts';
import { HistoryFileError } from '../../../../harness/history/historyWriter.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { orElse } from '../../../../harness/base/orElse.ts';
import { TooDeep } from '../../../../harness/text/exactJson.ts';
import { fieldsOf, type Json } from '../../../../harness/base/json.ts';

/** The result of reading a file: its events and warnings, or the rejected line and the start of the reason. */
export type Outcome =
  | { readonly ops: readonly Op[]; readonly warnings: number }
  | { readonly line: number; readonly problem: string };

export function slowOutcome(bytes: Uint8Array): Outcome {
  try {
    return readSlowly(bytes);
  } catch (error) {
    if (error instanceof HistoryFileError) return { line: error.line, problem: problemOf(error) };
    throw error;
  }
}

/** The message without its location and without the excerpt. */
export function problemOf({ message }: Error): string {
  return message.replace(/^[^ ]+ /, '').replace(/; found [^]*/, '');
}

function readSlowly(bytes: Uint8Array): Outcome {
  // Latin-1 has one character per byte, so the bytes of each line can be recovered.
  const lines = Buffer.from(bytes)
    .toString('latin1')
    .split('\n')
    .map((line) => Buffer.from(line, 'latin1'));
  const last = lines.pop() ?? Buffer.alloc(0);
  const ops: Op[] = [];
  /** The line number of each event. */
  const lineNumbers: number[] = [];
  const isTorn = !isBlank(last) && !isJson(last.toString());
  const whole = [...lines, ...(isTorn ? [] : [last])];
  const [constant, second] = whole.filter((line) => !isBlank(line)).map(indexIn);
  const isConstant = constant !== undefined && constant === second;
  for (const [at, line] of whole.entries()) {
    if (isBlank(line)) continue;
    lineNumbers.push(at + 1);
    ops.push(parseLine(line, ops.length, at + 1, isConstant && indexIn(line) === constant));
  }
  try {
    operationsOf(ops);
  } catch (error) {
    if (error instanceof MalformedHistory)
      throw new HistoryFileError('f', lineNumbers[error.index] ?? 0, error.message);
    throw error;
  }
  const settled = renumbered(ops);
  return { ...settled, warnings: settled.warnings + (isTorn ? 1 : 0) + (isConstant ? 1 : 0) };
}

/** Renumbers processes that continue after an `info`, with one warning for all of them. */
export function renumbered(ops: readonly Op[]): { readonly ops: readonly Op[]; readonly warnings: number } {
  const numbers = ops.flatMap(({ process }) =>
    typeof process === 'number' && process < 2 ** 52 ? [process] : [],
  );
  let next = Math.max(-1, ...numbers) + 1;
  const current = new Map<Op['process'], number>();
  const gone = new Set<Op['process']>();
  const found = ops.map((op) => {
    if (op.process === 'nemesis') return op;
    if (gone.delete(op.process)) current.set(op.process, next++);
    if (op.type === 'info') gone.add(op.process);
    const process = current.get(op.process);
    return process === undefined ? op : { ...op, process, processName: String(op.process) };
  });
  return { ops: found, warnings: current.size > 0 ? 1 : 0 };
}

const isBlank = (line: Buffer): boolean => line.toString().trim() === '';

function indexIn(line: Buffer): Json | undefined {
  return orElse(() => fieldsOf(parseEvent(line.toString()))['index'] ?? undefined, undefined);
}

function isJson(line: string): boolean {
  try {
    JSON.parse(line);
    return true;
  } catch {
    return false;
  }
}

function isTooDeep(line: string): boolean {
  try {
    parseEvent(line);
    return false;
  } catch (error) {
    return error instanceof TooDeep;
  }
}

function parsed(line: string, reject: (problem: string) => never): Json {
  try {
    return parseEvent(line);
  } catch (error) {
    return reject((error as Error).message);
  }
}

function isNotUtf8(bytes: Buffer, event: Json): boolean {
  const { f, key, value } = fieldsOf(event);
  return !isUtf8(bytes) && JSON.stringify([f, key, value]).includes('\ufffd');
}

function parseLine(bytes: Buffer, index: number, place: number, ignoresIndex: boolean): Op {
  const reject = (problem: string): never => {
    throw new HistoryFileError('f', place, problem);
  };
  const line = bytes.toString();
  if (isTooDeep(line)) reject('the value is nested deeper than 256 levels');
  if (!isJson(line)) reject('expected one JSON object per line');
  const found = parsed(line, reject);
  if (isNotUtf8(bytes, found)) reject('expected UTF-8 text');
  const event = normalizeEvent(ignoresIndex ? { ...fieldsOf(found), index } : found, index);
  const { process } = fieldsOf(event);
  if (typeof process === 'string' && /^-?\d.*[NM]$/.test(process))
    reject(
      `process number ${process.slice(0, -1)} cannot be represented exactly; number the processes from 0`,
    );
  const problems = schemaProblems('history', event);
  if (problems.length > 0) reject(`invalid event: ${problems.join('; ')}`);
  const op = event as Op;
  if (op.index !== index)
    reject(
      `expected index ${index}, found ${op.index}: lines are missing or out of order. If 'index' is not the position of the event, remove or rename it`,
    );
  if (op.process === 'nemesis' && op.type !== 'info')
    reject(`nemesis events must have type info, found ${op.type}`);
  if (isDeeperThan(256, op.value)) reject('the value is nested deeper than 256 levels');
  return op;
}

function isDeeperThan(levels: number, value: Json): boolean {
  if (value === null || typeof value !== 'object') return false;
  return levels === 0 || Object.values(value).some((inner: Json) => isDeeperThan(levels - 1, inner));
}
