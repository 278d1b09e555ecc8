/**
 * What an answer tells of a program's API: whether it knows such a request, and answers it in the form that was said of it;
 * and if not, what submission.json would have to say. Only what cannot mean anything else counts: a node that is busy, has
 * no leader yet or sends its clients to another node understands them. Pure.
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
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { OperationOverride } from '../../contract/submission.ts';
import type { RawAnswer, WireOutcome } from '../../contract/world.ts';
import type { SentRequest } from './conversation.ts';
import { bodyWithFields, isLikely, missingFields, pathTo } from './guesses.ts';

/** Why nothing was done: the request was not understood, or its answer is not. */
export interface Rejection {
  /** `no-route` is what somebody may also say who does not find a key. */
  readonly kind: 'no-route' | 'misfit';
  readonly why: string;
  /** It is no matter of what was written before. */
  readonly isPlain?: boolean;
  /** What `api.operations` would have to say of the operation, if that would mend it. */
  readonly mend?: OperationOverride;
  /** Another protocol that the program seems to speak. */
  readonly transport?: Transport;
}

/**
 * `understood`: the program knows the request. `elsewhere`: another node is to be asked. `nothing`: perhaps it is not
 * ready yet, or has a good reason.
 */
export type Classification =
  | { readonly kind: 'understood' }
  | { readonly kind: 'elsewhere' }
  | { readonly kind: 'nothing' }
  | Rejection;

const understood = { kind: 'understood' } as const;
const elsewhere = { kind: 'elsewhere' } as const;
const nothing = { kind: 'nothing' } as const;

/** `printed` gives the last lines that the node has printed. */
export function classify(
  asked: SentRequest,
  profile: ApiProfile,
  outcome: WireOutcome,
  printed: () => string,
): Classification {
  const { action, request } = asked;
  const operation = profile.operations[action.kind];
  const usualBody = operation?.body ?? null;
  if (outcome.kind === 'broken')
    return brokenReading(outcome.why) ?? failureReading(request, usualBody, printed());
  if (outcome.kind !== 'answer') return nothing;
  const { status, body, raw } = outcome;
  // Over gRPC, which has no raw text, that is no such key.
  if (status === 404 && raw !== undefined) return { kind: 'no-route', why: 'there is no such route' };
  const ended = attemptOutcome(profile, action, outcome);
  if (ended.kind === 'ok' || (ended.kind === 'noEffect' && ended.decided)) return understood;
  if (ended.kind === 'noEffect' && ended.leader !== undefined) return elsewhere;
  // It says by itself that it did not do it; it may have its reasons.
  if (isObject(body) && meaningOf(profile, action.kind, body) !== null) return nothing;
  const text = raw?.text ?? JSON.stringify(body ?? null);
  if (successStatuses.has(status) || operation?.statuses?.ok?.includes(status) === true)
    return successReading(asked, body);
  if (status < 300)
    return misfit(`${status} is no success, unless submission.json says so`, { statuses: { ok: [status] } });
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
      // Some programs refuse with these what they cannot do at the moment.
      if (namesReason.test(text)) return nothing;
      return misfit('the body is not the one that it expects', {
        body: bodyWithFields(usualBody, missingFields(text)),
      });
    case 500:
      return failureReading(request, usualBody, `${text}\n${printed()}`);
    default:
      return nothing;
  }
}

const namesReason =
  /leader|l[ií]der|primary|master|qu[oó]rum|majorit|mayor[ií]a|elect|elecci|ready|available|disponible|timeout|peer/i;

/** Nobody should be told to take these for a success. */
const soundsBad =
  /err|fail|fall|pend|reject|rechaz|out|\bno|abort|cancel|conflict|busy|queue|retry|deni|refus|unavail|invalid|partial|locked/i;

function misfit(why: string, mend?: OperationOverride): Rejection {
  return { kind: 'misfit', why, ...(mend && { mend }) };
}

function methodReading({ method }: WireRequest, raw: RawAnswer | undefined, isOwnProto = false): Rejection {
  if (raw === undefined)
    return misfit(
      isOwnProto
        ? 'its .proto has this method, but the process that clients ask does not serve it'
        : 'its service has no such method; "proto" in submission.json names a protocol of its own',
    );
  const other = /\b(GET|POST|PUT|PATCH|DELETE)\b/.exec(raw.allow ?? '')?.[1] as WireMethod | undefined;
  return misfit(`this route does not take ${method}`, other && { method: other });
}

function brokenReading(why: string): Rejection | null {
  const misread = { kind: 'misfit', isPlain: true } as const;
  switch (why) {
    case 'not an HTTP answer':
      return { ...misread, why: 'it does not speak HTTP' };
    case 'an answer in HTTP/2':
      return { ...misread, why: 'it seems to speak gRPC', transport: 'grpc' };
    case 'it answered, but not in HTTP/2, which gRPC requires':
      return { ...misread, why: 'it does not speak gRPC', transport: 'http' };
    default:
      return null;
  }
}

/** A handler that looks for a member which the body does not have fails whenever it is asked. */
function failureReading({ body }: WireRequest, usualBody: Json, text: string): Classification {
  const missing = missingFields(text).filter(
    (name) => isLikely(name) && !Object.hasOwn(fieldsOf(body), name),
  );
  if (missing.length === 0 || body === undefined) return nothing;
  const names = missing.map((name) => `'${name}'`).join(' and no ');
  return misfit(`it fails, because the body has no ${names}`, { body: bodyWithFields(usualBody, missing) });
}

function successReading({ request, written }: SentRequest, body: Json | undefined): Classification {
  const { error = null, status } = fieldsOf(body);
  if (isError(error)) return nothing;
  if (!isObject(body)) {
    const example = request.method === 'GET' ? '{"value": 1}' : '{}';
    return misfit(`an answer has to be a JSON object, such as ${example}`);
  }
  if (status !== undefined && !isSuccess(status))
    return misfit(
      `the status ${JSON.stringify(status)} is no success, unless submission.json says so`,
      typeof status === 'string' && !soundsBad.test(status) ? { answers: { ok: { status } } } : undefined,
    );
  const result = pathTo(
    body,
    written.map(({ value }) => value),
  );
  return misfit(
    'the answer does not hold the result where it is looked for',
    result === null ? undefined : { result },
  );
}

/** A path that is spelled a little differently; else a node that names another one. */
function redirectReading({ path }: WireRequest, template: string, location = ''): Classification {
  const [asked = ''] = path.split('?', 1);
  const target = location.replace(/^https?:\/\/[^/]*/, '').split('?', 1)[0] ?? '';
  if (target === '' || target === asked) return elsewhere;
  const [usual = ''] = template.split('?', 1);
  return misfit(`it sends to ${target}`, target === `${asked}/` ? { path: `${usual}/` } : undefined);
}
