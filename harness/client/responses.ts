/** Interprets the body of a successful response: by the API profile's rules, or else by common naming conventions. */
import { fieldsOf, isObject, type Json } from '../base/json.ts';
import type { Action, ActionKind } from '../contract/action.ts';
import type { ResponseMeaning, ApiProfile } from '../contract/apiProfile.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import {
  defersToLeader,
  flagsFailure,
  isFailureFlag,
  mayReportFailure,
  meaningOfUpdate,
  meaningOfLookup,
  noValueText,
} from './foreignResponses.ts';
import { at, keyOf } from './profile.ts';

/** Actions that look up or take a value. For these, a missing key is a valid result. */
export const lookupKinds: ReadonlySet<ActionKind> = new Set([
  'read',
  'elements',
  'count',
  'dequeue',
  'balances',
  'stock',
  'poll',
  'committed',
]);

/** Null if the fields have no special meaning. `mismatch`: the operation was executed and its precondition failed. */
export function meaningOf(
  { operations, isOwnProto = false, isForeign = false }: ApiProfile,
  kind: ActionKind,
  body: Json,
  key?: string,
): ResponseMeaning | 'mismatch' | null {
  const { answers, result } = operations[kind] ?? {};
  if (answers === undefined && isOwnProto) return meaningOfMessage(kind, body, result);
  // Rules for failures do not cover missing keys, so an empty result still means that the key is missing.
  const isMissing = isOwnProto && answers?.nothing === undefined && isEmptyResult(kind, body, result);
  const matched = (['nothing', 'fail', 'info', 'ok'] as const).find((meaning) =>
    matches(body, answers?.[meaning]),
  );
  if (matched !== undefined) return matched === 'ok' && isMissing ? 'nothing' : matched;
  if (answers?.ok !== undefined) return 'info';
  if (isMissing) return flagsFailure(body) || defersToLeader(body) ? 'info' : 'nothing';
  if (!isForeign || isOwnProto) return null;
  return lookupKinds.has(kind)
    ? meaningOfLookup(kind, body, (result === undefined ? null : at(body, result, key)) ?? null)
    : meaningOfUpdate(body);
}

/**
 * Whether the path to a lookup's result ends early at null or an empty list, like `versions.0.value` in `{"versions": []}`.
 * A failed request leaves its result empty too, so no field beside the path may hint at one.
 */
export function isEmptyAboveResult({ operations }: ApiProfile, kind: ActionKind, body: Json): boolean {
  const { result = '', path } = operations[kind] ?? {};
  // A transaction returns all its steps, also those that found nothing.
  if (!lookupKinds.has(kind) || (path === operations.txn?.path && result.startsWith('txn.'))) return false;
  const steps = result.split('.');
  for (const [depth, step] of steps.entries()) {
    const outer = at(body, steps.slice(0, depth).join('.'));
    if (outer === null || (step === '0' && Array.isArray(outer) && outer.length === 0)) return true;
    if (mayReportFailure({ ...fieldsOf(outer), [step]: null })) return false;
  }
  return false;
}

/** Whether a lookup got the table in which `{key}` names its result, without that key and with no hint of a failure. */
export function isAbsentFromTable({ operations }: ApiProfile, action: Action, body: Json): boolean {
  const steps = operations[action.kind]?.result?.split('.') ?? [];
  const key = keyOf(action);
  if (key === undefined || !lookupKinds.has(action.kind)) return false;
  for (const [depth, step] of steps.entries()) {
    const outer = at(body, steps.slice(0, depth).join('.'));
    if (!isObject(outer) || mayReportFailure({ ...outer, [step]: null })) return false;
    if (step === '{key}') return !Object.hasOwn(outer, key);
  }
  return false;
}

export type Answer = Extract<WireOutcome, { readonly kind: 'answer' }>;

/** The body as JSON, or else as text. */
export function wholeBodyOf({ body, raw }: Answer): Json {
  return body === undefined ? (raw?.text.trim() ?? '') : body;
}

/** Whether this is the body that `answers.nothing` gives for the empty path, in which `{key}` stands for the key. */
export function isMissingKeyBody({ operations }: ApiProfile, action: Action, response: Answer): boolean {
  const template = operations[action.kind]?.answers?.nothing?.[''];
  if (template === undefined) return false;
  const expected = JSON.stringify(template).replaceAll('{key}', keyOf(action) ?? '');
  return expected === JSON.stringify(wholeBodyOf(response));
}

/** Whether the body has these values at these paths. */
export function matches(body: Json, fields: Readonly<Record<string, Json>> | undefined): boolean {
  if (fields === undefined) return false;
  return Object.entries(fields).every(([path, value]) => at(body, path) === value);
}

/**
 * The first bool of a response usually indicates success, unless its name implies the opposite, as in `wrongLeader`.
 * After a failure the outcome is unknown: a deposed leader may have replicated the write.
 */
function meaningOfMessage(kind: ActionKind, body: Json, result: string | undefined): ResponseMeaning | null {
  if (flagsFailure(body) || defersToLeader(body)) return 'info';
  if (lookupKinds.has(kind)) return isEmptyResult(kind, body, result) ? 'nothing' : null;
  const [, first] =
    Object.entries(body ?? {}).find(([name, value]) => typeof value === 'boolean' && !isFailureFlag(name)) ??
    [];
  return first === false ? 'info' : null;
}

/** Protobuf fields are never absent, so a missing key appears as an empty value. Clients write neither "" nor 0. */
function isEmptyResult(kind: ActionKind, body: Json, result: string | undefined): boolean {
  const found = result === undefined || !lookupKinds.has(kind) ? null : at(body, result);
  return found === 0 || (typeof found === 'string' && noValueText.test(found));
}
