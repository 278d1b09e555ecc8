/**
 * Node's own `http2`, without TLS, on simulated sockets. It continues its work in real immediates, which the simulator
 * waits for, so only its timers and what it reads from the clock are replaced.
 */
import type { EventEmitter } from 'node:events';
import type * as Http2 from 'node:http2';
import type { Socket as RealSocket } from 'node:net';
import { constants } from 'node:os';
import { Duplex, Writable } from 'node:stream';
import { promisify } from 'node:util';
import { message } from '../../../contract/messages/index.ts';
import { symbolOf } from '../guestClass.ts';
import { hostKey, type NetworkHost } from './host.ts';
import { IdleTimer } from './idleTimer.ts';
import { connect, listen } from './net.ts';
import { Socket } from './socket.ts';

type Call = (...args: unknown[]) => unknown;
type Timed = Http2.Http2Session | Http2.Http2Stream;
/** The socket through which Node's native code uses a JavaScript stream. */
type Bridge = RealSocket & { readonly stream: Duplex; doWrite: Call };

/** Loaded on first use, because few programs need it. */
const real = (): typeof Http2 => process.getBuiltinModule('node:http2');
const addressFields = ['local', 'remote'].flatMap((end) => [`${end}Address`, `${end}Port`, `${end}Family`]);
/** The limit on cancelled streams is a rate in real time. */
const unlimitedResets = { streamResetBurst: 2 ** 30, streamResetRate: 2 ** 30 };
const ignore = (): boolean => false;

let BridgeClass: (new (stream: Duplex) => Bridge) | undefined;

export function createHttp2(host: NetworkHost): Record<string, unknown> {
  function createServer(...args: unknown[]): Http2.Http2Server {
    const options = { ...(args.find((one) => typeof one === 'object') as object), ...unlimitedResets };
    const onRequest = args.find((one) => typeof one === 'function') as (() => void) | undefined;
    const server = Object.assign(real().createServer(options as object, onRequest), {
      [hostKey]: host,
      listen,
    });
    return server.on('session', (session) => {
      adoptSession(host, session);
      const { timeout = 0 } = server as { timeout?: number };
      if (timeout > 0) session.setTimeout(timeout);
    });
  }

  function connectTo(authority: string | URL, ...rest: unknown[]): Http2.ClientHttp2Session {
    host.machine.awaitImmediates();
    const options = (rest.find((one) => typeof one === 'object') ?? {}) as Http2.ClientSessionOptions;
    const createConnection = (url: URL, all: Http2.SessionOptions): Duplex => {
      if (options.createConnection !== undefined) return bridge(options.createConnection(url, all));
      if ((url.protocol || options.protocol) !== 'http:') host.machine.unsupported(message('http2-tls').text);
      const name = (url.hostname || url.host).replace(/^\[|\]$/g, '');
      return bridge(connect(host, { port: url.port || 80, host: name, ...options }));
    };
    const onConnect = rest.find((one) => typeof one === 'function') as (() => void) | undefined;
    const session = real().connect(authority, { ...options, createConnection }, onConnect);
    adoptSession(host, session);
    return session;
  }

  const connectAsync = (authority: string | URL, options?: object): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const session = connectTo(authority, options, () => resolve(session.off('error', reject)));
      session.once('error', reject);
    });
  const { getDefaultSettings, getPackedSettings, getUnpackedSettings } = real();
  const { Http2ServerRequest, Http2ServerResponse } = real();
  return {
    ...{
      getDefaultSettings,
      getPackedSettings,
      getUnpackedSettings,
      Http2ServerRequest,
      Http2ServerResponse,
    },
    createServer,
    connect: Object.assign(connectTo, { [promisify.custom]: connectAsync }),
  };
}

/** Node would make the bridge itself, but would take it to be connected already. */
function bridge(stream: Duplex): Duplex {
  if (!(stream instanceof Socket) || !stream.connecting) return stream;
  BridgeClass ??= findBridgeClass();
  const bridged = Object.assign(new BridgeClass(stream), { connecting: true });
  stream.once('connect', () => Object.assign(bridged, { connecting: false }).emit('connect'));
  return bridged;
}

/** Node does not export it. */
function findBridgeClass(): new (stream: Duplex) => Bridge {
  const createConnection = (): Duplex => new Duplex({ read: ignore, write: (_, __, done) => done() });
  const session = real().connect('http://localhost', { createConnection }).on('error', ignore);
  const { constructor } = Object.getPrototypeOf(session.socket) as { constructor: new () => Bridge };
  session.destroy();
  return constructor;
}

function adoptSession(host: NetworkHost, session: Http2.Http2Session): void {
  const { machine, releases, tracer } = host;
  machine.awaitImmediates();
  const bridged = Reflect.get(session, keyOf(host, session, 'socket')) as Bridge;
  const socket = bridged.stream;
  for (const name of addressFields)
    Object.defineProperty(bridged, name, { get: (): unknown => Reflect.get(socket, name) });
  if (socket instanceof Socket) bridged.address = () => socket.address();
  refuseWritesDuringShutdown(bridged);
  useVirtualTimeout(host, session);
  useVirtualPing(host, session);

  const streams = new Set<Http2.Http2Stream>();
  const adoptStream = <Stream extends Http2.Http2Stream>(stream: Stream): Stream => {
    streams.add(stream.once('close', () => streams.delete(stream)));
    useVirtualTimeout(host, stream);
    if ('respond' in stream) adoptResponses(host, socket, stream as unknown as Record<string, Call>);
    return stream;
  };
  session.prependListener('stream', adoptStream);
  if ('request' in session) {
    const client = session as Http2.ClientHttp2Session;
    const request = client.request.bind(client);
    client.request = (...args) => {
      tracer.pin(socket, tracer.request(pathIn(args[0])));
      return adoptStream(request(...args));
    };
  }

  // An open stream is never garbage collected. Closing it must not run the code of a guest that has ended.
  const release = (): void => {
    for (const emitter of [session, socket, ...streams] as EventEmitter[]) emitter.emit = ignore;
    for (const stream of streams)
      Reflect.set(stream, '_writableState', Reflect.get(new Writable(), '_writableState'));
    Reflect.set(socket, '_server', null);
    bridged.on('error', ignore).destroy();
    session.destroy();
  };
  releases.add(release);
  session.once('close', () => releases.delete(release));
}

/** A closing session may still answer a frame. A real socket fails that write, whereas the bridge would fail an assertion. */
function refuseWritesDuringShutdown(bridged: Bridge): void {
  const shutdown = symbolOf(bridged, 'kCurrentShutdownRequest');
  if (shutdown === undefined) return;
  const write = bridged.doWrite.bind(bridged);
  bridged.doWrite = (...args) =>
    Reflect.get(bridged, shutdown) === null ? write(...args) : -constants.errno.EPIPE;
}

function keyOf({ machine }: NetworkHost, holder: object, name: string): symbol {
  return symbolOf(holder, name) ?? machine.unsupported(`node:http2 of Node ${process.version}`);
}

/** Node calls `refresh` on whatever is in its timer's field. */
function useVirtualTimeout(host: NetworkHost, timed: Timed): void {
  const key = keyOf(host, timed, 'timeout');
  clearTimeout(Reflect.get(timed, key) as NodeJS.Timeout);
  const timer = new IdleTimer(host.machine, () => (timed as unknown as { _onTimeout(): void })._onTimeout());
  Reflect.set(timed, key, timer);
  timed.setTimeout = (ms: number, onTimeout?: () => void): Timed => {
    timer.set(timed.destroyed ? 0 : ms);
    if (onTimeout !== undefined) (timed as EventEmitter)[ms === 0 ? 'off' : 'once']('timeout', onTimeout);
    return timed;
  };
}

/** Node takes the default payload and the duration from the real clock. */
function useVirtualPing({ machine }: NetworkHost, session: Http2.Http2Session): void {
  const ping = session.ping.bind(session) as Call;
  session.ping = (...args: unknown[]): boolean => {
    const [sentUs, callback] = [machine.monotonicUs(), args.pop()];
    if (typeof callback !== 'function') return ping(...args, callback) as boolean;
    const payload = Buffer.alloc(8);
    payload.writeDoubleLE(sentUs);
    return ping(args[0] ?? payload, (error: Error | null, _: number, echoed: Buffer) => {
      if (session.emit === ignore) return;
      if (error) (callback as Call)(error);
      else (callback as Call)(null, (machine.monotonicUs() - sentUs) / 1000, echoed);
    }) as boolean;
  };
}

function adoptResponses(host: NetworkHost, socket: Duplex, stream: Record<string, Call>): void {
  const { respond } = stream;
  stream['respond'] = (given, options) => {
    const { sendDate = true } = (options ?? {}) as { sendDate?: boolean };
    host.tracer.pin(socket, host.tracer.response());
    return respond?.call(stream, sendDate ? withDate(given, host.date()) : given, options);
  };
  for (const name of ['respondWithFile', 'respondWithFD', 'pushStream'])
    stream[name] = () => host.machine.unsupported(`Http2Stream.${name}`);
}

function withDate(headers: unknown, date: string): unknown {
  if (!Array.isArray(headers)) {
    const fields = (headers ?? {}) as { date?: unknown };
    return { ...fields, date: fields.date ?? date };
  }
  const list: readonly unknown[] = headers;
  return list.some((name, at) => at % 2 === 0 && /^date$/i.test(String(name)))
    ? list
    : [...list, 'date', date];
}

/** A request's headers are an object, or a list in which names and values alternate. */
function pathIn(headers: Http2.OutgoingHttpHeaders | readonly string[] = {}): unknown {
  if (!Array.isArray(headers)) return (headers as Http2.OutgoingHttpHeaders | null)?.[':path'];
  return headers.find((_, at) => at % 2 === 1 && headers[at - 1] === ':path');
}
