/**
 * The one rule that decides what the end of an attempt means to the history. Its honesty is that of every verdict: an
 * effect that is called `fail` makes a correct system look wrong, a lost write that is called `info` hides a bug.
 *
 * - A refusal that reveals state is an outcome: a 404 with JSON is `ok` with null for whoever looks something up or takes
 *   it out of a queue; a 409 says that what was to be sold is sold out, which is `ok` with false. (Otherwise a store that
 *   lost everything would pass.)
 * - A known code in the body says more than the status: definite codes are refusals, others leave all open.
 * - A success (200, 201, 204, or what the profile calls so) is only worth what its body says: with `error`, a `status` that
 *   is none, or without the result, the outcome is unclear. Where no result is expected, no body is needed. A profile may
 *   say what members of the body mean (answers.ts).
 * - Whatever else ends after the request may have left is unclear.
 */
import { errorKinds, isDefinite } from '../../nodes/kernel/errors.ts';
import type { NodeId } from '../../nodes/kernel/ids.ts';
import { fieldsOf, isObject, type Json, type JsonObject } from '../../nodes/kernel/wire.ts';
import { finds, meaningOf } from './answers.ts';
import { soundsDone } from './foreignAnswers.ts';
import { malformed, resultOf } from './profile.ts';
import type { WireOutcome } from '../contract/world.ts';
import type { Action, ActionKind } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';

type WireAnswered = Extract<WireOutcome, { readonly kind: 'answer' }>;

/** What became of an attempt. */
export type AttemptOutcome =
  /** It took effect, and this is what came out. */
  | { readonly kind: 'ok'; readonly result: Json }
  /**
   * This attempt did not and never will take effect. `decided`: the state machine came to it by carrying the operation
   * out (a cas that did not match), so under deduplication it speaks for all attempts of the operation.
   */
  | { readonly kind: 'noEffect'; readonly decided: boolean; readonly error: string; readonly leader?: NodeId }
  /** It may take effect, or have taken effect, or not. */
  | { readonly kind: 'unclear'; readonly error: string };

/**
 * What the end of an attempt means. `hasRoute`: the node has answered such a request before, so a 404 is about what was
 * looked for, whatever its body is. Pure; tested over every (status, code, operation).
 */
export function attemptOutcome(
  profile: ApiProfile,
  action: Action,
  outcome: WireOutcome,
  hasRoute = false,
): AttemptOutcome {
  switch (outcome.kind) {
    case 'refused':
      return noEffect(outcome.why === undefined ? 'connection refused' : `cannot connect: ${outcome.why}`);
    case 'broken':
      return unclear(
        `${profile.name === 'operations' ? 'client error' : 'connection broken'}: ${outcome.why}`,
      );
    case 'timeout':
      return unclear('timeout');
    case 'answer':
      return answerOutcome(profile, action, outcome, hasRoute);
  }
}

/**
 * How the history shows an operation that was never answered with success. `fail` promises that it did nothing and never
 * will: no attempt may have taken effect, or there is nothing that it could change. Of several actions the earlier ones
 * count, too: what they changed stays changed.
 */
export function typeWithoutOk(
  { isObserver, hasChanged = false }: { readonly isObserver: boolean; readonly hasChanged?: boolean },
  mayHaveTakenEffect: boolean,
): 'fail' | 'info' {
  return hasChanged || (mayHaveTakenEffect && !isObserver) ? 'info' : 'fail';
}

function answerOutcome(
  profile: ApiProfile,
  action: Action,
  answer: WireAnswered,
  hasRoute: boolean,
): AttemptOutcome {
  const { status, body } = answer;
  const fields = fieldsOf(body);
  const { kind } = action;
  const error = errorText(status, fields);
  const { ok, fail, info } = profile.operations[kind]?.statuses ?? {};
  if (info?.includes(status)) return unclear(error);
  if (fail?.includes(status)) return noEffect(error, false, fields);
  if (ok?.includes(status)) return successOutcome(profile, action, answer, finds.has(kind));
  if (successStatuses.has(status))
    return successOutcome(profile, action, answer, profile.isForeign === true && finds.has(kind));
  const code = codeOf(fields);
  if ((body !== undefined || hasRoute) && (code === null || decidedCodes.has(code))) {
    if (status === 404 && finds.has(kind) && (code ?? keyMissing) === keyMissing)
      return { kind: 'ok', result: null };
    if (status === 409 && kind === 'sell') return { kind: 'ok', result: false };
  }
  if (code !== null)
    return isDefinite(code) ? noEffect(error, decidedCodes.has(code), fields) : unclear(error);
  if (definiteStatuses.has(status)) return noEffect(error, false, fields);
  const didNotMatch = (status === 404 && concerns.has(kind)) || (status === 409 && requires.has(kind));
  if (didNotMatch && body !== undefined) return noEffect(error, true);
  return unclear(error);
}

/** `mayFindNothing`: an answer without content says that nothing is there. A 200 never says that. */
function successOutcome(
  profile: ApiProfile,
  action: Action,
  { status: sent, body: content, isEmpty }: WireAnswered,
  mayFindNothing: boolean,
): AttemptOutcome {
  if (isEmpty && profile.operations[action.kind]?.result !== undefined)
    return mayFindNothing && sent !== 200 ? { kind: 'ok', result: null } : unclear(`${sent} without a body`);
  const body = isEmpty ? {} : content;
  if (!isObject(body)) return unclear(`${sent} without a JSON object`);
  const meaning = meaningOf(profile, action.kind, body);
  if (meaning === 'nothing') return { kind: 'ok', result: null };
  if (meaning === 'fail' || meaning === 'mismatch')
    return noEffect(`${sent} with ${textOf(body)}`, meaning === 'mismatch');
  if (meaning === 'info') return unclear(`${sent} with ${textOf(body)}`);
  const { error = null, status = null } = meaning === 'ok' ? {} : body;
  if (isError(error)) return unclear(`${sent} with error: ${textOf(error)}`);
  const isDone = isSuccess(status) || (profile.isForeign === true && soundsDone.test(textOf(status)));
  if (!isDone) return unclear(`${sent} with status ${textOf(status)}`);
  const result = resultOf(profile, action, body);
  if (result !== malformed) return { kind: 'ok', result };
  // Who translates gives it another place, so what was there has to be told.
  const told = profile.isTranslated === true ? body['result'] : undefined;
  return unclear(
    `${sent} without the result${told === undefined ? '' : `, but ${textOf(JSON.stringify(told))}`}`,
  );
}

/** Done, done and made, done and nothing to say (RFC 9110 §15.3). A 202 has only been accepted. */
export const successStatuses: ReadonlySet<number> = new Set([200, 201, 204]);

/** Whether an `error` in the body tells of one: some programs always have that member. */
export function isError(error: Json): boolean {
  return error !== null && error !== '' && error !== false && error !== 0;
}

/** What a `status` in the body is where all went well; an empty one says nothing. */
export function isSuccess(status: Json): boolean {
  if (typeof status === 'string') return /^(success|ok|[eé]xito|)$/i.test(status);
  return status === null || status === true || successStatuses.has(Number(status));
}

/** These do nothing where what they are about does not exist. */
const concerns: ReadonlySet<ActionKind> = new Set(['cas', 'delete', 'remove', 'release', 'transfer', 'sell']);
/** These have a condition, and do nothing where it does not hold. */
const requires: ReadonlySet<ActionKind> = new Set([
  'cas',
  'delete',
  'txn',
  'remove',
  'increment',
  'acquire',
  'release',
  'transfer',
]);
/** These promise by themselves that nothing happened; 421 and 403 may name the node to ask instead. */
const definiteStatuses = new Set([400, 403, 405, 421]);
const keyMissing = 20;
/** Key missing, key exists, precondition failed, transaction conflict: nobody can know without carrying it out. */
const decidedCodes = new Set([keyMissing, 21, 22, 30]);
const knownCodes = new Set<number>(errorKinds.map(({ code }) => code));

function noEffect(error: string, decided = false, fields: JsonObject = {}): AttemptOutcome {
  const leader = fields['leader'];
  return {
    kind: 'noEffect',
    decided,
    error,
    ...(typeof leader === 'string' && { leader: leader as NodeId }),
  };
}

function unclear(error: string): AttemptOutcome {
  return { kind: 'unclear', error };
}

/** The code of the error table in the body; null when there is none, or one that the table does not know. */
function codeOf(fields: JsonObject): number | null {
  const code = fields['code'];
  return typeof code === 'number' && knownCodes.has(code) ? code : null;
}

/** `421 n1 does not lead`, `503`. */
function errorText(status: number, fields: JsonObject): string {
  const error = fields['error'];
  return error === undefined || error === null ? String(status) : `${status} ${textOf(error)}`;
}

/** Text of a node for the history: hostile, and only for people, so it is cut. */
function textOf(value: Json): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
}
