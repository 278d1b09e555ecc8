/**
 * Classifies a response as evidence about a program's API, and suggests a fix where it shows a mismatch. Only
 * unambiguous responses count: a node that is busy, has no leader yet or redirects the client has understood
 * the request. Pure.
 */
import type { Transport } from '../../../nodes/kernel/transport.ts';
import {
  fieldsOf,
  isObject,
  type Json,
  type WireMethod,
  type WireRequest,
} from '../../../nodes/kernel/wire.ts';
import { meaningOf } from '../../client/answers.ts';
import { attemptOutcome, isError, isSuccess, successStatuses } from '../../client/outcome.ts';
import { valueFields } from '../../client/profile.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { OperationOverride } from '../../contract/submission.ts';
import type { RawAnswer, WireOutcome } from '../../contract/world.ts';
import type { SentRequest } from './conversation.ts';
import { bodyWithFields, isLikely, missingFields, pathTo } from './guesses.ts';

/** The program did not understand the request, or we do not understand its response. */
export interface Rejection {
  /** `no-route` may also be how the program reports a missing key. */
  readonly kind: 'no-route' | 'misfit';
  readonly why: string;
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
  asked: SentRequest,
  profile: ApiProfile,
  outcome: WireOutcome,
  printed: () => string,
): Classification {
  const { action, request } = asked;
  // An adapter makes its own requests, so there is no mapping to correct.
  if (profile.isTranslated === true)
    return attemptOutcome(profile, action, outcome).kind === 'ok' ? understood : nothing;
  const operation = profile.operations[action.kind];
  const bodyTemplate = operation?.body ?? null;
  if (outcome.kind === 'broken')
    return brokenReading(outcome.why) ?? failureReading(request, bodyTemplate, printed());
  if (outcome.kind !== 'answer') return nothing;
  const { status, body, raw } = outcome;
  // Over gRPC, which has no raw text, 404 means a missing key.
  if (status === 404 && raw !== undefined) return { kind: 'no-route', why: 'the route does not exist' };
  const ended = attemptOutcome(profile, action, outcome);
  if (ended.kind === 'ok' || (ended.kind === 'noEffect' && ended.decided)) return understood;
  if (ended.kind === 'noEffect' && ended.leader !== undefined) return elsewhere;
  const text = raw?.text ?? JSON.stringify(body ?? null);
  const isUnparsed = status === 400 && namesParsing.test(text);
  // The body reports a failure in a form that we know, so the request was understood.
  if (!isUnparsed && isObject(body) && meaningOf(profile, action.kind, body) !== null) return nothing;
  if (successStatuses.has(status) || operation?.statuses?.ok?.includes(status) === true)
    return successReading(asked, body);
  if (operation?.statuses?.fail?.includes(status) === true) return nothing;
  if (status < 300)
    return misfit(`${status} does not count as success unless submission.json lists it`, {
      statuses: { ok: [status] },
    });
  if (status < 400) return redirectReading(request, operation?.path ?? '', raw?.location);
  switch (status) {
    case 403:
    case 421:
      return elsewhere;
    case 405:
    case 501:
      return { ...methodReading(request, raw, profile.isOwnProto), isPlain: true };
    case 400:
    case 415:
    case 422:
      // Some programs use these statuses for temporary failures.
      if (namesReason.test(text)) return nothing;
      return bodyReading(asked, profile, missingFields(text));
    case 500:
      return failureReading(request, bodyTemplate, `${text}\n${printed()}`);
    default:
      return nothing;
  }
}

const namesReason =
  /leader|l[ií]der|primary|master|qu[oó]rum|majorit|mayor[ií]a|elect|elecci|ready|available|disponible|timeout|peer/i;

const namesParsing = /\bpars|unmarshal|decod|deserial|\bjson\b|\bstring\b/i;

/** Never suggest treating these statuses as success. */
const soundsBad =
  /err|fail|fall|pend|reject|rechaz|out|\bno|abort|cancel|conflict|busy|queue|retry|deni|refus|unavail|invalid|partial|locked/i;

function misfit(why: string, fix?: OperationOverride): Rejection {
  return { kind: 'misfit', why, ...(fix && { fix }) };
}

/** Typed languages reject a number where they expect a string, often without naming the field. */
function bodyReading({ action }: SentRequest, profile: ApiProfile, missing: readonly string[]): Rejection {
  const template = profile.operations[action.kind]?.body ?? null;
  const sendsNumber = valueFields.some((name) => JSON.stringify(template).includes(`"{${name}}"`));
  if (missing.length > 0 || !sendsNumber || profile.hasStringValues === true)
    return misfit('the program rejected the request body', { body: bodyWithFields(template, missing) });
  return {
    ...misfit('the program rejected the request body; it may expect the value as a string'),
    mayWantStrings: true,
  };
}

function methodReading({ method }: WireRequest, raw: RawAnswer | undefined, isOwnProto = false): Rejection {
  if (raw === undefined)
    return misfit(
      isOwnProto
        ? 'the .proto file declares this method, but the process that clients connect to does not implement it'
        : 'the service has no such method; if the program has its own .proto file, set "proto" in submission.json',
    );
  const other = /\b(GET|POST|PUT|PATCH|DELETE)\b/.exec(raw.allow ?? '')?.[1] as WireMethod | undefined;
  return misfit(`this route does not accept ${method}`, other && { method: other });
}

function brokenReading(why: string): Rejection | null {
  const misread = { kind: 'misfit', isPlain: true } as const;
  switch (why) {
    case 'not an HTTP response':
      return { ...misread, why: 'the program does not speak HTTP' };
    case 'an HTTP/2 response':
      return { ...misread, why: 'the program seems to speak gRPC', transport: 'grpc' };
    case 'the response was not HTTP/2, which gRPC requires':
      return { ...misread, why: 'the program does not speak gRPC', transport: 'http' };
    default:
      return null;
  }
}

/** A handler that reads a field which the body lacks fails on every request. */
function failureReading({ body }: WireRequest, bodyTemplate: Json, text: string): Classification {
  const missing = missingFields(text).filter(
    (name) => isLikely(name) && !Object.hasOwn(fieldsOf(body), name),
  );
  if (missing.length === 0 || body === undefined) return nothing;
  const names = missing.map((name) => `'${name}'`).join(' and ');
  return misfit(`the handler failed because the request body is missing ${names}`, {
    body: bodyWithFields(bodyTemplate, missing),
  });
}

function successReading({ request, written }: SentRequest, body: Json | undefined): Classification {
  const { error = null, status } = fieldsOf(body);
  if (isError(error)) return nothing;
  if (!isObject(body)) {
    const example = request.method === 'GET' ? '{"value": 1}' : '{}';
    return misfit(`the response must be a JSON object, such as ${example}`);
  }
  if (status !== undefined && !isSuccess(status)) {
    const why = `the status ${JSON.stringify(status)} does not count as success unless submission.json lists it`;
    return typeof status === 'string' && !soundsBad.test(status) && !namesReason.test(status)
      ? misfit(why, { answers: { ok: { status } } })
      : { ...misfit(why), mayBeStarting: true };
  }
  const result = pathTo(
    body,
    written.map(({ value }) => value),
  );
  return misfit(
    'the result is not in the expected field of the response',
    result === null ? undefined : { result },
  );
}

/** A redirect to another path is a mismatch. A redirect to the same path points to another node. */
function redirectReading({ path }: WireRequest, template: string, location = ''): Classification {
  const [asked = ''] = path.split('?', 1);
  const target = location.replace(/^https?:\/\/[^/]*/, '').split('?', 1)[0] ?? '';
  if (target === '' || target === asked) return elsewhere;
  const [usual = ''] = template.split('?', 1);
  const why = `the program redirects to ${target}`;
  return target === `${asked}/`
    ? misfit(why, { path: `${usual}/` })
    : { ...misfit(why), mayBeStarting: true };
}
