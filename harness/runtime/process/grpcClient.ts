/**
 * The harness's gRPC client. It uses `node:http2` because gRPC libraries reconnect and retry on their own,
 * which hides whether a failed request may have arrived. Here connections open on demand and each call is
 * sent once.
 *
 * A request's path names the method, such as `/ordeal.KeyValue/Read`, and its body holds the message fields.
 * Other paths (membership changes) go over HTTP on the same port. The caller supplies the methods
 * (clientFor.ts).
 */
import { connect, constants, type ClientHttp2Session, type ClientHttp2Stream } from 'node:http2';
import { NotJson } from '../../../nodes/host/grpc/messages.ts';
import { httpResponseOf, statuses } from '../../../nodes/host/grpc/statuses.ts';
import { boundsProblem } from '../../../nodes/host/jsonBounds.ts';
import type { Json } from '../../base/json.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { orElse } from '../../base/orElse.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import { responseBytesMax } from './responseParser.ts';
import { HttpClient } from './httpClient.ts';
import type { Endpoint, NodeClient } from './nodeClient.ts';

/** Encodes a method's requests and decodes its responses. */
export interface GrpcMethod {
  readonly request: (body: Json) => Buffer;
  /** Throws if the message is malformed. */
  readonly decodeResponse: (message: Buffer) => Json;
}
/** Keyed by path. */
export type GrpcMethods = ReadonlyMap<string, GrpcMethod>;

/** Each message is prefixed with a compression flag and its length (gRPC over HTTP/2, "Length-Prefixed-Message"). */
const prefixBytes = 5;
/** The error reported when an HTTP/1.1 server responds to the HTTP/2 preface. */
const notHttp2 = 'the response was not HTTP/2, which gRPC requires';

export class GrpcClient implements NodeClient {
  private readonly methods: GrpcMethods;
  private readonly connections = new Map<string, Connection>();
  private readonly http = new HttpClient();

  constructor(methods: GrpcMethods) {
    this.methods = methods;
  }

  /** All calls to a node share one connection. */
  send(endpoint: Endpoint, request: WireRequest, timeoutMs: number): Promise<WireOutcome> {
    const method = this.methods.get(request.path);
    if (method === undefined) return this.http.send(endpoint, request, timeoutMs);
    const message = framed(method.request(request.body ?? {}));
    return this.connectionTo(endpoint).call(method, request, message, timeoutMs);
  }

  close(): void {
    for (const connection of [...this.connections.values()]) connection.close();
    this.http.close();
  }

  private connectionTo({ host, port }: Endpoint): Connection {
    const key = `${host}:${port}`;
    const open = this.connections.get(key);
    if (open?.isUsable === true) return open;
    const connection: Connection = new Connection(`http://${key}`, () => {
      if (this.connections.get(key) === connection) this.connections.delete(key);
    });
    this.connections.set(key, connection);
    return connection;
  }
}

class Connection {
  private readonly session: ClientHttp2Session;
  private hasConnected = false;
  /** Set when the server's SETTINGS frame arrives. */
  private speaksHttp2 = false;
  private error: string | null = null;

  constructor(url: string, onClosed: () => void) {
    this.session = connect(url);
    this.session.on('connect', () => (this.hasConnected = true));
    this.session.on('remoteSettings', () => (this.speaksHttp2 = true));
    this.session.on('error', (error: NodeJS.ErrnoException) => (this.error = error.code ?? error.message));
    this.session.on('close', onClosed);
  }

  /** False after a GOAWAY or an error. */
  get isUsable(): boolean {
    return !this.session.closed && !this.session.destroyed;
  }

  close(): void {
    this.session.destroy();
  }

  call(method: GrpcMethod, request: WireRequest, message: Buffer, timeoutMs: number): Promise<WireOutcome> {
    return new Promise((resolve) => {
      const stream = this.session.request(headersOf(request, timeoutMs), { endStream: false });
      const call = new Call(stream, method, {
        // A request that fails before the connection opens cannot have reached the node.
        lost: (why, error) => (this.hasConnected ? this.broken(why, error) : { kind: 'refused' }),
        resolve,
      });
      call.start(message, timeoutMs);
    });
  }

  /** The stream reports the error before the connection does. */
  private broken(why: string, error: string | undefined): WireOutcome {
    const isNotHttp2 = !this.speaksHttp2 && error === 'ERR_HTTP2_ERROR';
    return { kind: 'broken', why: isNotHttp2 ? notHttp2 : (this.error ?? why) };
  }
}

interface CallEvents {
  /** The outcome of a call whose connection was lost. */
  readonly lost: (why: string, error: string | undefined) => WireOutcome;
  readonly resolve: (outcome: WireOutcome) => void;
}

type Headers = Readonly<Record<string, unknown>>;

/** One unary call. The status is in the trailers, or in the headers if there is no message. */
class Call {
  private readonly stream: ClientHttp2Stream;
  private readonly method: GrpcMethod;
  private readonly events: CallEvents;
  private readonly chunks: Buffer[] = [];
  private bytes = 0;
  private head: Headers = {};
  private trailers: Headers | null = null;
  private error: string | undefined;
  private timer: NodeJS.Timeout | undefined;
  private isDone = false;

  constructor(stream: ClientHttp2Stream, method: GrpcMethod, events: CallEvents) {
    this.stream = stream;
    this.method = method;
    this.events = events;
  }

  start(message: Buffer, timeoutMs: number): void {
    const { stream } = this;
    this.timer = setTimeout(() => this.cancel({ kind: 'timeout' }), timeoutMs);
    stream.on('response', (headers) => (this.head = headers));
    stream.on('trailers', (headers: Headers) => (this.trailers = headers));
    stream.on('data', (chunk: Buffer) => this.onData(chunk));
    stream.on('error', (error: NodeJS.ErrnoException) => (this.error = error.code));
    stream.on('close', () => this.finish(this.outcome()));
    stream.end(message);
  }

  private onData(chunk: Buffer): void {
    this.bytes += chunk.length;
    if (this.bytes <= responseBytesMax) this.chunks.push(chunk);
    else this.cancel({ kind: 'broken', why: `more than ${responseBytesMax} bytes` });
  }

  /** Cancels the call. */
  private cancel(outcome: WireOutcome): void {
    this.finish(outcome);
    this.stream.close(constants.NGHTTP2_CANCEL);
  }

  private finish(outcome: WireOutcome): void {
    if (this.isDone) return;
    this.isDone = true;
    clearTimeout(this.timer);
    this.events.resolve(outcome);
  }

  /** The outcome once the stream has closed. */
  private outcome(): WireOutcome {
    const { head, stream } = this;
    const trailers: Headers = this.trailers ?? head;
    const status = numberOf(trailers['grpc-status']);
    if (status === null) {
      // REFUSED_STREAM guarantees that the request was not processed (RFC 9113 §8.7).
      if (stream.rstCode === constants.NGHTTP2_REFUSED_STREAM) return { kind: 'refused' };
      const http = head[':status'];
      return http === undefined || http === 200
        ? this.events.lost(`the stream was closed without a status (code ${stream.rstCode})`, this.error)
        : { kind: 'broken', why: `HTTP ${textOf(http)} is not a gRPC response` };
    }
    return status === statuses.OK ? this.success() : errorOutcome(status, trailers);
  }

  private success(): WireOutcome {
    try {
      const body = this.method.decodeResponse(unframed(Buffer.concat(this.chunks)));
      const reason = boundsProblem(body);
      return reason === null ? { kind: 'answer', status: 200, body } : { kind: 'broken', why: reason };
    } catch (error) {
      const why =
        error instanceof NotJson || error instanceof BadFrame ? error.message : 'a malformed message';
      return { kind: 'broken', why };
    }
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
  const message = decoded(textOf(trailers['grpc-message'] ?? ''));
  return { kind: 'answer', ...httpResponseOf({ status, message, trailers: Object.fromEntries(fields) }) };
}

function headersOf({ path, requestId }: WireRequest, timeoutMs: number): Record<string, string> {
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

function framed(message: Buffer): Buffer {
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
function decoded(text: string): string {
  return orElse(() => decodeURIComponent(text), text);
}
