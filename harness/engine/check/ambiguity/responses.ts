/**
 * Answers that are no value of the objects: the text of an error where a value should stand, or a written value as another
 * program spells it, such as `b'red'` for `red`.
 */
import { isObject, type Json } from '../../../../nodes/kernel/wire.ts';
import type { History } from '../../../history/columns/history.ts';
import { nullId, trueId } from '../../../history/columns/interner.ts';
import { tellsOfFailure } from '../../../history/formats/operationNames.ts';
import { describeValue } from '../../../specs/describe.ts';
import { isNullToken } from './nullTokens.ts';

/** Whether a value is a number, or one that is kept as a string because it would be rounded. */
export const isNumber = (value: Json): boolean =>
  typeof value === 'number' || (typeof value === 'string' && /^-?\d[-\d.e]*[NM]$/.test(value));

/** A value without what programs put around it, or change when they print it. */
export function normalised(value: Json): string | undefined {
  if (typeof value !== 'string' && typeof value !== 'number') return undefined;
  return String(value)
    .trim()
    .replace(/^b?(['"`])(.*)\1$/s, '$2')
    .toLowerCase();
}

/** By the id of an answer, why it may be no value; undefined where it was written, or may be a value that nobody wrote. */
export function suspectResponses(
  { operations, events }: Pick<History, 'operations' | 'events'>,
  reads: ReadonlySet<number>,
  /** Whether writes answer nothing but what they wrote. */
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
      return 'a write answered it; if that is what was written, say so where it is invoked';
    const value = values.get(response);
    const text = normalised(value);
    const similar = text === undefined ? undefined : known.get(text);
    // Of a cas, each part is a value; and what stands for nothing is asked about elsewhere.
    if (similar === value || isNullToken(value)) return undefined;
    if (similar !== undefined) return `if it is ${describeValue(similar)}, spell both in one way`;
    const prefix = /^(.+?)(?:\.{3}|…)$/s.exec(text ?? '')?.[1];
    if (prefix !== undefined && [...known.keys()].some((one) => one.startsWith(prefix)))
      return 'if it was cut short, write all of it';
    // Among numbers, 500 is one of them.
    const isError =
      text === undefined
        ? isObject(value) && Object.keys(value).some((name) => /^err/i.test(name))
        : areNumbers && known.size > 0
          ? !isNumber(value)
          : tellsOfFailure.test(text);
    return isError ? 'if it is an error, the outcome is fail, and no answer' : undefined;
  };
}
