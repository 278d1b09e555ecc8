/** A TCP socket, on a stream of the simulated network. */
import type { SocketAddress, Stream, StreamEvents } from '../../sockets/sockets.ts';
import { ByteQueue, noBytes } from '../descriptors/byteQueue.ts';
import { anyEvent, POLL, readable, writable } from '../descriptors/openFile.ts';
import { errno } from '../errors.ts';
import { decodeAddress, decodeDestination, encodeAddress, wildcardOf } from './inetAddress.ts';
import type { Listener, Network } from './network.ts';
import { SOCK, Socket } from './socket.ts';
import { TCP_STATE } from './tcpInfo.ts';
import { windowsOf, type Window } from './window.ts';

export class TcpSocket extends Socket implements Listener {
  local: SocketAddress;
  private readonly network: Network;
  private readonly received = new ByteQueue();
  private stream: Stream | undefined;
  private incoming: Window | undefined;
  private outgoing: Window | undefined;
  private state: 'unconnected' | 'connecting' | 'connected' | 'failed' = 'unconnected';
  /** Whether `connect` has yet to report how the attempt ended. */
  private owesResult = false;
  private hasPeerEnded = false;
  private hasReadEnded = false;
  private hasWriteEnded = false;

  constructor(network: Network, family: number) {
    super(family, SOCK.STREAM);
    this.network = network;
    this.local = { host: wildcardOf(family), port: 0 };
  }

  /** One of `TCP_STATE`. Acknowledgements take no time, so the states that wait for one do not occur. */
  get protocolState(): number {
    if (this.backlog !== undefined) return TCP_STATE.LISTEN;
    if (this.state === 'connecting') return TCP_STATE.SYN_SENT;
    if (this.state !== 'connected') return TCP_STATE.CLOSE;
    if (this.hasPeerEnded) return this.hasWriteEnded ? TCP_STATE.CLOSE : TCP_STATE.CLOSE_WAIT;
    return this.hasWriteEnded ? TCP_STATE.FIN_WAIT2 : TCP_STATE.ESTABLISHED;
  }

  localAddress(): Buffer {
    return this.encode(this.stream?.local ?? this.local);
  }

  remoteAddress(): Buffer | undefined {
    return this.state === 'connected' ? this.encode(this.stream!.remote) : undefined;
  }

  override acceptedAddress(): Buffer {
    return this.encode(this.stream!.remote);
  }

  bind(bytes: Buffer): number {
    const { tcp } = this.network;
    const address = decodeAddress(bytes);
    if (this.local.port !== 0 || this.state !== 'unconnected') return -errno.EINVAL;
    if (!this.network.isOwn(address.host)) return -errno.EADDRNOTAVAIL;
    if (tcp.isTaken(this, address) || this.network.isReserved(this, address)) return -errno.EADDRINUSE;
    this.network.boundStreams.add(this);
    this.local = address;
    if (address.port !== 0) return 0;
    // The network picks ports only for listeners.
    this.local = { ...address, port: tcp.join(this, address).port };
    tcp.leave(this);
    return 0;
  }

  override listen(): number {
    if (this.state !== 'unconnected') return -errno.EINVAL;
    if (this.backlog !== undefined) return 0;
    this.local = { ...this.local, port: this.network.tcp.join(this, this.local).port };
    this.backlog = [];
    return 0;
  }

  onConnection(stream: Stream): StreamEvents {
    const socket = new TcpSocket(this.network, this.family);
    socket.stream = stream;
    const { toServer, toClient } = windowsOf(stream.remote);
    socket.attach(toServer, toClient);
    socket.state = 'connected';
    socket.readTimeoutNs = this.readTimeoutNs;
    socket.writeTimeoutNs = this.writeTimeoutNs;
    for (const [name, value] of this.options) socket.options.set(name, value);
    this.backlog!.push(socket);
    this.arrived(readable);
    return socket.streamEvents();
  }

  connect(address: Buffer): number {
    if (this.state === 'connecting') return -errno.EALREADY;
    if (this.owesResult) return this.finishConnecting();
    if (this.state !== 'unconnected' || this.backlog !== undefined) return -errno.EISCONN;
    this.stream = this.network.sockets.connect(
      decodeDestination(address),
      this.streamEvents(),
      this.local.port,
    );
    const { toServer, toClient } = windowsOf(this.stream.local);
    this.attach(toClient, toServer);
    this.state = 'connecting';
    this.owesResult = true;
    return -errno.EINPROGRESS;
  }

  events(): number {
    if (this.backlog !== undefined) return this.backlog.length > 0 ? readable : 0;
    switch (this.state) {
      case 'unconnected':
        return writable | POLL.HUP;
      case 'connecting':
        return 0;
      case 'failed':
        return readable | writable | POLL.RDHUP | POLL.HUP | (this.error === 0 ? 0 : POLL.ERR);
      case 'connected': {
        const output = this.outgoing!.hasRoom || this.hasWriteEnded ? writable : 0;
        if (this.hasReadEnded) return readable | output | POLL.RDHUP | (this.hasWriteEnded ? POLL.HUP : 0);
        return output | (this.received.length > 0 ? readable : 0);
      }
    }
  }

  override read(length: number, isPeek = false): Buffer | number {
    if (this.received.length > 0 || this.hasReadEnded) {
      const bytes = this.received.take(length, isPeek);
      if (!isPeek) this.incoming?.consume(bytes.length);
      return bytes;
    }
    if (this.error !== 0) return -this.takeError();
    if (this.state === 'unconnected') return -errno.ENOTCONN;
    return this.state === 'failed' ? noBytes : -errno.EAGAIN;
  }

  write(bytes: Buffer): number {
    if (this.state === 'connecting') return -errno.EAGAIN;
    if (this.state !== 'connected' || this.hasWriteEnded) return -(this.takeError() || errno.EPIPE);
    const count = this.outgoing!.reserve(bytes.length);
    this.stream!.write(bytes.subarray(0, count));
    return count === 0 && bytes.length > 0 ? -errno.EAGAIN : count;
  }

  override unreadBytes(): number {
    return this.received.length;
  }

  override shutdown(endsReading: boolean, endsWriting: boolean): number {
    if (this.backlog !== undefined) {
      if (endsReading) this.stopListening();
    } else if (this.state === 'connected') {
      this.hasReadEnded ||= endsReading;
      this.hasWriteEnded ||= endsWriting;
      if (endsWriting) this.stream!.end();
    } else return -errno.ENOTCONN;
    this.notify(anyEvent);
    return 0;
  }

  protected override close(): void {
    this.network.boundStreams.delete(this);
    if (this.backlog !== undefined) return this.stopListening();
    const isAbortive = this.isOn('SO_LINGER') && this.options.get('SO_LINGER')!.readInt32LE(4) === 0;
    // RFC 2525, 2.17: the peer must learn that its data was not read.
    if (isAbortive || this.received.length > 0) this.stream?.reset();
    else this.stream?.close();
    this.detach();
  }

  private attach(incoming: Window, outgoing: Window): void {
    this.incoming = incoming;
    this.outgoing = outgoing;
    incoming.hasReader = true;
    outgoing.onRoom = (): void => this.network.post(() => this.arrived(writable));
    this.network.windows.add(incoming);
  }

  private detach(): void {
    if (this.incoming === undefined) return;
    this.incoming.abandon();
    this.network.windows.delete(this.incoming);
  }

  private stopListening(): void {
    this.network.tcp.leave(this);
    for (const waiting of this.backlog as TcpSocket[]) {
      waiting.stream!.reset();
      waiting.detach();
    }
    this.backlog = undefined;
  }

  /** After a failure, the socket can be used for another attempt. */
  private finishConnecting(): number {
    this.owesResult = false;
    if (this.state === 'connected') return 0;
    this.stream!.close();
    this.detach();
    this.stream = undefined;
    this.hasPeerEnded = false;
    this.hasReadEnded = false;
    this.state = 'unconnected';
    return -(this.takeError() || errno.ECONNABORTED);
  }

  private streamEvents(): StreamEvents {
    return {
      connected: () => {
        this.state = 'connected';
        this.arrived(writable);
      },
      data: (bytes) => {
        this.received.push(bytes);
        this.arrived(readable);
      },
      end: () => {
        this.hasPeerEnded = true;
        this.hasReadEnded = true;
        this.arrived(anyEvent);
      },
      error: (code) => {
        this.state = 'failed';
        this.error = this.hasReadEnded ? errno.EPIPE : errno[code];
        this.arrived(anyEvent);
      },
    };
  }

  private arrived(events: number): void {
    this.notify(events);
    this.network.wake();
  }

  /** The network gives the connecting end an IPv4 address even if it has connected to `::1`. */
  private encode({ host, port }: SocketAddress): Buffer {
    const isOverIpv6 = this.stream?.local.host === '::1' || this.stream?.remote.host === '::1';
    return encodeAddress(this.family, { host: isOverIpv6 ? '::1' : host, port });
  }
}
