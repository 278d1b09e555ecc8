/** `net.Socket` on a simulated byte stream. Node's own `http` and `http2` run on it, as they do on any duplex stream. */
import net, { isIP, type AddressInfo, type LookupFunction } from 'node:net';
import { Duplex } from 'node:stream';
import { message } from '../../../contract/messages/index.ts';
import type { Stream, StreamError, StreamEvents } from '../../sockets/sockets.ts';
import { allowType, codedError, requireNumber, requireType } from '../arguments.ts';
import { construct } from '../guestClass.ts';
import { guard } from '../unsupported.ts';
import { familyOf, hostKey, portOf, systemError, unmapped, type NetworkHost } from './host.ts';
import { IdleTimer } from './idleTimer.ts';
import type { Site } from '../source/tracer.ts';

type Done = (error?: Error | null) => void;

export interface SocketOptions {
  readonly port?: unknown;
  readonly host?: string | null;
  readonly path?: string | null;
  readonly timeout?: number;
  readonly lookup?: LookupFunction;
  readonly allowHalfOpen?: boolean;
  readonly signal?: AbortSignal;
  readonly highWaterMark?: number;
  readonly [other: string]: unknown;
}

/** What the kernel would know of a socket. */
interface Link {
  /** The order of creation within the guest. */
  readonly serial: number;
  readonly idle: IdleTimer;
  readonly release: () => void;
  stream: Stream | null;
  local: AddressInfo | undefined;
  remote: AddressInfo | undefined;
  /** The bytes that were written at the instant `burstUs`. */
  burstBytes: number;
  burstUs: number;
  resets: boolean;
}

export const linkKey = Symbol('link');

/** A real send buffer fills up. Without a limit, a program that writes until it is told to wait would never stop. */
const burstBytesMax = 2 ** 21;
const drainUs = 2000;

const isDuration = (ms: number): boolean => ms >= 0 && ms < Infinity;

export class Socket extends Duplex {
  declare [hostKey]: NetworkHost;
  declare [linkKey]: Link;
  declare connecting: boolean;
  declare bytesRead: number;
  declare bytesWritten: number;
  declare server: object | null;
  declare timeout: number | undefined;
  /** Set by Node's `http`. */
  declare parser: object | null | undefined;
  declare _httpMessage: object | null | undefined;
  declare _server: { _connections: number; _emitCloseIfDrained(): void } | null;

  static {
    guard(this.prototype, net.Socket.prototype, (name, socket) =>
      socket[hostKey].machine.unsupported(`net.Socket.${name}`),
    );
  }

  connect(...args: unknown[]): this {
    const [options, onConnect] = addressArguments(args);
    const host = this[hostKey];
    if (options.path) host.machine.unsupported(message('unix-sockets').text);
    if (options['localPort']) host.machine.unsupported(message('local-port').text);
    if (options.port === undefined)
      throw codedError(
        'ERR_MISSING_ARGS',
        'The "options" or "port" or "path" argument must be specified',
        TypeError,
      );
    requireType('options.port', options.port, 'number or string');
    const port = portOf(options.port);
    const name = options.host || 'localhost';
    requireType('options.host', name, 'string');
    if (onConnect !== undefined) this.once('connect', onConnect);
    if (this.destroyed) revive(this);
    else if (this.connecting || this[linkKey].stream !== null) {
      const error = systemError('connect', this.connecting ? 'EALREADY' : 'EISCONN');
      process.nextTick(() => this.destroy(error));
      return this;
    }
    this.connecting = true;
    this[linkKey].idle.refresh();
    const site = host.tracer.request();
    const resolved = (error: Error | null, address: string): void => {
      if (!this.connecting) return;
      if (isIP(name) === 0) this.emit('lookup', error, address, isIP(address), name);
      host.tracer.announce(site);
      if (error) this.destroy(error);
      else if (this.connecting) open(this, address, port);
    };
    if (options.lookup === undefined || isIP(name) !== 0) host.resolve(name, resolved);
    else
      options.lookup(name, { all: true }, (error, found) =>
        resolved(error, typeof found === 'string' ? found : (found?.[0]?.address ?? '')),
      );
    return this;
  }

  setTimeout(ms: number, onTimeout?: () => void): this {
    if (this.destroyed) return this;
    requireNumber('msecs', ms, isDuration);
    this.timeout = ms;
    this[linkKey].idle.set(ms);
    if (onTimeout !== undefined) this[ms === 0 ? 'off' : 'once']('timeout', onTimeout);
    return this;
  }

  address(): AddressInfo | object {
    return { ...this[linkKey].local };
  }

  get localAddress(): string | undefined {
    return this[linkKey].local?.address;
  }

  get localPort(): number | undefined {
    return this[linkKey].local?.port;
  }

  get localFamily(): string | undefined {
    return this[linkKey].local?.family;
  }

  get remoteAddress(): string | undefined {
    return this[linkKey].remote?.address;
  }

  get remotePort(): number | undefined {
    return this[linkKey].remote?.port;
  }

  get remoteFamily(): string | undefined {
    return this[linkKey].remote?.family;
  }

  get pending(): boolean {
    return this[linkKey].stream === null || this.connecting;
  }

  get bufferSize(): number {
    return this.writableLength;
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }

  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', () => this.destroy());
  }

  resetAndDestroy(): this {
    this[linkKey].resets = true;
    return this.connecting ? this.once('connect', () => this.destroy()) : this.destroy();
  }

  /** Segments are never held back, and a simulated process never exits for lack of work. */
  setNoDelay(): this {
    return this;
  }

  setKeepAlive(_?: boolean, delayMs = 0): this {
    // As in Node, this throws for what cannot be a number.
    Math.trunc(delayMs);
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  override _read(): void {}

  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    this._writev([{ chunk, encoding }], done);
  }

  override _writev(
    chunks: { chunk: Buffer | string; encoding: BufferEncoding }[],
    done: Done,
    site = siteOf(this),
  ): void {
    if (this.connecting) return whenConnected(this, () => this._writev(chunks, done, site), done);
    const link = this[linkKey];
    if (link.stream === null) return done(codedError('ERR_SOCKET_CLOSED', 'Socket is closed'));
    const { machine, tracer } = this[hostKey];
    tracer.announce(site);
    if (link.burstUs !== machine.monotonicUs()) link.burstBytes = 0;
    link.burstUs = machine.monotonicUs();
    for (const { chunk, encoding } of chunks) {
      // A copy, because the program may reuse its buffer.
      const bytes = typeof chunk === 'string' ? Buffer.from(chunk, encoding) : Buffer.from(chunk);
      this.bytesWritten += bytes.length;
      link.burstBytes += bytes.length;
      link.stream.write(bytes);
    }
    link.idle.refresh();
    if (link.burstBytes > burstBytesMax) machine.schedule(drainUs, done);
    else done();
  }

  override _final(done: Done): void {
    if (this.connecting) return void this.once('connect', () => this._final(done));
    const { stream } = this[linkKey];
    if (stream === null) return done();
    stream.end();
    this[hostKey].machine.schedule(0, done);
  }

  override _destroy(error: Error | null, done: Done): void {
    const link = this[linkKey];
    const { machine, releases } = this[hostKey];
    this.connecting = false;
    link.idle.set(0);
    link.stream?.[link.resets ? 'reset' : 'close']();
    link.stream = null;
    // As in Node, `close` follows in a later turn, so a program that reconnects on it lets time pass.
    machine.schedule(1, () => {
      if (this.destroyed) releases.delete(link.release);
      this.emit('close', Boolean(error));
    });
    done(error);
    if (this._server === null) return;
    this._server._connections--;
    this._server._emitCloseIfDrained();
  }
}

export function initializeSocket(socket: Socket, host: NetworkHost, options: SocketOptions = {}): void {
  for (const name of ['fd', 'handle', 'onread', 'blockList'])
    if (options[name] !== undefined) host.machine.unsupported(message('socket-option', { name }).text);
  allowType('options.keepAliveInitialDelay', options['keepAliveInitialDelay'], 'number');
  const { allowHalfOpen = false, signal, highWaterMark } = options;
  construct(Duplex, socket, { allowHalfOpen, signal, highWaterMark, emitClose: false, decodeStrings: false });
  socket[hostKey] = host;
  socket[linkKey] = {
    serial: host.socketsCreated++,
    idle: new IdleTimer(host.machine, () => socket.emit('timeout')),
    release: () => freeParser(socket),
    stream: null,
    local: undefined,
    remote: undefined,
    burstBytes: 0,
    burstUs: 0,
    resets: false,
  };
  socket.connecting = false;
  socket.bytesRead = socket.bytesWritten = 0;
  socket.server = socket._server = null;
  socket.on('end', refuseWrites);
}

/** Parses `options`, `path` or `port, host`, and a callback. */
export function addressArguments(args: readonly unknown[]): [SocketOptions, (() => void) | undefined] {
  const [first, second] = args;
  const last = args.at(-1);
  const callback = typeof last === 'function' ? (last as () => void) : undefined;
  if (typeof first === 'object' && first !== null) return [first as SocketOptions, callback];
  if (typeof first === 'string' && !(Number(first) >= 0)) return [{ path: first }, callback];
  const port = typeof first === 'function' ? undefined : first;
  return [{ port, host: typeof second === 'string' ? second : null }, callback];
}

/** Puts a socket on a stream. `prefix` is for the addresses of a dual-stack socket. */
export function attach(socket: Socket, stream: Stream, prefix = ''): void {
  const link = socket[linkKey];
  const [local, remote] = [stream.local, stream.remote].map(({ host, port }) => {
    const address = host.includes(':') ? host : prefix + host;
    return { address, family: familyOf(address), port };
  });
  Object.assign(link, { stream, local, remote });
  socket[hostKey].releases.add(link.release);
}

export function eventsOf(socket: Socket): StreamEvents {
  const link = socket[linkKey];
  return {
    connected() {
      socket.connecting = false;
      link.idle.refresh();
      socket.emit('connect');
      socket.emit('ready');
    },
    data(bytes) {
      link.idle.refresh();
      socket.bytesRead += bytes.length;
      socket.push(bytes);
    },
    end() {
      socket.push(null);
      socket.read(0);
    },
    error(code: StreamError) {
      const { address = '', port = 0 } = link.remote ?? {};
      if (!socket.connecting) return void socket.destroy(systemError('read', code));
      link.remote = undefined;
      socket.destroy(systemError('connect', code, { address, port }));
    },
  };
}

/** The program's code behind a write. */
function siteOf(socket: Socket): Site | undefined {
  const { tracer } = socket[hostKey];
  return (
    tracer.pinnedTo(socket._httpMessage ?? socket) ??
    (socket._server === null ? tracer.request() : tracer.response())
  );
}

function open(socket: Socket, address: string, port: number): void {
  const sockets = socket[hostKey].machine.sockets();
  attach(socket, sockets.connect({ host: unmapped(address), port }, eventsOf(socket)));
}

/** Programs reconnect by calling `connect` on a closed socket. */
function revive(socket: Socket): void {
  (socket as unknown as { _undestroy(): void })._undestroy();
  Reflect.deleteProperty(socket, 'write');
  socket.bytesRead = socket.bytesWritten = 0;
}

function whenConnected(socket: Socket, proceed: () => void, fail: Done): void {
  const onClose = (): void => {
    socket.off('connect', onConnect);
    const message = 'Socket closed before the connection was established';
    fail(codedError('ERR_SOCKET_CLOSED_BEFORE_CONNECTION', message));
  };
  const onConnect = (): void => {
    socket.off('close', onClose);
    proceed();
  };
  socket.once('connect', onConnect).once('close', onClose);
}

function refuseWrites(this: Socket): void {
  if (!this.allowHalfOpen) this.write = writeAfterEnd;
}

function writeAfterEnd(this: Socket, ...args: unknown[]): boolean {
  if (!this.writableEnded) return Socket.prototype.write.apply(this, args as [string, BufferEncoding]);
  const error = codedError('EPIPE', 'This socket has been ended by the other party');
  const callback = args.at(-1);
  if (typeof callback === 'function') process.nextTick(callback, error);
  this.destroy(error);
  return false;
}

/** An HTTP parser is never garbage collected. */
function freeParser(socket: Socket): void {
  if (!socket.parser) return;
  const common = process.getBuiltinModule('_http_common') as { freeParser(...args: unknown[]): void };
  common.freeParser(socket.parser, null, socket);
}
