/**
 * Responses that are probably not stored values: error messages, or a written value in another notation, such as
 * `b'red'` for `red`.
 */
import { isObject, type Json } from '../../../../nodes/kernel/wire.ts';
import type { History } from '../../../history/columns/history.ts';
import { nullId, trueId } from '../../../history/columns/interner.ts';
import { tellsOfFailure } from '../../../history/formats/operationNames.ts';
import { describeValue } from '../../../specs/describe.ts';
import { isNullToken } from './nullTokens.ts';

/** Includes numbers that are kept as strings to avoid rounding. */
export const isNumber = (value: Json): boolean =>
  typeof value === 'number' || (typeof value === 'string' && /^-?\d[-\d.e]*[NM]$/.test(value));

/** A value without the quotes, padding and letter case that printing may change. */
export function normalised(value: Json): string | undefined {
  if (typeof value !== 'string' && typeof value !== 'number') return undefined;
  return String(value)
    .trim()
    .replace(/^b?(['"`])(.*)\1$/s, '$2')
    .toLowerCase();
}

/** Maps the id of a response to why it is suspect. Undefined if it was written, or is a plausible unwritten value. */
export function suspectResponses(
  { operations, events }: Pick<History, 'operations' | 'events'>,
  reads: ReadonlySet<number>,
  /** Whether writes only ever return the value that they wrote. */
  areEchoed: boolean,
): (response: number) => string | undefined {
  const { values } = events;
  const written = new Set<number>([nullId]);
  for (const [row, id] of operations.input.entries()) if (!reads.has(operations.f[row] ?? 0)) written.add(id);
  const reported = new Set(operations.output.filter((_, row) => !reads.has(operations.f[row] ?? 0)));
  const known = new Map<string, Json>();
  let areNumbers = true;
  const note = (value: Json): void => {
    const text = normalised(value);
    if (Array.isArray(value)) (value as readonly Json[]).forEach(note);
    else if (text !== undefined) known.set(text, value);
    areNumbers &&= value === null || typeof value === 'object' || isNumber(value);
  };
  for (const id of written) note(values.get(id));
  return (response) => {
    if (written.has(response)) return undefined;
    if (areEchoed && reported.has(response) && response > trueId)
      return 'a write returned it, so if it is the written value, record it in the invocation of that write';
    const value = values.get(response);
    const text = normalised(value);
    const similar = text === undefined ? undefined : known.get(text);
    // Each part of a cas is a value. Null tokens are handled in nullTokens.ts.
    if (similar === value || isNullToken(value)) return undefined;
    if (similar !== undefined) return `if it means ${describeValue(similar)}, use the same spelling for both`;
    const prefix = /^(.+?)(?:\.{3}|…)$/s.exec(text ?? '')?.[1];
    if (prefix !== undefined && [...known.keys()].some((one) => one.startsWith(prefix)))
      return 'if it was truncated, record the full value';
    // If the values are numbers, 500 is a value and not a status code.
    const isError =
      text === undefined
        ? isObject(value) && Object.keys(value).some((name) => /^err/i.test(name))
        : areNumbers && known.size > 0
          ? !isNumber(value)
          : tellsOfFailure.test(text);
    return isError ? 'if it is an error, record the outcome as fail' : undefined;
  };
}
