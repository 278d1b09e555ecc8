/** One unary gRPC call: what is sent, and what its response means. The real and the simulated client share it. Pure. */
import { NotJson } from '../../nodes/host/grpc/messages.ts';
import { httpResponseOf, statuses } from '../../nodes/host/grpc/statuses.ts';
import { boundsProblem } from '../../nodes/host/jsonBounds.ts';
import type { Json } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { WireRequest } from '../contract/wire.ts';
import { responseBytesMax } from './responseParser.ts';

/** Encodes a method's requests and decodes its messages. */
export interface GrpcMethod {
  readonly request: (body: Json) => Buffer;
  /** Both throw if the message is malformed. */
  readonly decodeRequest: (message: Buffer) => Json;
  readonly decodeResponse: (message: Buffer) => Json;
}
/** Keyed by path. */
export type GrpcMethods = ReadonlyMap<string, GrpcMethod>;

/** Each message is prefixed with a compression flag and its length (gRPC over HTTP/2, "Length-Prefixed-Message"). */
export const prefixBytes = 5;
/** The error reported when an HTTP/1.1 server responds to the HTTP/2 preface. */
export const notHttp2 = 'the response was not HTTP/2, which gRPC requires';
export const tooLarge: WireOutcome = { kind: 'broken', why: `more than ${responseBytesMax} bytes` };

/** RFC 9113 §7. */
export const resetCodes = { none: 0, refusedStream: 7, cancel: 8 } as const;

export type Headers = Readonly<Record<string, unknown>>;

/** What a stream had received when it closed. */
export interface CallResponse {
  readonly head: Headers;
  readonly trailers: Headers | null;
  readonly chunks: readonly Buffer[];
  readonly resetCode: number | undefined;
}

/** The status is in the trailers, or in the headers if there is no message. `lost` judges a stream that ended without one. */
export function callOutcome(
  method: GrpcMethod,
  response: CallResponse,
  lost: (why: string) => WireOutcome,
): WireOutcome {
  const { head, chunks, resetCode } = response;
  const trailers = response.trailers ?? head;
  const status = numberOf(trailers['grpc-status']);
  if (status === null) {
    // REFUSED_STREAM guarantees that the request was not processed (RFC 9113 §8.7).
    if (resetCode === resetCodes.refusedStream) return { kind: 'refused' };
    const http = head[':status'];
    return http === undefined || Number(http) === 200
      ? lost(`the stream was closed without a status (code ${resetCode})`)
      : { kind: 'broken', why: `HTTP ${textOf(http)} is not a gRPC response` };
  }
  return status === statuses.OK ? success(method, Buffer.concat(chunks)) : errorOutcome(status, trailers);
}

function success(method: GrpcMethod, bytes: Buffer): WireOutcome {
  try {
    const body = method.decodeResponse(unframed(bytes));
    const reason = boundsProblem(body);
    return reason === null
      ? { kind: 'answer', status: 200, body }
      : { kind: 'broken', why: reason, isSuccess: true };
  } catch (error) {
    const why = error instanceof NotJson || error instanceof BadFrame ? error.message : 'a malformed message';
    return { kind: 'broken', why, isSuccess: true };
  }
}

/** The outcome for a status other than OK. */
function errorOutcome(status: number, trailers: Headers): WireOutcome {
  const { code, leader, context, session } = trailers;
  // The server enforced the deadline, which is the same as a timeout here.
  if (status === statuses.DEADLINE_EXCEEDED && code === undefined) return { kind: 'timeout' };
  const fields = Object.entries({ code, leader, context, session }).flatMap(([name, value]) =>
    typeof value === 'string' ? [[name, value] as const] : [],
  );
  const message = statusText(textOf(trailers['grpc-message'] ?? ''));
  return { kind: 'answer', ...httpResponseOf({ status, message, trailers: Object.fromEntries(fields) }) };
}

export function headersOf({ path, requestId }: WireRequest, timeoutMs: number): Record<string, string> {
  return {
    ':method': 'POST',
    ':path': path,
    'content-type': 'application/grpc',
    te: 'trailers',
    'grpc-timeout': `${Math.ceil(timeoutMs)}m`,
    'grpc-accept-encoding': 'identity',
    ...(requestId !== undefined && { 'request-id': requestId }),
  };
}

class BadFrame extends Error {
  override name = 'BadFrame';
}

export function framed(message: Buffer): Buffer {
  const frame = Buffer.alloc(prefixBytes + message.length);
  frame.writeUInt32BE(message.length, 1);
  message.copy(frame, prefixBytes);
  return frame;
}

/** Extracts the single message of a response. */
function unframed(bytes: Buffer): Buffer {
  if (bytes.length < prefixBytes) throw new BadFrame('the server returned OK without a message');
  if (bytes[0] !== 0) throw new BadFrame('the response is compressed, but no compression was requested');
  if (bytes.readUInt32BE(1) !== bytes.length - prefixBytes)
    throw new BadFrame('the response has a wrong length prefix or more than one message');
  return bytes.subarray(prefixBytes);
}

function numberOf(value: unknown): number | null {
  return typeof value === 'string' && /^\d{1,3}$/.test(value) ? Number(value) : null;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Status messages are percent-encoded. */
export function statusText(text: string): string {
  return orElse(() => decodeURIComponent(text), text);
}
