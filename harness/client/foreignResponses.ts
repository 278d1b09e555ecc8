/**
 * Heuristics for the JSON responses of third-party programs that follow no prescribed format. Many return 200 for
 * every request and report failure in the body; treating that as success would produce a false lost write. Many store
 * values as strings. Pure.
 */
import { fieldsOf, type Json } from '../base/json.ts';
import type { ActionKind } from '../contract/action.ts';
import type { ResponseMeaning } from '../contract/apiProfile.ts';

/** Strings that programs use for "no value". Clients never write these. */
export const noValueText = /^(|none|null|<?nil>?|undefined)$|\bnot found\b|\bno (se )?(existe|encontr)/i;
/** Excludes messages such as "leader not found", which are not about the key. */
export const clusterWords =
  /leader|l[ií]der|qu[oó]rum|majorit|mayor[ií]a|node|nodo|peer|primary|master|replica/i;

/** Names of boolean fields: the request succeeded, the key exists, the precondition held. */
const successFlag =
  /^(ok|success(ful)?|succeeded|[eé]xito|ack(ed|nowledged)?|accepted|aceptad[oa]|committed|confirmad[oa]|done|hecho|stored|saved|guardad[oa]|written|escrit[oa]|applied)$/i;
const existsFlag = /^(found|exists|present|encontrad[oa]|existe)$/i;
const conditionFlag =
  /^(swapped|exchanged|matched|granted|acquired|locked|released|unlocked|transferred|concedid[oa]|transferid[oa])$/i;

/** Names of fields that hold a status message, and prefixes of such messages that indicate failure. */
const messageField =
  /^(message|msg|mensaje|result|resultado|response|respuesta|reason|detail|state|estado)$/i;
const errorField = /^err(or)?$/i;
const failureText =
  /^\W*(error|fail|fall[oó]|no\b|not\b|sin\b|without\b|too few\b|reject|rechaz|time(d )?-?out|refused|unavailable|denied|unable|could ?n.t|can.?not)/i;

/** Values of `status` that mean completion. "accepted" is only a promise. */
export const doneStatus =
  /^(done|stored|saved|created|written|committed|updated|added|replicated|completed?|applied|inserted|deleted|removed|hecho|guardad[oa]|escrit[oa]|cread[oa]|confirmad[oa]|actualizad[oa]|agregad[oa]|a[nñ]adid[oa]|replicad[oa]|borrad[oa]|eliminad[oa])\W*$/i;

/**
 * Interprets a successful HTTP response to a lookup. `found` is the result, or null if there is none. If the body
 * reports a failure, the result is unreliable: it is the language's zero value, or this node's local state.
 */
export function meaningOfLookup(kind: ActionKind, body: Json, found: Json): ResponseMeaning | null {
  const hasFailed = hasFalseFlag(body, successFlag) || reportsFailure(body);
  if (!isAbsent(kind, found)) return hasFailed ? 'info' : null;
  const isMissing = Object.values(fieldsOf(body)).some(
    (text) => typeof text === 'string' && text !== '' && noValueText.test(text) && !clusterWords.test(text),
  );
  if (isMissing) return 'nothing';
  if (hasFailed) return 'info';
  return found !== null || hasFalseFlag(body, existsFlag) ? 'nothing' : null;
}

/** Written values are positive, and some languages return 0 for a missing value. */
function isAbsent(kind: ActionKind, found: Json): boolean {
  if (typeof found === 'string' && noValueText.test(found)) return true;
  return found === null || ((kind === 'read' || kind === 'dequeue') && isNumber(found) && Number(found) <= 0);
}

/** Interprets a successful HTTP response to an update. A failure of unknown cause may have been partly applied. */
export function meaningOfUpdate(body: Json): ResponseMeaning | 'mismatch' | null {
  if (hasFalseFlag(body, conditionFlag)) return 'mismatch';
  return reportsFailure(body) || hasFalseFlag(body, successFlag) ? 'info' : null;
}

/** Whether a boolean field of this name is true when the request failed. */
export function isFailureFlag(name: string): boolean {
  return /^(is|has|es)?((wrong|not?|noes|sin)(leader|lider|primary|master)|err(or)?|fail(ed|ure)?|rejected|redirect(ed)?)$/i.test(
    name.replaceAll('_', ''),
  );
}

export function flagsFailure(body: Json): boolean {
  return Object.entries(fieldsOf(body)).some(([name, value]) => value === true && isFailureFlag(name));
}

/** Whether a flag such as `wrongLeader` is set. */
export function deniesLeading(body: Json): boolean {
  return Object.entries(fieldsOf(body)).some(
    ([name, value]) => value === true && isFailureFlag(name) && clusterWords.test(name),
  );
}

/** Whether the body reports a failure and has a leader field, like a follower's `{success: false, leader_id: 2}`. */
export function defersToLeader(body: Json): boolean {
  return (
    hasFalseFlag(body, successFlag) &&
    Object.keys(fieldsOf(body)).some((name) => /leader|l[ií]der/i.test(name))
  );
}

/** Names of fields in which an envelope may say why it is empty. */
const envelopeField = /code|c[oó]digo|status|^err|error|exception|leader|l[ií]der|redirect|retry/i;
const allIsWellText = /^(|0|2\d\d|ok|success|[eé]xito)$/i;

/**
 * Whether an object says anything about the outcome but that all is well, like `{"code": 503, "data": null}`. Programs have
 * too many ways to word a failure to list them.
 */
export function mayReportFailure(body: Json): boolean {
  return Object.entries(fieldsOf(body)).some(([name, value]) => {
    if (typeof value === 'boolean')
      return isFailureFlag(name) ? value : !value && (successFlag.test(name) || envelopeField.test(name));
    if (value === null || !(envelopeField.test(name) || messageField.test(name))) return false;
    return typeof value === 'object' ? Object.keys(value).length > 0 : !allIsWellText.test(String(value));
  });
}

function reportsFailure(body: Json): boolean {
  return Object.entries(fieldsOf(body)).some(([name, value]) => {
    if (typeof value !== 'string' || value === '') return value === true && isFailureFlag(name);
    return errorField.test(name) || (messageField.test(name) && failureText.test(value));
  });
}

/** Whether the first boolean field with a matching name is false. */
function hasFalseFlag(body: Json, names: RegExp): boolean {
  return (
    Object.entries(fieldsOf(body)).find(
      ([name, value]) => typeof value === 'boolean' && names.test(name),
    )?.[1] === false
  );
}

/**
 * Clients write numbers, so a string of digits is converted back to one. Generated ids and echoes are left unchanged.
 */
export function withNumbers(kind: ActionKind, result: Json): Json {
  return kind === 'generate' || kind === 'echo' ? result : numbersIn(result);
}

function numbersIn(value: Json): Json {
  if (isNumber(value)) return Number(value);
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return (value as readonly Json[]).map(numbersIn);
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, numbersIn(field)]));
}

function isNumber(value: Json): boolean {
  return typeof value === 'number' || (typeof value === 'string' && /^-?\d{1,15}$/.test(value));
}
