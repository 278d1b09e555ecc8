/** Parses the text of a cell as a value or an operation name. */
import type { Json } from '../../base/json.ts';
import { exactNumber, exactString, parseBounded, TooDeep } from '../../text/exactJson.ts';
import { inEnglish } from '../inEnglish.ts';

/** How databases, data frames and cache clients print null. */
const nullSpellings = /^(?:\\N|[(<]?(?:null|nil|none)[)>]?|undefined|nan|nat|#?n\/a|(?:key )?not found)$/i;

export const spellsNull = (cell: Json): boolean => typeof cell === 'string' && nullSpellings.test(cell);

/** Parses JSON in its canonical form. Anything else stays text, so that different cells never become equal. Throws TooDeep. */
export function literalOf(text: string): Json {
  if (text === '') return null;
  if (/^(?:0|-?[1-9]\d*)$/.test(text)) return exactNumber(text);
  if (/^-?\d+\.\d+$/.test(text) && String(Number(text)) === text) return Number(text);
  if (text === 'true' || text === 'false') return text === 'true';
  if (!/^[[{"]/.test(text)) return exactString(text);
  try {
    return parseBounded(text);
  } catch (error) {
    if (error instanceof TooDeep) throw error;
    return exactString(text);
  }
}

/** Like `literalOf`, for part of a cell or log line, where a mapping's null tokens do not apply. */
export const valueOfCell = (text: string): Json => (spellsNull(text) ? null : literalOf(text));

const abbreviations = new Map([
  ['r', 'read'],
  ['w', 'write'],
  ['compareandset', 'cas'],
  ['compareandswap', 'cas'],
  ['getleader', 'leader'],
]);

/** An operation's name in lower-case English. Synonyms depend on the spec, and are resolved later. */
export function operationNamed(text: string): string {
  const plain = text.trim().replace(/^:/, '').toLowerCase();
  const word = inEnglish(plain);
  return abbreviations.get(word) ?? (word === plain.replace(/[^\p{L}\p{N}]/gu, '') ? plain : word);
}

const observers: ReadonlySet<string> = new Set(['read', 'get', 'dequeue', 'generate', 'leader']);

/** Whether an operation takes no argument, so that its value is its result. */
export const isObserver = (f: string): boolean => observers.has(f);
