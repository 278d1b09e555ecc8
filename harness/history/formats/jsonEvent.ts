/**
 * Parses a JSON event, whether written by the harness, by hand or by a user's program. Extra fields are ignored, `OK`
 * means `ok`, and fields that follow from the line's position may be omitted.
 */
import { fieldsOf, isObject, type Json, type JsonObject } from '../../base/json.ts';
import { isRefusal, type Op } from '../../contract/event.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { keyText } from '../../specs/describe.ts';
import { InvalidValue } from '../columns/canonical.ts';
import type { HistoryBuilder } from '../columns/history.ts';
import { namesOf, rolesIn, type Role } from '../tables/roles.ts';
import { flagIn, typeOf } from '../tables/statuses.ts';
import { isObserver } from '../tables/cells.ts';
import { isTransaction, transactionF } from './transactions.ts';
import { namesParts, partNames, wholeValue } from '../parts.ts';
import { leavesOf, refusableOperations, reportsFailure } from '../resultWords.ts';
import { isHarmless, type Unchecked } from './unchecked.ts';

export const example = '{"process":3,"type":"invoke","f":"read","key":"k1","value":null}';

/** Throws an error for the problem. The caller adds the location. */
export type Reject = (problem: string) => never;

/** Validates an event and appends it. `shown` is its source text, for messages. */
export function appendEvent(builder: HistoryBuilder, found: unknown, reject: Reject, shown: string): void {
  const event = normalizeEvent(found, builder.length);
  rejectLargeProcess(event, reject);
  const problems = schemaProblems('history', event);
  if (problems.length > 0)
    reject(
      `invalid event: ${problems.join('; ')}; found ${shown}. Example of a valid event: ${example}${columnsAdvice(found)}`,
    );
  const op = event as Op;
  if (op.index !== builder.length)
    reject(
      `expected index ${builder.length}, found ${op.index}: lines are missing or out of ` +
        "order. If 'index' is not the position of the event, remove or rename it",
    );
  if (op.process === 'nemesis' && op.type !== 'info')
    reject(`nemesis events must have type info, found ${op.type}`);
  const resultField =
    op.type === 'ok' && op.value === null && isObserver(op.f) ? otherResultField(found) : undefined;
  if (resultField !== undefined)
    reject(
      `value is null but the field '${resultField}' holds a result; put the result in value, or remove '${resultField}' if it is not the result; found ${shown}`,
    );
  if (op.key !== undefined && typeof keyIn(fieldsOf(found)) !== 'string') builder.countNonStringKey(op.key);
  try {
    builder.append(op);
  } catch (error) {
    if (error instanceof InvalidValue) reject(`${error.message}; found ${shown}`);
    throw error;
  }
}

/** Suggests `--columns` if a required field is missing, and the event has another field that could stand for it. */
function columnsAdvice(found: unknown): string {
  const names = Object.keys(fieldsOf(found));
  const missing = Object.entries(requiredRoles).filter(([field]) => !names.includes(field));
  if (missing.length === 0 || names.every((name) => eventFields.has(name))) return '';
  const columns = missing.map(([, role]) => `${role}=NAME`).join();
  return `. If the file uses other field names, pass --columns ${columns}`;
}

/** The required fields of an event, with their names in `--columns`. */
const requiredRoles: Readonly<Record<string, Role>> = { process: 'process', type: 'event', f: 'f' };

/** The field that reports a refusal or an error beside `value`, which then only repeats the argument. */
function failureField(event: JsonObject): string | undefined {
  const { output } = rolesIn(event);
  const result = output === undefined ? undefined : event[output];
  if (result === false) return refusableOperations.includes(keyText(event['f'] ?? null)) ? output : undefined;
  return isObject(result) && leavesOf(result).some(reportsFailure) ? output : undefined;
}

/** Normalizes the recognized fields to the schema's form. Non-objects are returned unchanged. */
export function normalizeEvent(found: unknown, position: number): unknown {
  if (!isObject(found)) return found;
  const { index, timeNs, time, process, type, f, error, refusal, assumed, node } = found;
  const fieldFor = (...roles: readonly Role[]): Json => {
    const columns = rolesIn(found);
    const name = roles.map((role) => columns[role]).find((one) => one !== undefined);
    return (name === undefined ? undefined : found[name]) ?? null;
  };
  const key = keyIn(found);
  const isOk = typeOf(type) === 'ok';
  const valueField = (isOk ? failureField(found) : undefined) ?? 'value';
  const { [valueField]: value = fieldFor('value', 'output') } = found;
  const isUnknown = isOk && flagIn(fieldFor('unknown')) === true;
  const swapped = isOk && f === 'cas' ? flagIn(fieldFor('swapped')) : undefined;
  return {
    ...(found['value'] === undefined || found['key'] === undefined ? misspelt(found) : {}),
    index: index ?? position,
    timeNs: timeNs ?? (typeof time === 'number' && time >= 0 ? time : position),
    ...(process === undefined ? {} : { process }),
    ...(type === undefined ? {} : { type: isUnknown ? 'info' : (typeOf(type) ?? type) }),
    ...(f === undefined ? (isTransaction(value) ? { f: transactionF } : {}) : { f }),
    ...(key === null ? {} : { key: keyText(key) }),
    value: swapped ?? (typeof f === 'string' ? wholeValue(f, value, found) : value),
    ...(error === undefined || error === null ? {} : { error: textOf(error) }),
    ...(isRefusal(refusal) && { refusal }),
    ...(isObject(assumed) && 'otherwise' in assumed && { assumed }),
    ...(node === undefined || node === null ? {} : { node: textOf(node) }),
  };
}

/** The key as it was written, under any of its names. */
function keyIn(event: JsonObject): Json {
  const name = event['key'] === undefined ? rolesIn(event).key : 'key';
  return name === undefined ? null : (event[name] ?? null);
}

const fieldNames = [
  'index',
  'timeNs',
  'time',
  'process',
  'type',
  'f',
  'key',
  'value',
  'error',
  'refusal',
  'assumed',
  'node',
] as const;
const eventFields: ReadonlySet<string> = new Set(fieldNames);

type Positions = Readonly<Record<(typeof fieldNames)[number], number>>;

/** The 1-based position of each of an event's fields among those of a line; 0 if it is absent. */
export interface Layout extends Positions {
  /** Its other fields have to be examined if the operation succeeded. */
  readonly mayHoldResults: boolean;
}

/** Where `normalizeEvent` finds each field among these. Undefined if it may do more than pick them. */
export function layoutOf(names: readonly string[]): Layout | undefined {
  const event = Object.fromEntries(names.map((name) => [name, null]));
  if (Object.keys(misspelt(event)).length > 0 || namesParts(names) || names.includes('assumed'))
    return undefined;
  const roles = rolesIn(event);
  const key = names.includes('key') ? 'key' : roles.key;
  const value = names.includes('value') ? 'value' : (roles.value ?? roles.output);
  const others = names.filter((name) => !eventFields.has(name) && name !== key && name !== value);
  const results = [roles.unknown, roles.swapped, ...namesOf('output')];
  const positionOf = (name: string | undefined): number => (name === undefined ? 0 : names.indexOf(name) + 1);
  return {
    ...(Object.fromEntries(fieldNames.map((name) => [name, positionOf(name)])) as Positions),
    key: positionOf(key),
    value: positionOf(value),
    mayHoldResults: others.some((name) => results.includes(name) || !isHarmless(name)),
  };
}

/** Counts the fields of a successful completion that `normalizeEvent` does not use. */
export function countIgnoredFields(found: unknown, unchecked: Unchecked, line: number): void {
  const event = fieldsOf(found);
  const others = Object.keys(event).filter((name) => !eventFields.has(name));
  if (others.length === 0 || typeOf(event['type']) !== 'ok') return;
  const { key, value, output, unknown, swapped } = rolesIn(event);
  const used = [
    key,
    value ?? output,
    failureField(event),
    unknown,
    swapped,
    ...partNames(keyText(event['f'] ?? null), others),
  ];
  for (const name of others) if (!used.includes(name)) unchecked.addField(name, event[name] ?? null, line);
}

/** Finds a field other than `value` that holds a result, ignoring mere success indicators. */
function otherResultField(found: unknown): string | undefined {
  const event = fieldsOf(found);
  return namesOf('output').find((name) => {
    const result = event[name];
    return typeof result === 'number'
      ? result !== 0 && result !== 200
      : typeof result === 'string' &&
          !/^(?:|ok|success|succeeded|done|completed?|null|nil|none|not ?found)$/i.test(result);
  });
}

/** Finds misspellings of `value` and `key`. They are kept, rather than ignored, so that the schema rejects them. */
function misspelt(event: JsonObject): JsonObject {
  const isMisspelling = (name: string): boolean =>
    ['value', 'key'].some(
      (intended) =>
        name !== intended && !Object.hasOwn(event, intended) && lettersOf(name) === lettersOf(intended),
    );
  const others = Object.entries(event).filter(([name]) => !eventFields.has(name));
  return Object.fromEntries(others.filter(([name]) => isMisspelling(name)));
}

const lettersOf = (name: string): string => Array.from(name.toLowerCase()).sort().join('');

function textOf(value: Json): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Process numbers are doubles everywhere, so rounding could merge two processes. */
function rejectLargeProcess(event: unknown, reject: Reject): void {
  const client = (event as { readonly process?: unknown } | null)?.process;
  if (typeof client === 'string' && /^-?\d.*[NM]$/.test(client))
    reject(
      `process number ${client.slice(0, -1)} cannot be represented exactly; number the processes from 0`,
    );
}

export const excerpt = (text: string): string => `'${text.length > 120 ? `${text.slice(0, 120)}…` : text}'`;
