/**
 * Request templates. In a path, placeholders such as `{key}` and `{value}` are percent-encoded. In a body, a string
 * that is exactly `"{value}"` becomes the JSON value itself; a placeholder inside a longer string or a field name is
 * replaced as text; `"{-amount}"` negates a number. In a list, `"{each accounts}"` repeats the next item once per
 * account, with the account available as `{each}`.
 *
 * `{option.NAME}` is a model option, and `{context.NAME}` is a context from an earlier response. If either is unset,
 * the body field or query parameter that has it as its value is omitted. Substituted values are not expanded again.
 *
 * A template is compiled once and filled in for every request.
 */
import type { Json } from '../base/json.ts';
import { plainText } from '../text/exactJson.ts';

/** Values by name. */
export type Fields = Readonly<Record<string, Json>>;
/** Resolves a placeholder; returns undefined if it has no value. */
export type Lookup = (name: string) => Json | undefined;
/** A compiled template. */
export type Template<T extends Json> = (lookup: Lookup) => T;

const placeholder = /\{(-?[\w.]+)\}/;
const wholePlaceholder = /^\{(-?[\w.]+)\}$/;
const optionalPlaceholder = /^\{((?:option|context)\.\w+)\}$/;
const eachItem = /^\{each (\w+)\}$/;

/** Compiles a path. Query parameters without a value are omitted. */
export function pathTemplate(template: string): Template<string> {
  const [path = '', query = ''] = template.split('?', 2);
  const filledPath = textTemplate(path, encodeURIComponent);
  const parameters = query
    .split('&')
    .filter((parameter) => parameter !== '')
    .map((parameter) => ({
      needs: neededBy(parameter.split('=', 2)[1] ?? ''),
      filled: textTemplate(parameter, encodeURIComponent),
    }));
  if (parameters.length === 0) return filledPath;
  return (lookup) => {
    const included = parameters.filter(({ needs }) => isIncluded(needs, lookup));
    if (included.length === 0) return filledPath(lookup);
    return `${filledPath(lookup)}?${included.map(({ filled }) => filled(lookup)).join('&')}`;
  };
}

/** Compiles a body. Fields without a value are omitted. */
export function bodyTemplate(template: Json): Template<Json> {
  if (typeof template === 'string') {
    const whole = wholePlaceholder.exec(template)?.[1];
    if (whole === undefined) return textTemplate(template);
    return (lookup) => {
      const value = valueOf(whole, lookup);
      return value === undefined ? template : value;
    };
  }
  if (template === null || typeof template !== 'object') return () => template;
  if (Array.isArray(template)) return listTemplate(template as readonly Json[]);
  const fields = Object.entries(template).map(([name, value]) => ({
    needs: neededBy(value),
    name: textTemplate(name),
    value: bodyTemplate(value),
  }));
  return (lookup) => {
    const body: Record<string, Json> = {};
    for (const { needs, name, value } of fields)
      if (isIncluded(needs, lookup)) body[name(lookup)] = value(lookup);
    return body;
  };
}

function listTemplate(template: readonly Json[]): Template<Json> {
  const elements = template.map((element) => ({
    each: typeof element === 'string' ? eachItem.exec(element)?.[1] : undefined,
    filled: bodyTemplate(element),
  }));
  return (lookup) => {
    const itemsAt = (at: number): readonly Json[] | null => {
      const name = elements[at]?.each;
      const items = name === undefined ? undefined : lookup(name);
      return Array.isArray(items) ? (items as readonly Json[]) : null;
    };
    return elements.flatMap(({ filled }, at) => {
      if (itemsAt(at) !== null) return [];
      const items = itemsAt(at - 1);
      return items === null
        ? [filled(lookup)]
        : items.map((each) => filled((name) => (name === 'each' ? each : lookup(name))));
    });
  };
}

/** The optional placeholder that must be set for this field or parameter to be included; null if there is none. */
function neededBy(template: Json): string | null {
  return (typeof template === 'string' ? optionalPlaceholder.exec(template)?.[1] : undefined) ?? null;
}

function isIncluded(needs: string | null, lookup: Lookup): boolean {
  return needs === null || lookup(needs) !== undefined;
}

function valueOf(name: string, lookup: Lookup): Json | undefined {
  if (!name.startsWith('-')) return lookup(name);
  const positive = lookup(name.slice(1));
  return typeof positive === 'number' ? -positive : undefined;
}

function textTemplate(template: string, encode: (text: string) => string = (text) => text): Template<string> {
  // Literal text and placeholder names alternate.
  const parts = template.split(placeholder);
  if (parts.length === 1) return () => template;
  return (lookup) =>
    parts.reduce((text, part, at) => {
      if (at % 2 === 0) return text + part;
      const value = valueOf(part, lookup);
      return text + (value === undefined ? `{${part}}` : encode(plainText(value)));
    });
}
