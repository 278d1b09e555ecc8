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
import type { WireRequest } from '../../contract/wire.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import {
  callOutcome,
  framed,
  headersOf,
  notHttp2,
  tooLarge,
  type GrpcMethod,
  type GrpcMethods,
  type Headers,
} from '../../wire/grpcCall.ts';
import { responseBytesMax } from '../../wire/responseParser.ts';
import { HttpClient } from './httpClient.ts';
import type { ClientProtocol } from './capture/clientCapture.ts';
import type { Endpoint, NodeClient } from './nodeClient.ts';

export class GrpcClient implements NodeClient {
  private readonly methods: GrpcMethods;
  private readonly connections = new Map<string, Connection>();
  private readonly http = new HttpClient();

  constructor(methods: GrpcMethods) {
    this.methods = methods;
  }

  protocolOf({ path }: WireRequest): ClientProtocol {
    return this.methods.has(path) ? 'grpc' : 'http';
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

/** One unary call. */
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
    else this.cancel(tooLarge);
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
    const { head, trailers, chunks, stream } = this;
    const response = { head, trailers, chunks, resetCode: stream.rstCode };
    return callOutcome(this.method, response, (why) => this.events.lost(why, this.error));
  }
}
