/** `node:dgram` on simulated datagrams, without broadcast or multicast. */
import dgram, { type SocketOptions } from 'node:dgram';
import { EventEmitter } from 'node:events';
import type { AddressInfo } from 'node:net';
import { message } from '../../../contract/messages/index.ts';
import { allowType, codedError, isUint32, requireNumber, requireType } from '../arguments.ts';
import { guard, refuseArguments, refuseOptions } from '../unsupported.ts';
import type { DatagramSocket, SocketAddress } from '../../sockets/sockets.ts';
import { familyOf, portOf, systemError, unmapped, type NetworkHost } from './host.ts';
import { addressArguments } from './socket.ts';

type Sent = (error: Error | null, bytes?: number) => void;
type Options = SocketOptions | SocketOptions['type'];
type Lookup = (
  name: string,
  family: number,
  done: (error: Error | null | undefined, address: string) => void,
) => void;

/** The largest payload of an IPv4 datagram. */
const bytesMax = 65_507;
/** Linux's default. */
const bufferBytes = 212_992;
const broadcast = message('udp-broadcast');
const groupMethods = [
  ...['addMembership', 'dropMembership', 'addSourceSpecificMembership', 'dropSourceSpecificMembership'],
  ...['setMulticastInterface', 'setMulticastLoopback', 'setMulticastTTL'],
];

class UdpSocket extends EventEmitter {
  readonly type: string;
  readonly #host: NetworkHost;
  readonly #options: Options;
  #state: 'unbound' | 'binding' | 'bound' | 'closed' = 'unbound';
  #bound: DatagramSocket | undefined;
  #address = '';
  #peer: AddressInfo | 'connecting' | undefined;
  /** Calls that wait for the socket to be bound. */
  #waiting: (() => void)[] = [];

  static {
    guard(this.prototype, dgram.Socket.prototype, (name, socket) =>
      socket.#host.machine.unsupported(`dgram.Socket.${name}`),
    );
  }

  constructor(host: NetworkHost, options: Options, onMessage?: () => void) {
    super();
    const { type, signal } = (Object(options) === options ? options : { type: options }) as SocketOptions;
    if (type !== 'udp4' && type !== 'udp6')
      throw codedError(
        'ERR_SOCKET_BAD_TYPE',
        'Bad socket type specified. Valid types are: udp4, udp6',
        TypeError,
      );
    const { lookup, recvBufferSize, sendBufferSize } = Object(options) as SocketOptions;
    allowType('lookup', lookup, 'function');
    allowType('options.signal', signal, 'AbortSignal');
    for (const size of [recvBufferSize, sendBufferSize]) requireNumber('buffer size', size || 0, isUint32);
    this.type = type;
    this.#host = host;
    this.#options = options;
    refuseOptions(host.machine, 'dgram.Socket', options, ['receiveBlockList', 'sendBlockList']);
    if (onMessage !== undefined) this.on('message', onMessage);
    signal?.addEventListener('abort', () => this.#state !== 'closed' && this.close());
    for (const name of groupMethods) Reflect.set(this, name, () => host.machine.unsupported('UDP multicast'));
  }

  bind(...args: unknown[]): this {
    this.#checkRunning();
    if (this.#state !== 'unbound') throw codedError('ERR_SOCKET_ALREADY_BOUND', 'Socket is already bound');
    const [options, onListening] = addressArguments(args);
    if (options['fd'] !== undefined) this.#host.machine.unsupported(message('bind-descriptor').text);
    const port = portOf(options.port ?? 0);
    const name = (options['address'] as string | undefined) ?? options.host;
    if (onListening !== undefined) this.once('listening', onListening);
    this.#state = 'binding';
    this.#lookUp(name || (this.type === 'udp4' ? '0.0.0.0' : '::'), (error, address) => {
      if (this.#state === 'closed') return;
      const sockets = this.#host.machine.sockets();
      const bound = error ?? sockets.bind(port, (bytes, from) => this.#receive(bytes, from));
      if (bound === 'EADDRINUSE')
        refuseOptions(this.#host.machine, 'dgram.Socket', this.#options, [
          'reuseAddr',
          'reusePort',
          'ipv6Only',
        ]);
      const waiting = this.#waiting.splice(0);
      if (typeof bound === 'string' || 'message' in bound) {
        this.#state = 'unbound';
        return void this.emit('error', error ?? systemError('bind', 'EADDRINUSE', { address, port }));
      }
      [this.#state, this.#bound, this.#address] = ['bound', bound, address];
      bound.receiveAt([unmapped(address)]);
      this.emit('listening');
      for (const proceed of waiting) proceed();
    });
    return this;
  }

  connect(given: unknown, ...rest: unknown[]): void {
    const port = portOf(given, 1);
    if (this.#peer !== undefined) throw codedError('ERR_SOCKET_DGRAM_IS_CONNECTED', 'Already connected');
    if (typeof rest[0] !== 'function') allowType('address', rest[0], 'string');
    const [{ host }, onConnect] = addressArguments([port, ...rest]);
    this.#peer = 'connecting';
    this.#resolve(host, (error, address) => {
      this.#peer = error === null ? { address, family: familyOf(address), port } : undefined;
      if (error !== null) return onConnect ? (onConnect as Sent)(error) : void this.emit('error', error);
      if (onConnect !== undefined) this.once('connect', onConnect);
      this.emit('connect');
    });
  }

  disconnect(): void {
    this.remoteAddress();
    this.#peer = undefined;
  }

  send(message: unknown, ...rest: unknown[]): void {
    this.#checkRunning();
    const done = typeof rest.at(-1) === 'function' ? (rest.pop() as Sent) : undefined;
    const peer = typeof this.#peer === 'object' ? this.#peer : undefined;
    const hasRange = peer === undefined ? Boolean(rest[2] || rest[3]) : typeof rest[1] === 'number';
    const whole = Buffer.concat([message].flat().map(bytesOf));
    const bytes = hasRange ? partOf(whole, ...(rest.splice(0, 2) as [number, number])) : whole;
    if (peer !== undefined && rest[0]) throw codedError('ERR_SOCKET_DGRAM_IS_CONNECTED', 'Already connected');
    const port = peer?.port ?? portOf(rest[0], 1);
    requireType('address', rest[1] ?? '', 'string');
    const site = this.#host.tracer.response();
    this.#resolve(peer?.address ?? (rest[1] as string | undefined), (error, address) => {
      if (error !== null) return done ? done(error) : void this.emit('error', error);
      if (/^(2(2[4-9]|3\d)\.|ff)|\.255$/i.test(address)) this.#host.machine.unsupported(broadcast.text);
      if (bytes.length > bytesMax) return done?.(systemError('send', 'EMSGSIZE', { address, port }));
      this.#host.tracer.announce(site);
      this.#bound?.send(bytes, { host: unmapped(address), port });
      // In a later turn, so that a program that sends from the callback lets time pass.
      if (done !== undefined) this.#host.machine.schedule(1, () => done(null, bytes.length));
      if (peer !== undefined) this.#reportIfUnreachable({ host: unmapped(address), port });
    });
  }

  close(onClose?: () => void): this {
    this.#checkRunning();
    if (onClose !== undefined) this.once('close', onClose);
    if (this.#waiting.length > 0) this.#waiting.push(() => this.close());
    else {
      this.#state = 'closed';
      this.#bound?.close();
      process.nextTick(() => this.emit('close'));
    }
    return this;
  }

  address(): AddressInfo {
    this.#checkRunning();
    if (this.#bound === undefined) throw systemError('getsockname', 'EBADF');
    return this.#host.realm.adopt({
      address: this.#address,
      family: familyOf(this.#address),
      port: this.#bound.port,
    });
  }

  remoteAddress(): AddressInfo {
    if (typeof this.#peer !== 'object') throw codedError('ERR_SOCKET_DGRAM_NOT_CONNECTED', 'Not connected');
    return this.#host.realm.adopt({ ...this.#peer });
  }

  /** Only sending to a broadcast address is rejected. Buffers are unbounded, and there are no routers. */
  setBroadcast(): void {}

  setRecvBufferSize(size: number): void {
    if (!isUint32(size))
      throw codedError('ERR_SOCKET_BAD_BUFFER_SIZE', 'Buffer size must be a positive integer', TypeError);
    if (size >= 2 ** 31) refuseArguments(this.#host.machine, 'dgram.Socket');
  }

  setSendBufferSize(size: number): void {
    this.setRecvBufferSize(size);
  }

  setTTL(ttl: number): number {
    requireType('ttl', ttl, 'number');
    if (!(ttl >= 1 && ttl < 256)) throw systemError('setTTL', 'EINVAL');
    return ttl;
  }

  getRecvBufferSize(): number {
    return bufferBytes;
  }

  getSendBufferSize(): number {
    return bufferBytes;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  #receive(bytes: Buffer, { host, port }: SocketAddress): void {
    if (typeof this.#peer === 'object' && this.#peer.port !== port) return;
    const address = this.type === 'udp6' ? `::ffff:${host}` : host;
    const from = { address, family: familyOf(address), port, size: bytes.length };
    // A copy, because a duplicate of this datagram has the same bytes.
    this.emit('message', Buffer.from(bytes), this.#host.realm.adopt(from));
  }

  #reportIfUnreachable(to: SocketAddress): void {
    const { machine } = this.#host;
    if (!machine.sockets().isUnreachable(to)) return;
    machine.schedule(1, () => {
      if (this.#state !== 'closed') this.emit('error', systemError('recvmsg', 'ECONNREFUSED'));
    });
  }

  /** Binds the socket first, if need be. */
  #resolve(name: string | null | undefined, done: (error: Error | null, address: string) => void): void {
    const proceed = (): void =>
      this.#lookUp(name || (this.type === 'udp4' ? '127.0.0.1' : '::1'), (error, address) => {
        if (this.#state !== 'closed') done(error, address);
      });
    if (this.#state === 'unbound') this.bind();
    if (this.#state === 'bound') proceed();
    else this.#waiting.push(proceed);
  }

  #lookUp(name: string, done: (error: Error | null, address: string) => void): void {
    const lookup = Reflect.get(Object(this.#options), 'lookup') as Lookup | undefined;
    if (lookup === undefined) this.#host.resolve(name, done);
    else lookup(name, this.type === 'udp4' ? 4 : 6, (error, address) => done(error ?? null, address));
  }

  #checkRunning(): void {
    if (this.#state === 'closed') throw codedError('ERR_SOCKET_DGRAM_NOT_RUNNING', 'Not running');
  }
}

function partOf(whole: Buffer, offset: number, length: number): Buffer {
  const [from, to] = [offset >>> 0, (offset >>> 0) + (length >>> 0)];
  if (to <= whole.length) return whole.subarray(from, to);
  throw codedError('ERR_BUFFER_OUT_OF_BOUNDS', 'The range is outside of buffer bounds', RangeError);
}

function bytesOf(part: unknown): Uint8Array {
  if (typeof part === 'string') return Buffer.from(part);
  if (ArrayBuffer.isView(part)) return new Uint8Array(part.buffer, part.byteOffset, part.byteLength);
  const message =
    'The "buffer" argument must be of type string or an instance of Buffer, TypedArray, or DataView';
  throw codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export function createDgram(host: NetworkHost): Record<string, unknown> {
  class Socket extends UdpSocket {
    constructor(options: Options, onMessage?: () => void) {
      super(host, options, onMessage);
    }
  }
  return {
    Socket,
    createSocket: (options: Options, onMessage?: () => void) => new Socket(options, onMessage),
  };
}
