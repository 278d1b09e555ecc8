/**
 * Classifies a response as evidence about a program's API, and suggests a fix where it shows a mismatch. Only
 * unambiguous responses count: a node that is busy, has no leader yet or redirects the client has understood
 * the request. Pure.
 */
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Transport } from '../../contract/transport.ts';
import { fieldsOf, isObject, type Json } from '../../base/json.ts';
import type { WireMethod, WireRequest } from '../../contract/wire.ts';
import { withNumbers } from '../../client/foreignResponses.ts';
import { meaningOf } from '../../client/responses.ts';
import { attemptOutcome, isError, isSuccess, successStatuses } from '../../client/outcome.ts';
import { plainTextOf } from '../../client/plainResponses.ts';
import { valueFields } from '../../client/profile.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { OperationOverride } from '../../contract/submission.ts';
import type { RawResponse, WireOutcome } from '../../contract/runtime.ts';
import type { SentRequest } from './requestTracker.ts';
import { bodyWithFields, isLikelyField, missingFields, pathTo } from './guesses.ts';

/** The program did not understand the request, or we do not understand its response. */
export interface Rejection {
  /** `no-route` may also be how the program reports a missing key. */
  readonly kind: 'no-route' | 'misfit';
  readonly why: Phrase;
  /** True if the mismatch does not depend on earlier writes. */
  readonly isPlain?: boolean;
  /** True if a program that is still electing its first leader may respond like this too. */
  readonly mayBeStarting?: boolean;
  /** True if the program may expect values as JSON strings. */
  readonly mayWantStrings?: boolean;
  /** The entry of `api.operations` that would fix it. */
  readonly fix?: OperationOverride;
  /** The transport that the program seems to use instead. */
  readonly transport?: Transport;
}

/**
 * `understood`: the program recognizes the request. `elsewhere`: it redirects to another node. `nothing`: no
 * evidence, for example because the node is not ready.
 */
export type Classification =
  | { readonly kind: 'understood' }
  | { readonly kind: 'elsewhere' }
  | { readonly kind: 'nothing' }
  | Rejection;

const understood = { kind: 'understood' } as const;
const elsewhere = { kind: 'elsewhere' } as const;
const nothing = { kind: 'nothing' } as const;

/** `printed` returns the last lines that the node has printed. */
export function classify(
  sent: SentRequest,
  profile: ApiProfile,
  outcome: WireOutcome,
  printed: () => string,
): Classification {
  const { action, request } = sent;
  // An adapter makes its own requests, so there is no mapping to correct.
  if (profile.isTranslated === true)
    return attemptOutcome(profile, action, outcome).kind === 'ok' ? understood : nothing;
  const operation = profile.operations[action.kind];
  const bodyTemplate = operation?.body ?? null;
  if (outcome.kind === 'broken')
    return classifyBrokenConnection(outcome.why) ?? classifyFailure(request, bodyTemplate, printed());
  if (outcome.kind !== 'answer') return nothing;
  const { status, body, raw } = outcome;
  // Over gRPC, which has no raw text, 404 means a missing key.
  if (status === 404 && raw !== undefined) return { kind: 'no-route', why: message('no-route') };
  const attempt = attemptOutcome(profile, action, outcome);
  if (attempt.kind === 'ok' || (attempt.kind === 'noEffect' && attempt.decided)) return understood;
  if (attempt.kind === 'noEffect' && attempt.leader !== undefined) return elsewhere;
  const text = raw?.text ?? JSON.stringify(body ?? null);
  const isUnparsed = status === 400 && parseError.test(text);
  // The body reports a failure in a form that we know, so the request was understood.
  if (!isUnparsed && isObject(body) && meaningOf(profile, action.kind, body) !== null) return nothing;
  if (successStatuses.has(status) || operation?.statuses?.ok?.includes(status) === true)
    return plainTextOf(profile, action.kind, outcome) === undefined ? classifySuccess(sent, body) : nothing;
  if (operation?.statuses?.fail?.includes(status) === true) return nothing;
  if (status < 300)
    return mismatch(message('unlisted-status', { status }), {
      statuses: { ok: [status] },
    });
  if (status < 400) return classifyRedirect(request, operation?.path ?? '', raw?.location);
  switch (status) {
    case 403:
    case 421:
      return elsewhere;
    case 405:
    case 501:
      return { ...classifyMethodRejection(request, raw, profile.isOwnProto), isPlain: true };
    case 400:
    case 415:
    case 422:
      // Some programs use these statuses for temporary failures.
      if (transientReason.test(text)) return nothing;
      return classifyBodyRejection(sent, profile, missingFields(text));
    case 500:
      return classifyFailure(request, bodyTemplate, `${text}\n${printed()}`);
    default:
      return nothing;
  }
}

const transientReason =
  /leader|l[ií]der|primary|master|qu[oó]rum|majorit|mayor[ií]a|elect|elecci|ready|available|disponible|timeout|peer/i;

const parseError = /\bpars|unmarshal|decod|deserial|\bjson\b|\bstring\b/i;

/** Never suggest treating these statuses as success. */
const failureWord =
  /err|fail|fall|pend|reject|rechaz|out|\bno|abort|cancel|conflict|busy|queue|retry|deni|refus|unavail|invalid|partial|locked/i;

function mismatch(why: Phrase, fix?: OperationOverride): Rejection {
  return { kind: 'misfit', why, ...(fix && { fix }) };
}

/** Typed languages reject a number where they expect a string, often without naming the field. */
function classifyBodyRejection(
  { action }: SentRequest,
  profile: ApiProfile,
  missing: readonly string[],
): Rejection {
  const template = profile.operations[action.kind]?.body ?? null;
  const sendsNumber = valueFields.some((name) => JSON.stringify(template).includes(`"{${name}}"`));
  if (missing.length > 0 || !sendsNumber || profile.hasStringValues === true)
    return mismatch(message('body-rejected'), { body: bodyWithFields(template, missing) });
  return {
    ...mismatch(message('may-want-string')),
    mayWantStrings: true,
  };
}

function classifyMethodRejection(
  { method }: WireRequest,
  raw: RawResponse | undefined,
  isOwnProto = false,
): Rejection {
  if (raw === undefined)
    return mismatch(isOwnProto ? message('method-unimplemented') : message('service-lacks-method'));
  const other = /\b(GET|POST|PUT|PATCH|DELETE)\b/.exec(raw.allow ?? '')?.[1] as WireMethod | undefined;
  return mismatch(message('method-rejected', { method }), other && { method: other });
}

function classifyBrokenConnection(why: string): Rejection | null {
  const mismatch = { kind: 'misfit', isPlain: true } as const;
  switch (why) {
    case 'not an HTTP response':
      return { ...mismatch, why: message('speaks-no-http') };
    case 'an HTTP/2 response':
      return { ...mismatch, why: message('speaks-grpc'), transport: 'grpc' };
    case 'the response was not HTTP/2, which gRPC requires':
      return { ...mismatch, why: message('speaks-no-grpc'), transport: 'http' };
    default:
      return null;
  }
}

/** A handler that reads a field which the body lacks fails on every request. */
function classifyFailure({ body }: WireRequest, bodyTemplate: Json, text: string): Classification {
  const missing = missingFields(text).filter(
    (name) => isLikelyField(name) && !Object.hasOwn(fieldsOf(body), name),
  );
  if (missing.length === 0 || body === undefined) return nothing;
  const names = message('and', { parts: missing.map((name) => `'${name}'`) });
  return mismatch(message('body-lacks', { names }), {
    body: bodyWithFields(bodyTemplate, missing),
  });
}

function classifySuccess({ request, written }: SentRequest, body: Json | undefined): Classification {
  const { error = null, status } = fieldsOf(body);
  if (isError(error)) return nothing;
  if (request.method === 'GET' && written.some(({ value }) => value === withNumbers('read', body ?? null)))
    return mismatch(message('bare-value'), { result: '' });
  if (!isObject(body)) {
    const example = request.method === 'GET' ? '{"value": 1}' : '{}';
    return mismatch(message('needs-json-object', { example }));
  }
  if (status !== undefined && !isSuccess(status)) {
    const why = message('unlisted-body-status', { status: JSON.stringify(status) });
    return typeof status === 'string' && !failureWord.test(status) && !transientReason.test(status)
      ? mismatch(why, { answers: { ok: { status } } })
      : { ...mismatch(why), mayBeStarting: true };
  }
  const result = pathTo(
    body,
    written.map(({ value }) => value),
  );
  return mismatch(message('result-elsewhere'), result === null ? undefined : { result });
}

/** A redirect to another path is a mismatch. A redirect to the same path points to another node. */
function classifyRedirect({ path }: WireRequest, template: string, location = ''): Classification {
  const [requestedPath = ''] = path.split('?', 1);
  const target = location.replace(/^https?:\/\/[^/]*/, '').split('?', 1)[0] ?? '';
  if (target === '' || target === requestedPath) return elsewhere;
  const [templatePath = ''] = template.split('?', 1);
  const why = message('redirects', { target });
  return target === `${requestedPath}/`
    ? mismatch(why, { path: `${templatePath}/` })
    : { ...mismatch(why), mayBeStarting: true };
}
