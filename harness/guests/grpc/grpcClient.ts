/**
 * Ordeal's gRPC client in virtual time. Like the real one (../../runtime/process/grpcClient.ts), it opens one connection per node
 * on demand, sends each call once, and uses HTTP for paths that are not methods.
 */
import type { WireOutcome } from '../../contract/runtime.ts';
import type { WireRequest } from '../../contract/wire.ts';
import {
  callOutcome,
  framed,
  headersOf,
  notHttp2,
  resetCodes,
  tooLarge,
  type GrpcMethod,
  type GrpcMethods,
  type Headers,
} from '../../wire/grpcCall.ts';
import { responseBytesMax } from '../../wire/responseParser.ts';
import type { Scheduler } from '../../simulator/scheduler.ts';
import type { NodeAddress } from '../sockets/addresses.ts';
import { VirtualHttpClient, type VirtualClient } from '../sockets/httpClient.ts';
import type { Sockets, Stream, StreamError, StreamEvents } from '../sockets/sockets.ts';
import {
  encodeFrame,
  FrameReader,
  initialWindow,
  payloadBytesMax,
  preface,
  settingIds,
  windowMax,
  type Frame,
} from '../../wire/http2Frames.ts';
import type { Header } from '../../wire/hpack.ts';

type Done = (outcome: WireOutcome) => void;

export class VirtualGrpcClient implements VirtualClient {
  private readonly sockets: Sockets;
  private readonly scheduler: Pick<Scheduler, 'after'>;
  private readonly methods: GrpcMethods;
  private readonly http: VirtualHttpClient;
  private readonly connections = new Map<string, Connection>();

  constructor(sockets: Sockets, scheduler: Pick<Scheduler, 'after'>, methods: GrpcMethods) {
    this.sockets = sockets;
    this.scheduler = scheduler;
    this.methods = methods;
    this.http = new VirtualHttpClient(sockets, scheduler);
  }

  /** Throws EncodingError if the body does not fit the method. */
  send(to: NodeAddress, request: WireRequest, timeoutMs: number, done: Done): void {
    const method = this.methods.get(request.path);
    if (method === undefined) return this.http.send(to, request, timeoutMs, done);
    const message = framed(method.request(request.body ?? {}));
    const headers = {
      ':scheme': 'http',
      ':authority': `${to.host}:${to.port}`,
      ...headersOf(request, timeoutMs),
    };
    const call = new Call(method, Object.entries(headers), message, done);
    const connection = this.connectionTo(to);
    connection.start(call);
    this.scheduler.after(Math.max(1, Math.round(timeoutMs * 1000)), () =>
      connection.cancel(call, { kind: 'timeout' }),
    );
  }

  private connectionTo(to: NodeAddress): Connection {
    const key = `${to.address}:${to.port}`;
    const open = this.connections.get(key);
    if (open?.isUsable === true) return open;
    const connection = new Connection(this.sockets, to);
    this.connections.set(key, connection);
    return connection;
  }
}

class Call {
  readonly method: GrpcMethod;
  readonly headers: readonly Header[];
  readonly done: Done;
  /** 0 while the call waits for the server to allow another stream. */
  stream = 0;
  unsent: Buffer;
  /** What the call has sent, less what the server has allowed beyond the initial window. */
  debt = 0;
  head: Headers | null = null;
  trailers: Headers | null = null;
  readonly chunks: Buffer[] = [];
  bytes = 0;

  constructor(method: GrpcMethod, headers: readonly Header[], message: Buffer, done: Done) {
    this.method = method;
    this.headers = headers;
    this.unsent = message;
    this.done = done;
  }

  /** `error` is that of the connection, if it has one. */
  outcome(resetCode: number, error?: string): WireOutcome {
    const response = { head: this.head ?? {}, trailers: this.trailers, chunks: this.chunks, resetCode };
    return callOutcome(this.method, response, (why) => ({ kind: 'broken', why: error ?? why }));
  }
}

/** The largest windows, so that a response never waits for a round trip. */
const opening = Buffer.concat([
  preface,
  encodeFrame({
    kind: 'settings',
    stream: 0,
    values: new Map([
      [settingIds.enablePush, 0],
      [settingIds.initialWindow, windowMax],
    ]),
    isAck: false,
  }),
  encodeFrame({ kind: 'window', stream: 0, increment: windowMax - initialWindow }),
]);

class Connection implements StreamEvents {
  /** False after a GOAWAY or an error. */
  isUsable = true;
  private readonly socket: Stream;
  private readonly reader = new FrameReader();
  /** In the order of starting. */
  private readonly calls = new Set<Call>();
  private readonly streams = new Map<number, Call>();
  private nextStream = 1;
  private speaksHttp2 = false;
  private streamsMax = Infinity;
  private streamWindow = initialWindow;
  private window = initialWindow;
  /** Received bytes that the server has not been given credit for. */
  private consumed = 0;

  constructor(sockets: Sockets, { address, port }: NodeAddress) {
    this.socket = sockets.connect({ host: address, port }, this);
    this.socket.write(opening);
  }

  start(call: Call): void {
    this.calls.add(call);
    this.transmit();
  }

  /** Does nothing if the call has finished. */
  cancel(call: Call, outcome: WireOutcome): void {
    if (!this.calls.has(call)) return;
    if (call.stream !== 0) this.write({ kind: 'reset', stream: call.stream, code: resetCodes.cancel });
    this.finish(call, outcome);
    this.transmit();
  }

  data(bytes: Buffer): void {
    let frames: readonly Frame[];
    try {
      frames = this.reader.push(bytes);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      const why = this.speaksHttp2 ? 'ERR_HTTP2_ERROR' : notHttp2;
      return this.close(() => ({ kind: 'broken', why }));
    }
    for (const frame of frames)
      if (frame.stream === 0) this.onConnectionFrame(frame);
      else this.onStreamFrame(frame);
    this.transmit();
  }

  end(): void {
    this.close((call) => call.outcome(resetCodes.cancel));
  }

  error(code: StreamError): void {
    // A request that fails before the connection opens cannot have reached the node.
    this.close((call) =>
      code === 'ECONNRESET' ? call.outcome(resetCodes.cancel, code) : { kind: 'refused' },
    );
  }

  private onConnectionFrame(frame: Frame): void {
    if (frame.kind === 'window') this.window += frame.increment;
    else if (frame.kind === 'ping' && !frame.isAck) this.write({ ...frame, isAck: true });
    else if (frame.kind === 'settings' && !frame.isAck) {
      this.speaksHttp2 = true;
      this.streamsMax = frame.values.get(settingIds.streamsMax) ?? this.streamsMax;
      this.streamWindow = frame.values.get(settingIds.initialWindow) ?? this.streamWindow;
      this.write({ ...frame, values: new Map(), isAck: true });
    } else if (frame.kind === 'goAway') {
      this.isUsable = false;
      // The server promises that it has not processed later streams (RFC 9113 §6.8).
      for (const call of this.calls)
        if (call.stream === 0 || call.stream > frame.lastStream) this.finish(call, { kind: 'refused' });
    }
  }

  private onStreamFrame(frame: Frame): void {
    if (frame.kind === 'data') this.consume(frame.bytes.length);
    const call = this.streams.get(frame.stream);
    if (call === undefined) return;
    if (frame.kind === 'window') call.debt -= frame.increment;
    else if (frame.kind === 'reset') this.finish(call, call.outcome(frame.code));
    else if (frame.kind === 'headers')
      call[call.head === null ? 'head' : 'trailers'] = Object.fromEntries(frame.headers);
    else if (frame.kind === 'data') {
      call.chunks.push(frame.bytes);
      call.bytes += frame.bytes.length;
      if (call.bytes > responseBytesMax) return this.cancel(call, tooLarge);
    }
    if (!('isLast' in frame) || !frame.isLast) return;
    // A server may answer before it has the whole request.
    if (call.unsent.length > 0) this.cancel(call, call.outcome(resetCodes.none));
    else this.finish(call, call.outcome(resetCodes.none));
  }

  private consume(bytes: number): void {
    this.consumed += bytes;
    if (this.consumed < windowMax / 2) return;
    this.write({ kind: 'window', stream: 0, increment: this.consumed });
    this.consumed = 0;
  }

  /** Sends whatever the server's limits allow. */
  private transmit(): void {
    if (!this.isUsable && this.calls.size === 0) this.socket.close();
    for (const call of this.calls) {
      if (call.stream === 0) {
        if (this.streams.size >= this.streamsMax) return;
        call.stream = this.nextStream;
        this.nextStream += 2;
        this.streams.set(call.stream, call);
        this.write({ kind: 'headers', stream: call.stream, headers: call.headers, isLast: false });
      }
      for (let size = this.sendable(call); size > 0; size = this.sendable(call)) {
        const bytes = call.unsent.subarray(0, size);
        call.unsent = call.unsent.subarray(size);
        call.debt += size;
        this.window -= size;
        this.write({ kind: 'data', stream: call.stream, bytes, isLast: call.unsent.length === 0 });
      }
    }
  }

  private sendable({ unsent, debt }: Call): number {
    return Math.min(unsent.length, payloadBytesMax, this.window, this.streamWindow - debt);
  }

  private write(frame: Frame): void {
    this.socket.write(encodeFrame(frame));
  }

  private finish(call: Call, outcome: WireOutcome): void {
    this.calls.delete(call);
    this.streams.delete(call.stream);
    call.done(outcome);
  }

  private close(outcomeOf: (call: Call) => WireOutcome): void {
    this.isUsable = false;
    this.socket.close();
    for (const call of this.calls) this.finish(call, outcomeOf(call));
  }
}
