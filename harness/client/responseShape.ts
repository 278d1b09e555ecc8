/** The shape of a response: what stays the same when a program gives it for another key, value or node. A manifest can declare it. */
import type { Json } from '../base/json.ts';
import type { Action } from '../contract/action.ts';
import type { ResponsePattern } from '../contract/apiProfile.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import { at, keyOf } from './profile.ts';
import { wholeBodyOf } from './responses.ts';

type Answer = Extract<WireOutcome, { readonly kind: 'answer' }>;

const words = /[\w-]+/g;
/** In a pattern's text, it stands for one word. */
const anyWord = '{any}';
/** A number, Ordeal's name for an owner or a node, a duration, a part of a date, or a hexadecimal id such as a UUID. */
const dataWord = /^([-cn]?\d+|\d+(Z|[mun]?s)|\d{4}-\d\d-\d\d[\dT]*|(?=.*\d)[\da-f]{8}[\da-f-]*)$/;
/** Text with a digit in one of these fields differs from one response to the next. */
const volatileField = /(id|time|timestamp)$/i;
/** A number in one of these fields says what happened. Any other is data. */
const codeField = /(code|status|err)[^.]*$/i;
/** Deeper parts of a body are left out. */
const depthMax = 4;

/** Equal for `409 {"error": "k1 holds 5", "held": 5}` and `409 {"error": "k2 holds 17", "held": null}`. O(size of the body). */
export function patternOf(action: Action, response: Answer): ResponsePattern {
  const masked = (text: string): string =>
    text.replaceAll(words, (word) => (word === keyOf(action) || dataWord.test(word) ? anyWord : word));
  function fieldsIn(value: Json, steps: readonly string[]): readonly (readonly [string, Json])[] {
    const path = steps.join('.');
    if (value === null || steps.length > depthMax) return [];
    if (typeof value === 'object')
      return Object.entries<Json>(value)
        .filter(([name]) => name !== keyOf(action) && !name.includes('.'))
        .flatMap(([name, inner]) => fieldsIn(inner, [...steps, name]));
    const isVolatile = volatileField.test(path) && /\d/.test(String(value));
    if (isVolatile || typeof value === 'number' || masked(String(value)) === anyWord)
      return codeField.test(path) ? [[path, value]] : [];
    return [[path, typeof value === 'string' ? masked(value) : value]];
  }
  const fields = fieldsIn(wholeBodyOf(response), []).toSorted(([one], [other]) => (one < other ? -1 : 1));
  return { status: response.status, body: Object.fromEntries(fields) };
}

export function hasBody(response: Answer, { body = {} }: ResponsePattern): boolean {
  return Object.entries(body).every(([path, expected]) => {
    const found = at(wholeBodyOf(response), path);
    if (typeof expected !== 'string' || typeof found !== 'string') return found === expected;
    const parts = expected.split(anyWord).map((part) => part.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
    return new RegExp(`^${parts.join(words.source)}$`).test(found);
  });
}
