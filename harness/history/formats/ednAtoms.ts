/**
 * Converts EDN atoms to JSON values. Numbers that JSON cannot represent exactly (integers beyond 2^53, high-precision
 * decimals and ratios) are kept as their source text, which preserves equality. Sources: the EDN specification, and
 * the extensions that Clojure's printer writes (`0x1f` in `#object[…]`).
 */
import type { Json } from '../../base/json.ts';

const integer = /^[+-]?(?:0|[1-9]\d*)N?$/;
const decimal = /^[+-]?(?:0|[1-9]\d*)(?:\.\d*)?(?:[eE][+-]?\d+)?M?$/;
const other = /^[+-]?(?:\d+\/\d+|0[xX][\da-fA-F]+N?|\d+r[\da-zA-Z]+)$/;
/** A double preserves every decimal with this many digits. */
const exactDigits = 15;

/** Parses a token that starts like a number. Undefined if it is invalid. */
export function numberOf(token: string): Json | undefined {
  if (integer.test(token)) {
    const value = Number(token.endsWith('N') ? token.slice(0, -1) : token);
    if (Number.isSafeInteger(value)) return value === 0 ? 0 : value;
    return `${token.replace(/^\+|N$/g, '')}N`;
  }
  if (decimal.test(token)) {
    const value = Number(token.endsWith('M') ? token.slice(0, -1) : token);
    const isExact = token.endsWith('M') ? token.replace(/[eE].*|\D/g, '').length <= exactDigits : true;
    return isExact && Number.isFinite(value) ? value : token;
  }
  return other.test(token) ? token : undefined;
}

const namedCharacters: Readonly<Record<string, string>> = {
  newline: '\n',
  return: '\r',
  space: ' ',
  tab: '\t',
  formfeed: '\f',
  backspace: '\b',
};

/** Parses the token after the backslash of a character literal. Undefined if it is invalid. */
export function characterOf(token: string): string | undefined {
  if (Array.from(token).length === 1) return token;
  if (Object.hasOwn(namedCharacters, token)) return namedCharacters[token];
  if (/^u[\da-fA-F]{4}$/.test(token)) return String.fromCharCode(parseInt(token.slice(1), 16));
  if (/^o[0-3]?[0-7]{1,2}$/.test(token)) return String.fromCharCode(parseInt(token.slice(1), 8));
  return undefined;
}

const escaped: Readonly<Record<string, string>> = {
  t: '\t',
  r: '\r',
  n: '\n',
  b: '\b',
  f: '\f',
  '\\': '\\',
  '"': '"',
};

/** Resolves the escapes in a string's contents. Undefined if any is invalid. */
export function unescaped(text: string): string | undefined {
  let isKnown = true;
  const plain = text.replace(/\\(u[\da-fA-F]{4}|[0-3]?[0-7]{1,2}|[^])/g, (_, escape: string) => {
    if (escape.length > 1 && escape.startsWith('u'))
      return String.fromCharCode(parseInt(escape.slice(1), 16));
    if (/^[0-7]/.test(escape)) return String.fromCharCode(parseInt(escape, 8));
    const character = Object.hasOwn(escaped, escape) ? escaped[escape] : undefined;
    isKnown &&= character !== undefined;
    return character ?? '';
  });
  return isKnown ? plain : undefined;
}
