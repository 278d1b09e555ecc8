/**
 * Classifies the outcome of an attempt. Every verdict depends on this: recording an applied write as `fail` makes a
 * correct system look wrong, and recording a lost write as `info` hides a bug.
 *
 * - A rejection that reveals state is a result. A 404 with JSON is `ok` with null for a lookup or a dequeue; a 409
 *   for a sale means sold out, which is `ok` with false. Otherwise a store that lost everything would pass.
 * - A known error code in the body takes precedence over the status: definite codes are rejections, and the others
 *   are indeterminate.
 * - A success status (200, 201, 204, or one listed in the profile) needs a body that agrees. With an `error`, a
 *   `status` other than success, or a missing result, the outcome is indeterminate. No body is needed if no result is
 *   expected. A profile may define the meaning of body fields (responses.ts). A third-party program may also respond
 *   in plain text (plainResponses.ts).
 * - A lookup whose result lies inside a null or an empty list found nothing. Users are warned about every other
 *   success that yields no result (discarded.ts).
 * - Any other outcome is indeterminate if the request may have been sent.
 */
import { errorKinds, isDefinite } from '../contract/errors.ts';
import { encodeError, rejectionInBody } from '../contract/operationError.ts';
import type { NodeId } from '../base/ids.ts';
import { fieldsOf, isObject, type Json, type JsonObject } from '../base/json.ts';
import { shortened } from '../text/truncate.ts';
import {
  isAbsentFromTable,
  isEmptyAboveResult,
  isMissingKeyBody,
  lookupKinds,
  meaningOf,
  wholeBodyOf,
  type Answer,
} from './responses.ts';
import { deniesLeading, doneStatus } from './foreignResponses.ts';
import { meaningOfText, plainTextOf } from './plainResponses.ts';
import { keyOf, malformed, resultOf } from './profile.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { Action, ActionKind } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';

export type AttemptOutcome =
  /** The attempt took effect, with this result. */
  | { readonly kind: 'ok'; readonly result: Json }
  /**
   * The attempt did not take effect and never will. `decided`: the state machine executed the operation and rejected
   * it (such as a cas mismatch), so under deduplication the outcome applies to all attempts of the operation.
   */
  | { readonly kind: 'noEffect'; readonly decided: boolean; readonly error: string; readonly leader?: NodeId }
  /** The attempt may have taken effect, or may do so later. */
  | { readonly kind: 'unclear'; readonly error: string };

/**
 * Classifies an attempt. `hasRoute`: the node is known to serve this kind of request, so a 404 refers to the key,
 * whatever its body. Pure; tested over every (status, code, operation).
 */
export function attemptOutcome(
  profile: ApiProfile,
  action: Action,
  outcome: WireOutcome,
  hasRoute = false,
): AttemptOutcome {
  switch (outcome.kind) {
    case 'refused':
      return noEffect(encodeError({ code: 'refused', why: outcome.why }));
    case 'broken':
      if (outcome.isSuccess) return indeterminate(encodeError({ code: 'unusable', why: outcome.why }));
      return indeterminate(
        encodeError({ code: recordsExceptions(profile) ? 'thrown' : 'broken', why: outcome.why }),
      );
    case 'timeout':
      return indeterminate(encodeError({ code: 'timeout' }));
    case 'answer':
      return responseOutcome(profile, action, outcome, hasRoute);
  }
}

/** Whether users' code makes the requests. A `broken` outcome is then its exception, which may have any cause. */
function recordsExceptions({ name }: ApiProfile): boolean {
  return name === 'operations' || name === 'adapter';
}

/**
 * The completion type of an operation that never succeeded. `fail` promises that it had no effect and never will:
 * either no attempt can have taken effect, or the operation is read-only. Changes made by the operation's earlier
 * actions count too, since they are not rolled back.
 */
export function failureType(
  { isObserver, hasChanged = false }: { readonly isObserver: boolean; readonly hasChanged?: boolean },
  mayHaveTakenEffect: boolean,
): 'fail' | 'info' {
  return hasChanged || (mayHaveTakenEffect && !isObserver) ? 'info' : 'fail';
}

function responseOutcome(
  profile: ApiProfile,
  action: Action,
  response: Answer,
  hasRoute: boolean,
): AttemptOutcome {
  const { status, body } = response;
  const fields = fieldsOf(body);
  const { kind } = action;
  // A user's operations have no status; theirs is made up by the client.
  const error =
    profile.name === 'operations'
      ? encodeError({ code: 'rejected', why: textOf(fields['error'] ?? status) })
      : errorText(status, fields);
  const { ok, fail, info } = profile.operations[kind]?.statuses ?? {};
  if (info?.includes(status)) return indeterminate(error);
  if (fail?.includes(status)) return noEffect(error, false, fields);
  if (ok?.includes(status)) return successOutcome(profile, action, response, lookupKinds.has(kind));
  if (successStatuses.has(status))
    return successOutcome(profile, action, response, profile.isForeign === true && lookupKinds.has(kind));
  const code = codeOf(fields);
  if ((body !== undefined || hasRoute) && (code === null || decidedCodes.has(code))) {
    if (status === 404 && lookupKinds.has(kind) && (code ?? keyMissing) === keyMissing)
      return { kind: 'ok', result: null };
    if (status === 409 && kind === 'sell') return { kind: 'ok', result: false };
  }
  if (code !== null)
    return isDefinite(code) ? noEffect(error, decidedCodes.has(code), fields) : indeterminate(error);
  if (definiteStatuses.has(status)) return noEffect(error, false, fields);
  const didNotMatch =
    (status === 404 && needsTarget.has(kind)) || (status === 409 && hasPrecondition.has(kind));
  if (didNotMatch && body !== undefined) return noEffect(error, true);
  return indeterminate(unknownSuccessText(response) ?? error);
}

/** `202 {"queued":true}`. Undefined unless the status is a 2xx, and the body is worth quoting. */
function unknownSuccessText(response: Answer): string | undefined {
  const { status, body } = response;
  if (status < 200 || status >= 300) return undefined;
  const quoted = textOf(fieldsOf(body)['error'] ?? wholeBodyOf(response));
  return ['', '{}', 'null'].includes(quoted) ? undefined : `${status} ${quoted}`;
}

/** `mayBeMissing`: an empty body means that the key is missing, unless the status is 200. */
function successOutcome(
  profile: ApiProfile,
  action: Action,
  response: Answer,
  mayBeMissing: boolean,
): AttemptOutcome {
  if (isMissingKeyBody(profile, action, response)) return { kind: 'ok', result: null };
  const { status: statusCode, body: content, isEmpty } = response;
  if (isEmpty && profile.operations[action.kind]?.result !== undefined)
    return mayBeMissing && statusCode !== 200
      ? { kind: 'ok', result: null }
      : indeterminate(`${statusCode} without a body`);
  const body = isEmpty ? {} : content;
  if (!isObject(body)) return textOutcome(profile, action, response);
  const meaning = meaningOf(profile, action.kind, body, keyOf(action));
  if (meaning === 'nothing') return { kind: 'ok', result: null };
  if (meaning !== null && meaning !== 'ok') return failureInBody(action, statusCode, body, meaning);
  const { error = null, status = null } = meaning === 'ok' ? {} : body;
  if (isError(error)) return indeterminate(`${statusCode} with error: ${textOf(error)}`);
  const isDone = isSuccess(status) || (profile.isForeign === true && doneStatus.test(textOf(status)));
  if (!isDone) return indeterminate(`${statusCode} with status ${textOf(status)}`);
  const result = resultOf(profile, action, body);
  if (result !== malformed)
    return isRecordable(result)
      ? { kind: 'ok', result }
      : indeterminate(
          `${statusCode} with a number that overflows, or nesting deeper than ${nestingMax} levels`,
        );
  if (isEmptyAboveResult(profile, action.kind, body) || isAbsentFromTable(profile, action, body))
    return { kind: 'ok', result: null };
  if (profile.isTranslated !== true)
    return indeterminate(`${statusCode} without the result: ${textOf(body)}`);
  // A translating client moves the result to another field, so include the original value in the error.
  const original = profile.isTranslated === true ? body['result'] : undefined;
  return indeterminate(
    `${statusCode} without the result${original === undefined ? '' : `; its "result" is ${textOf(JSON.stringify(original))}`}`,
  );
}

/** A lookup that a node declines is told apart from one whose result cannot be used, since a standby may decline them all. */
function failureInBody(
  { kind }: Action,
  status: number,
  body: JsonObject,
  meaning: 'fail' | 'mismatch' | 'info',
): AttemptOutcome {
  const isDeclined = lookupKinds.has(kind) && (meaning === 'fail' || deniesLeading(body));
  const error = isDeclined ? rejectionInBody(status, textOf(body)) : `${status} with ${textOf(body)}`;
  return meaning === 'info' ? indeterminate(error) : noEffect(error, meaning === 'mismatch');
}

function textOutcome(profile: ApiProfile, { kind }: Action, response: Answer): AttemptOutcome {
  const text = plainTextOf(profile, kind, response);
  if (text === undefined) {
    const body = textOf(wholeBodyOf(response));
    return indeterminate(`${response.status} ${body === '' ? 'without a JSON object' : `with ${body}`}`);
  }
  const meaning = meaningOfText(kind, text);
  return meaning === 'info'
    ? indeterminate(`${response.status} with ${textOf(text)}`)
    : { kind: 'ok', ...meaning };
}

/** Half of what a history may hold, since a workload may wrap the result. */
const nestingMax = 128;

/** A counter that doubles with each merge soon exceeds a double, which parses as Infinity and is not JSON. */
function isRecordable(value: Json, nesting = 0): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || value === null) return true;
  return (
    nesting < nestingMax && Object.values(value).every((inner: Json) => isRecordable(inner, nesting + 1))
  );
}

/** OK, Created and No Content (RFC 9110 §15.3). A 202 only means that the request was accepted. */
export const successStatuses: ReadonlySet<number> = new Set([200, 201, 204]);

/** Whether the body's `error` field reports an error. Some programs always include the field. */
export function isError(error: Json): boolean {
  return error !== null && error !== '' && error !== false && error !== 0;
}

/** Whether the body's `status` field is consistent with success. An empty or absent one is. */
export function isSuccess(status: Json): boolean {
  if (typeof status === 'string') return /^(success|ok|[eé]xito|)$/i.test(status);
  return status === null || status === true || successStatuses.has(Number(status));
}

/** Actions that have no effect if their target does not exist. */
const needsTarget: ReadonlySet<ActionKind> = new Set([
  'cas',
  'delete',
  'remove',
  'release',
  'transfer',
  'sell',
]);
/** Actions that have no effect if their precondition fails. */
const hasPrecondition: ReadonlySet<ActionKind> = new Set([
  'cas',
  'delete',
  'txn',
  'remove',
  'increment',
  'acquire',
  'release',
  'transfer',
]);
/** Statuses that guarantee that the request had no effect. 421 and 403 may name the node to try instead. */
const definiteStatuses = new Set([400, 403, 405, 421]);
const keyMissing = 20;
/**
 * Key missing, key exists, precondition failed, transaction conflict: errors that only executing the operation
 * reveals.
 */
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

function indeterminate(error: string): AttemptOutcome {
  return { kind: 'unclear', error };
}

/** The error code in the body; null if there is none, or if it is not in the error table. */
function codeOf(fields: JsonObject): number | null {
  const code = fields['code'];
  return typeof code === 'number' && knownCodes.has(code) ? code : null;
}

/** `421 n1 does not lead`, `503`. */
function errorText(status: number, fields: JsonObject): string {
  const error = fields['error'];
  return error === undefined || error === null ? String(status) : `${status} ${textOf(error)}`;
}

/** Formats a node's output for the history. It is untrusted and only informational, so it is truncated. */
export function textOf(value: Json): string {
  return shortened(typeof value === 'string' ? value : JSON.stringify(value));
}
