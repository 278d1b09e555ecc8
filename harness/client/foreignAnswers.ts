/**
 * How programs of others answer in JSON where nobody has told them how. Many answer 200 to everything, and say in the body
 * that they did nothing: taken for a success, that would be a lost write. Many keep values as texts. Pure.
 */
import { fieldsOf, type Json } from '../../nodes/kernel/wire.ts';
import type { ActionKind } from '../contract/action.ts';
import type { AnswerMeaning } from '../contract/apiProfile.ts';

/** How programs say in a text that there is nothing. Clients write no such texts. */
export const saysNothing = /^(|none|null|<?nil>?|undefined)$|\bnot found\b|\bno (se )?(existe|encontr)/i;
/** Of these there may be none, too, which says nothing about a key. */
const ofNodes = /leader|l[ií]der|qu[oó]rum|majorit|mayor[ií]a|node|nodo|peer|primary|master|replica/i;

/** Names of members that say yes or no: whether it was done, whether something is there, whether a condition held. */
const wentWell =
  /^(ok|success(ful)?|succeeded|[eé]xito|ack(ed|nowledged)?|accepted|aceptad[oa]|committed|confirmad[oa]|done|hecho|stored|saved|guardad[oa]|written|escrit[oa]|applied)$/i;
const isThere = /^(found|exists|present|encontrad[oa]|existe)$/i;
const conditionHeld =
  /^(swapped|exchanged|matched|granted|acquired|locked|released|unlocked|transferred|concedid[oa]|transferid[oa])$/i;

/** Members whose text says how it went, and how it begins where that was not well. */
const tells = /^(message|msg|mensaje|result|resultado|response|respuesta|reason|detail|state|estado)$/i;
const isError = /^err(or)?$/i;
const soundsBad =
  /^\W*(error|fail|fall[oó]|no\b|not\b|sin\b|without\b|too few\b|reject|rechaz|time(d )?-?out|refused|unavailable|denied|unable|could ?n.t|can.?not)/i;

/** What a `status` is called where something was done; "accepted" only promises it. */
export const soundsDone =
  /^(done|stored|saved|created|written|committed|updated|added|replicated|completed?|applied|inserted|deleted|removed|hecho|guardad[oa]|escrit[oa]|cread[oa]|confirmad[oa]|actualizad[oa]|agregad[oa]|a[nñ]adid[oa]|replicad[oa]|borrad[oa]|eliminad[oa])\W*$/i;

/**
 * What a success means to who looks something up; `found` is the result, null where there is none. Where it says that it
 * failed, the result is whatever the language has for nothing, or what this node alone knows.
 */
export function meaningOfFound(kind: ActionKind, body: Json, found: Json): AnswerMeaning | null {
  const hasFailed = saysNo(body, wentWell) || soundsFailed(body);
  if (!isNothing(kind, found)) return hasFailed ? 'info' : null;
  const isMissing = Object.values(fieldsOf(body)).some(
    (text) => typeof text === 'string' && text !== '' && saysNothing.test(text) && !ofNodes.test(text),
  );
  if (isMissing) return 'nothing';
  if (hasFailed) return 'info';
  return found !== null || saysNo(body, isThere) ? 'nothing' : null;
}

/** Written values are above 0, which is what some languages have for nothing. */
function isNothing(kind: ActionKind, found: Json): boolean {
  if (typeof found === 'string' && saysNothing.test(found)) return true;
  return found === null || ((kind === 'read' || kind === 'dequeue') && isNumber(found) && Number(found) <= 0);
}

/** What a success means to who wanted something done. Why it was not done nobody knows, so a part of it may have been. */
export function meaningOfDone(body: Json): AnswerMeaning | 'mismatch' | null {
  if (saysNo(body, conditionHeld)) return 'mismatch';
  return soundsFailed(body) || saysNo(body, wentWell) ? 'info' : null;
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

/** Whether it reports a failure and has a field for the leader, as followers' rejections do: `{success: false, leader_id: 2}`. */
export function defersToLeader(body: Json): boolean {
  return saysNo(body, wentWell) && Object.keys(fieldsOf(body)).some((name) => /leader|l[ií]der/i.test(name));
}

function soundsFailed(body: Json): boolean {
  return Object.entries(fieldsOf(body)).some(([name, value]) => {
    if (typeof value !== 'string' || value === '') return value === true && isFailureFlag(name);
    return isError.test(name) || (tells.test(name) && soundsBad.test(value));
  });
}

/** The first of these members that is a yes or no counts. */
function saysNo(body: Json, names: RegExp): boolean {
  return (
    Object.entries(fieldsOf(body)).find(
      ([name, value]) => typeof value === 'boolean' && names.test(name),
    )?.[1] === false
  );
}

/** Clients write numbers, so a text of digits is what became of one. Ids and echoes are what they are. */
export function withNumbers(kind: ActionKind, result: Json): Json {
  return kind === 'generate' || kind === 'echo' ? result : numbersIn(result);
}

function numbersIn(value: Json): Json {
  if (isNumber(value)) return Number(value);
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return (value as readonly Json[]).map(numbersIn);
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, numbersIn(member)]));
}

function isNumber(value: Json): boolean {
  return typeof value === 'number' || (typeof value === 'string' && /^-?\d{1,15}$/.test(value));
}
