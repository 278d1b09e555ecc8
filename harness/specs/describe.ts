/** Formats operations and values for explanations, tables and tests. */
import { fieldsOf, isObject, type Json } from '../base/json.ts';
import type { ByLanguage, Language } from '../contract/language.ts';
import { exactText } from '../text/exactJson.ts';
import type { Input, Output } from './spec.ts';

/** Formats a value for display. Omits quotes where that is unambiguous, and elides the middle of long values. */
export function describeValue(value: Json): string {
  return elideMiddle(formatValue(value));
}

/** Like `describeValue`, but never shortened. */
export function formatValue(value: Json): string {
  if (typeof value === 'string') return isName(value) ? value : exactText(value);
  if (!isObject(value)) return exactText(value);
  const fields = Object.entries(value);
  if (!fields.every(([name, field]) => isName(name) && isPlain(field))) return exactText(value);
  return `{${fields.map(([name, field]) => `${name}: ${formatValue(field)}`).join(', ')}}`;
}

const lengthMax = 240;
/** Number of trailing characters to keep. The end matters because lists grow there. */
const endLength = 80;

/** Elides the middle of a long text; the history has it in full. Never splits a surrogate pair. */
export function elideMiddle(text: string): string {
  if (text.length <= lengthMax) return text;
  const head = text.slice(0, lengthMax - endLength).replace(/[\ud800-\udbff]$/, '');
  const tail = text.slice(-endLength).replace(/^[\udc00-\udfff]/, '');
  return `${head} … ${tail}`;
}

function isName(text: string): boolean {
  return /^[\w.:-]+$/.test(text) && !/^(-?\d|true$|false$|null$)/.test(text);
}

const prepositions: ByLanguage<Readonly<Record<'of' | 'in' | 'from' | 'to', string>>> = {
  en: { of: 'of', in: 'in', from: 'from', to: 'to' },
  es: { of: 'de', in: 'en', from: 'de', to: 'a' },
};

/** Formats an operation's input in full: `5`, `3 of p0 in EU-WEST`, `5 from a0 to a1`, `append x 1, r y`. */
export function describeInput({ f, value }: Input, language: Language = 'en'): string {
  if (f === 'txn') return describeMicros(value, false) ?? formatValue(value);
  return describeSale(value, language) ?? describeTransfer(value, language) ?? formatValue(value);
}

/** Formats a product with its optional quantity and region. Returns undefined for any other value. */
function describeSale(value: Json, language: Language = 'en'): string | undefined {
  const words = prepositions[language];
  if (!isObject(value)) return undefined;
  const { producto_id: product, cantidad: units, region, ...others } = value;
  if (product === undefined || Object.keys(others).length > 0) return undefined;
  return [
    ...(units === undefined ? [] : [`${formatValue(units)} ${words.of}`]),
    formatValue(product),
    ...(region === undefined ? [] : [`${words.in} ${formatValue(region)}`]),
  ].join(' ');
}

/** Whether the value is a sale that names this product. */
export function isSaleOf(value: Json, product: string): boolean {
  if (describeSale(value) === undefined) return false;
  return (value as Readonly<Record<string, Json>>)['producto_id'] === product;
}

/** Formats a response. For a sale, shows only the quantity, because the request already names the product. */
export function describeOutput(value: Json): string {
  if (describeSale(value) === undefined) return formatValue(value);
  const { cantidad: units } = fieldsOf(value);
  return formatValue(units ?? value);
}

/** Formats a bank transfer. Returns undefined for any other value. */
function describeTransfer(value: Json, language: Language): string | undefined {
  const words = prepositions[language];
  const [amount, from, to] = valuesOf(value, ['amount', 'from', 'to']) ?? [];
  if (amount === undefined || from === undefined || to === undefined) return undefined;
  return `${formatValue(amount)} ${words.from} ${formatValue(from)} ${words.to} ${formatValue(to)}`;
}

/** The values of these fields, or undefined unless the object has exactly these fields. */
function valuesOf(value: Json, names: readonly string[]): Json[] | undefined {
  if (!isObject(value)) return undefined;
  if (Object.keys(value).length !== names.length) return undefined;
  return names.every((name) => Object.hasOwn(value, name))
    ? names.map((name) => value[name] ?? null)
    : undefined;
}

/** `append x 1, r y → [2]`, with read results only if `hasOutput`. Undefined if the value is not a transaction. */
export function describeMicros(value: Json, hasOutput: boolean): string | undefined {
  if (!Array.isArray(value) || value.length === 0) return undefined;
  const texts = (value as readonly Json[]).map((micro) => {
    if (!Array.isArray(micro) || micro.length < 2 || micro.length > 3) return undefined;
    const [f = null, key = null, argument = null] = micro as readonly Json[];
    if (f === 'r') return `r ${formatValue(key)}${hasOutput ? ` → ${formatValue(argument)}` : ''}`;
    return f === 'append' || f === 'w' ? `${f} ${formatValue(key)} ${formatValue(argument)}` : undefined;
  });
  return texts.includes(undefined) ? undefined : texts.join(', ');
}

/** Whether a response only repeats the request. Null is a result, except from a lock without owners. */
export function onlyAcknowledges({ f, value }: Input, response: Json): boolean {
  if (value === null) return response === null && (f === 'acquire' || f === 'release');
  return value === response || JSON.stringify(value) === JSON.stringify(response);
}

/** `write(5)`, `read() → 3`, `dequeue() → ?` when the outcome is unknown. */
export function describeOperation(input: Input, output: Output): string {
  const call = `${input.f}(${input.value === null ? '' : elideMiddle(describeInput(input))})`;
  if (output === 'unknown') return `${call} → ?`;
  return onlyAcknowledges(input, output.value)
    ? call
    : `${call} → ${elideMiddle(describeOutput(output.value))}`;
}

const isPlain = (value: Json): value is null | boolean | number | string =>
  value === null || typeof value !== 'object';

/** A canonical string for a value, which ignores the order of object fields. */
export function nameOfValue(value: Json): string {
  if (isPlain(value)) return JSON.stringify(value);
  if (Array.isArray(value)) {
    const elements = value as readonly Json[];
    return elements.every(isPlain) ? JSON.stringify(elements) : `[${elements.map(nameOfValue).join(',')}]`;
  }
  const fields = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${nameOfValue(field)}`).join(',')}}`;
}

/** Converts a key of any JSON type to a string. */
export function keyText(key: Json): string {
  return typeof key === 'string' ? key : nameOfValue(key);
}

/** Deep equality of JSON values. */
export function sameValue(a: Json, b: Json): boolean {
  if (a === b) return true;
  if (isPlain(a) || isPlain(b)) return false;
  if (isObject(a) && isObject(b)) {
    const names = Object.keys(a);
    return (
      names.length === Object.keys(b).length &&
      names.every((name) => Object.hasOwn(b, name) && sameValue(a[name]!, b[name]!))
    );
  }
  if (isObject(a) || isObject(b)) return false;
  return a.length === b.length && a.every((item, at) => sameValue(item, b[at]!));
}
