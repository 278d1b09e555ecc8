/** The canonical text of a JSON value. Equal values have equal text, regardless of their original formatting. */
import type { Json } from '../../base/json.ts';

/** Deeper values are rejected, so that recursive traversals cannot overflow the stack. */
export const nestingMax = 256;

/** A value that cannot be stored in a history. */
export class InvalidValue extends Error {
  override name = 'InvalidValue';
}

/**
 * Serializes like `JSON.stringify`, with no whitespace and with fields sorted by UTF-16 code unit. O(n log n) in the
 * size of the value. Throws InvalidValue.
 */
export function canonicalText(value: Json, nesting = 0): string {
  if (value === null || typeof value !== 'object') return textOfPrimitive(value);
  if (nesting === nestingMax) throw new InvalidValue(`the value is nested deeper than ${nestingMax} levels`);
  if (Array.isArray(value)) {
    let items = '';
    for (const item of value as readonly Json[]) items += (items && ',') + canonicalText(item, nesting + 1);
    return `[${items}]`;
  }
  const fields = value as Readonly<Record<string, Json | undefined>>;
  let texts = '';
  for (const name of Object.keys(fields).sort()) {
    const field = fields[name];
    // Omit undefined fields, as JSON.stringify does.
    if (field !== undefined)
      texts += `${texts && ','}${JSON.stringify(name)}:${canonicalText(field, nesting + 1)}`;
  }
  return `{${texts}}`;
}

/** Throws InvalidValue for a number that JSON cannot represent, such as the result of parsing 1e999. */
export function rejectNonFinite(value: number): void {
  if (!Number.isFinite(value))
    throw new InvalidValue('the value contains a number outside the range of a double');
}

function textOfPrimitive(value: null | boolean | number | string): string {
  if (typeof value === 'number') {
    rejectNonFinite(value);
    // The same result as JSON.stringify, but much faster.
    return String(value);
  }
  const text = JSON.stringify(value) as string | undefined;
  if (text === undefined) throw new InvalidValue(`the value is not JSON: ${typeof value}`);
  return text;
}
