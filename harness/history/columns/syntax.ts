/** The bytes of EDN and JSON, and the character classes of EDN. */
const code = (character: string): number => character.charCodeAt(0);

/** The class of each byte: 0 continues a token, and `space` and `delimiter` end it. */
export const space = 1;
const delimiter = 2;
export const kinds = new Uint8Array(256);
// Control characters are never part of a token.
kinds.fill(delimiter, 0, 0x20);
for (const character of ' ,\t\n\r\f\v\x1c\x1d\x1e\x1f') kinds[code(character)] = space;
for (const character of '()[]{}";\\@^`~\x7f') kinds[code(character)] = delimiter;

export const lineFeed = code('\n');
export const quote = code('"');
export const backslash = code('\\');
export const hash = code('#');
export const comma = code(',');
export const point = code('.');
export const colon = code(':');
export const semicolon = code(';');
export const underscore = code('_');
export const minus = code('-');
export const plus = code('+');
export const zero = code('0');
export const nine = code('9');
export const openBrace = code('{');
export const closeBrace = code('}');
export const openBracket = code('[');
export const closeBracket = code(']');
export const openParenthesis = code('(');
export const closeParenthesis = code(')');
