/**
 * Why an operation failed. A history stores this as one string that starts with a code: a fixed tag, or the status of
 * the response. The tags are part of the stored format and never change. What follows a code is free text. Grading
 * searches it for a program's complaints about the machine or the toolchain (harness/grading/blame).
 */
import type { Json } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import type { Op } from './event.ts';

/** The errors that have no status. */
export type ClientError =
  | { readonly code: 'timeout' }
  /** The request was not sent. */
  | { readonly code: 'refused'; readonly why?: string | undefined }
  /** The connection ended after the request may have been sent. */
  | { readonly code: 'broken'; readonly why: string }
  /** The call succeeded, but its result could not be decoded or recorded. */
  | { readonly code: 'unusable'; readonly why: string }
  /** A user's operation threw. `why` is in the words of its library. */
  | { readonly code: 'thrown'; readonly why: string }
  /** A user's operation rejected the request in its own words, or the history is another tool's. */
  | { readonly code: 'rejected'; readonly why: string };

export type OperationError = ClientError | { readonly code: 'status'; readonly status: number };

const timeoutTag = 'timeout';
const refusedTag = 'connection refused';
const prefixes = {
  refused: 'cannot connect: ',
  broken: 'connection broken: ',
  thrown: 'client error: ',
  unusable: 'unusable response: ',
  rejected: 'rejected: ',
};

export function encodeError(error: ClientError): string {
  if (error.code === 'timeout') return timeoutTag;
  if (error.code === 'rejected' && !needsTag(error.why)) return error.why;
  return error.why === undefined ? refusedTag : prefixes[error.code] + error.why;
}

/** A rejection is stored in its own words, unless they would be read as another code. They may pass on an error status. */
function needsTag(why: string): boolean {
  const read = decodeError(why);
  if (read.code === 'status') return read.status < 300;
  return read.code !== 'rejected' || read.why !== why;
}

export function decodeError(stored: string = ''): OperationError {
  if (stored === timeoutTag) return { code: 'timeout' };
  if (stored.toLowerCase().startsWith(refusedTag)) return { code: 'refused' };
  for (const code of ['refused', 'broken', 'thrown', 'unusable', 'rejected'] as const)
    if (stored.startsWith(prefixes[code])) return { code, why: stored.slice(prefixes[code].length) };
  if (/^\d{3}\b/.test(stored)) return { code: 'status', status: Number(stored.slice(0, 3)) };
  return { code: 'rejected', why: stored };
}

/** The error of a user's conditional operation whose precondition failed. */
export function returnedFalse(kind: string): string {
  return `${kind} returned false`;
}

/** Marks a read in which an adapter took the output of the program's own client for a missing key. */
export const printedMissing = 'the client printed that the key is missing';

/** The error of a built-in database's cas that did not find the `expected` value. Stored histories have this form. */
export function notHeld(key: string, expected: Json): string {
  return `${key} does not hold ${JSON.stringify(expected)}`;
}

/** Why the built-in G-counter rejects a negative amount. Stored histories have this text. */
export const cannotDecrement = 'a g-counter cannot be decremented';

/** The error of a lookup that got a success status, and a body that rejects it. Stored histories have this form. */
export function rejectionInBody(status: number, body: string): string {
  return `${status} rejected with ${body}`;
}

export function isRejectionInBody(stored: string): boolean {
  return /^\d{3} rejected with /.test(stored);
}

/** The `code` of the error that an adapter throws for a reply that it does not know. The error's `reply` has the text. */
export const unknownReplyCode = 'UNKNOWN_REPLY';

const replyLengthMax = 200;

/**
 * How such an error is stored, after the tag or status of its outcome. The adapters of release 1.0.0 throw this text. `quote`
 * replaces only a reply that does not fit, since any line of it may hide a violation.
 */
export function unknownReply(reply: string, quote: string = reply): string {
  const text = reply.length > replyLengthMax ? quote : reply;
  return `unknown reply ${JSON.stringify(text.slice(0, replyLengthMax))}`;
}

/** A response as an error quotes it. */
export interface QuotedReply {
  readonly text: string;
  /** Its end may be missing. */
  readonly isCut: boolean;
}

/** The reply that an adapter did not know. An empty one is none: the node closed the connection. */
export function unknownReplyIn(stored: string = ''): QuotedReply | undefined {
  const found =
    /^(?:503 |client error: |connection broken: )unknown reply "((?:[^"\\…]|\\[^u…]|\\u\w{4})+)("?)/.exec(
      stored,
    );
  if (found === null) return undefined;
  const text = orElse(() => JSON.parse(`"${found[1]!}"`) as string, found[1]!);
  return { text, isCut: found[2] === '' || text.length >= replyLengthMax };
}

/** The body of a successful response that reported no failure, but had no result where one was expected. */
export function unreadBodyIn(stored: string = ''): QuotedReply | undefined {
  const [, text] = /^2\d\d (?:without the result: |with (?!\{|error: |status ))([^]+)/.exec(stored) ?? [];
  return text === undefined ? undefined : { text, isCut: text.endsWith('…') };
}

/** Whether the node responded with one of these statuses. */
export function hasStatus(stored: string | undefined, ...statuses: readonly number[]): boolean {
  const error = decodeError(stored);
  return error.code === 'status' && statuses.includes(error.status);
}

/** For a protocol without statuses, such as Maelstrom's, whose client makes them up. */
export function withoutStatus(stored: string): string {
  return stored.replace(/^\d{3} /, '');
}

/** An exception may come from a driver that lost its connection, so it proves no response, whatever it says. */
const provesResponse: Readonly<Record<OperationError['code'], boolean>> = {
  timeout: false,
  refused: false,
  broken: false,
  thrown: false,
  unusable: true,
  rejected: true,
  status: true,
};

/** Whether nothing shows that a response arrived. */
export function isUnanswered(stored: string | undefined): boolean {
  return !provesResponse[decodeError(stored).code];
}

/** Whether a client would see this error if the program's handler threw an exception. */
export function isCrashSymptom(stored: string | undefined): boolean {
  const { code } = decodeError(stored);
  return code === 'broken' || code === 'thrown' || hasStatus(stored, 500);
}

/**
 * Whether this event completes a cas that found another value. Jepsen records that without an error, and Maelstrom with
 * the name of its code.
 */
export function foundAnotherValue({ type, f, key = '', value, error, refusal }: Op): boolean {
  if (type !== 'fail' || f !== 'cas') return false;
  return (
    refusal !== undefined ||
    error === undefined ||
    hasStatus(error, 409, 412) ||
    error === returnedFalse('cas') ||
    (Array.isArray(value) && error === notHeld(key, value[0] as Json)) ||
    error.includes('precondition-failed')
  );
}

/**
 * Whether the system answered that the operation's condition was false, as for a taken lock. That is service, and no failure.
 * Histories of earlier releases have no `refusal`.
 */
export function wasRefused(completion: Op): boolean {
  const { type, f, error, refusal } = completion;
  if (type !== 'fail' || refusal !== undefined) return refusal !== undefined;
  return (
    foundAnotherValue(completion) ||
    error === returnedFalse(f) ||
    (f === 'acquire' && hasStatus(error, 409)) ||
    isRefusedDecrement(completion)
  );
}

/** A counter that only grows refuses every decrement, and a bounded one those that would take it below its bound. */
function isRefusedDecrement({ f, value, error }: Op): boolean {
  if (f !== 'add' || typeof value !== 'number' || value >= 0) return false;
  return hasStatus(error, 409) || error === `400 ${cannotDecrement}`;
}
