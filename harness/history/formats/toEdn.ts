/**
 * Writes a history as Jepsen's `history.edn`, with one map per line. Each key appears both in `:key` and in a
 * jepsen.independent tuple in `:value`, so that both Jepsen's tools and ours (independentKeys.ts) can read it.
 *
 * Reading the file back gives the same history, except for what EDN cannot distinguish: values that all look like
 * `[key value]`, and lists of micro-operations in operations that are not transactions.
 */
import { withoutAssumedRefusals } from '../assumedRefusals.ts';
import type { History } from '../columns/history.ts';
import type { Op } from '../../contract/event.ts';
import type { Json } from '../../base/json.ts';
import { numberOf } from './ednAtoms.ts';
import { isTransaction, transactionF } from './transactions.ts';

/** Yields the lines of the file, with terminators. Holds one line in memory at a time. */
export function* toEdn(history: History): Generator<string> {
  const { finalReads } = history.events;
  // Other tools could not tell an assumed refusal from a stated one.
  for (const op of withoutAssumedRefusals(history).ops())
    yield `${lineOf(op, finalReads?.has(op.index) === true)}\n`;
}

function lineOf(op: Op, isFinal: boolean): string {
  const { index, timeNs, type, process, f, key, value, error, refusal, node } = op;
  const written = f === transactionF && isTransaction(value) ? formatTransaction(value) : formatValue(value);
  const fields = [
    `:index ${index}`,
    `:time ${formatNumber(timeNs)}`,
    `:type :${type}`,
    `:process ${process === 'nemesis' ? ':nemesis' : process}`,
    `:f ${formatName(f)}`,
    ...(key === undefined
      ? [`:value ${written}`]
      : [`:key ${formatValue(key)}`, `:value [${formatValue(key)} ${written}]`]),
    ...(error === undefined ? [] : [`:error ${formatString(error)}`]),
    ...(refusal === undefined ? [] : [`:refusal :${refusal}`]),
    ...(node === undefined ? [] : [`:node ${formatString(node)}`]),
    ...(isFinal ? [':final? true'] : []),
  ];
  return `{${fields.join(', ')}}`;
}

/** A keyword if the name is a valid one, otherwise a string. */
function formatName(name: string): string {
  return /^[A-Za-z*!_?<>=$%&|][\w*+!?<>=$%&|.-]*$/.test(name) ? `:${name}` : formatString(name);
}

function formatString(text: string): string {
  // JSON's escapes are also valid in EDN.
  return JSON.stringify(text);
}

function formatNumber(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? '##NaN' : `##${value < 0 ? '-' : ''}Inf`;
  // Integers beyond 2^53 are floats that happen to be whole.
  return Number.isInteger(value) && !Number.isSafeInteger(value) && !String(value).includes('e')
    ? `${value}.0`
    : String(value);
}

/** A history stores a number that a double would round as its EDN literal, such as `9007199254740993N`. */
function isBigNumber(text: string): boolean {
  return /^-?\d.*[NM]$/.test(text) && numberOf(text) === text;
}

/** The names of micro-operations are keywords. */
function formatTransaction(transaction: readonly (readonly [string, Json, Json])[]): string {
  const micros = transaction.map(
    ([name, key, value]) => `[:${name} ${formatValue(key)} ${formatValue(value)}]`,
  );
  return `[${micros.join(' ')}]`;
}

function formatValue(value: Json): string {
  if (value === null) return 'nil';
  if (typeof value === 'string') return isBigNumber(value) ? value : formatString(value);
  if (typeof value === 'number') return formatNumber(value);
  if (typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map(formatValue).join(' ')}]`;
  const fields = Object.entries(value as Readonly<Record<string, Json>>);
  return `{${fields.map(([name, field]) => `${formatString(name)} ${formatValue(field)}`).join(', ')}}`;
}
