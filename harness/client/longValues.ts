/**
 * Values of a given length, for `api.valueBytes`. Histories keep the number, and the program gets it repeated: `17x17x17x…`. So damage
 * to any part shows, as a string that nobody wrote.
 */
import type { Json } from '../base/json.ts';

export function longValue(value: number, bytes: number): string {
  return ''.padEnd(bytes, `${value}x`);
}

/** A response with the numbers of its intact values. */
export function withShortValues(body: Json, bytes: number): Json {
  if (typeof body === 'string') {
    const value = Number.parseInt(body, 10);
    return !Number.isNaN(value) && body === longValue(value, bytes) ? value : body;
  }
  if (body === null || typeof body !== 'object') return body;
  if (Array.isArray(body)) return (body as readonly Json[]).map((one) => withShortValues(one, bytes));
  return Object.fromEntries(Object.entries(body).map(([name, one]) => [name, withShortValues(one, bytes)]));
}
