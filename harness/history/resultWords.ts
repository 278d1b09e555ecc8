/** What the words and fields of a result say about how its operation ended. */
import { isObject, type Json } from '../base/json.ts';
import { conditionField, errorField, plainName, statusField } from '../contract/resultFields.ts';
import { failureWords, isNoError } from './tables/statuses.ts';

const yes =
  /^(?:true|yes|ok|success(?:ful)?|succeeded|done|granted|acquired|obtained|released|swapped|applied|sold|stored|committed)$/i;
const no =
  /^(?:false|no|fail(?:ed|ure)?|denied|refused|rejected|busy|unavailable|conflict|mismatch|sold ?out|out of stock|(?:insufficient|not enough)\b.*)$/i;

/** Updates whose result says whether they were refused. */
export const refusableOperations: readonly string[] = ['cas', 'acquire', 'release', 'transfer', 'sell'];

/** A scalar inside a result. */
export interface Leaf {
  /** The name of the nearest field around it, in lower-case letters only. Empty if there is none. */
  readonly name: string;
  readonly value: string | number | boolean;
}

/** Leaves out nulls. The parts of an error keep its name. */
export function leavesOf(value: Json, name = ''): Leaf[] {
  if (value === null) return [];
  if (typeof value !== 'object') return [{ name, value }];
  const keepsName = !isObject(value) || errorField.test(name);
  return Object.entries(value).flatMap(([field, part]) =>
    leavesOf(part, keepsName ? name : plainName(field)),
  );
}

/** The meaning of a boolean, or of a word such as `granted` or `busy`. */
export function booleanOf(value: Json): boolean | undefined {
  if (typeof value === 'boolean') return value;
  if (typeof value !== 'string') return undefined;
  if (yes.test(value)) return true;
  return no.test(value) ? false : undefined;
}

/** Ignores words with a digit, since one of many random identifiers will contain letters such as `fail`. */
export function mentionsFailure(text: string): boolean {
  return failureWords.test(text.replace(/[a-z\d]+/gi, (word) => (/\d/.test(word) ? '0' : word)));
}

/** Whether this field reports an error or a refusal. */
export function reportsFailure({ name, value }: Leaf): boolean {
  if (errorField.test(name)) return !isNoError(value);
  if (!statusField.test(name) && !conditionField.test(name)) return false;
  if (typeof value === 'number')
    return /status|code/.test(name) ? value >= 300 : value === 0 && name !== 'result';
  return booleanOf(value) === false || failureWords.test(String(value));
}

/** The boolean in the fields with such a name, unless they disagree or another field reports a failure. */
export function flagOf(leaves: readonly Leaf[], field: RegExp): boolean | undefined {
  if (leaves.some((leaf) => !field.test(leaf.name) && reportsFailure(leaf))) return undefined;
  const flags = leaves
    .filter(({ name }) => field.test(name))
    .map(({ value }) => (value === 0 || value === 1 ? value === 1 : booleanOf(value)));
  return new Set(flags).size === 1 ? flags[0] : undefined;
}
