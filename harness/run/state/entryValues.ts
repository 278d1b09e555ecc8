/** Says in a few characters what the entries of a program's log hold, for the boxes that a report draws. */
import { isObject, type Json } from '../../base/json.ts';

const entriesMax = 20;
const lengthMax = 40;
const depthMax = 3;

/** One text for each of the last entries. Undefined if they hold nothing but terms. */
export function entryValuesOf(log: readonly Json[]): readonly string[] | undefined {
  const values = log
    .slice(-entriesMax)
    .map((entry) => (isObject(entry) ? textOf(entry, 0).slice(0, lengthMax) : ''));
  return values.some((value) => value !== '') ? values : undefined;
}

/** `x=2` for a key with its value, and otherwise the values of all fields but the entry's position. */
function textOf(json: Json, depth: number): string {
  if (typeof json !== 'object' || json === null) return String(json ?? '');
  if (depth > depthMax) return '…';
  if (isObject(json)) {
    const key = json['key'] ?? json['clave'] ?? null;
    const value = json['value'] ?? json['valor'] ?? null;
    if (key !== null && value !== null) return `${textOf(key, depth + 1)}=${textOf(value, depth + 1)}`;
  }
  return Object.entries<Json>(json as Readonly<Record<string, Json>>)
    .filter(([name]) => name !== 'term' && name !== 'index')
    .map(([, field]) => textOf(field, depth + 1))
    .filter((text) => text !== '')
    .join(' ');
}
