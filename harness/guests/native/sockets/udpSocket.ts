/** A UDP socket on the simulated network. */
import { isLoopback, isWildcard } from '../../sockets/addresses.ts';
import type { DatagramSocket, SocketAddress } from '../../sockets/sockets.ts';
import { noBytes } from '../descriptors/byteQueue.ts';
import { anyEvent, POLL, readable, writable } from '../descriptors/openFile.ts';
import { errno, refuseCall } from '../errors.ts';
import { decodeAddress, decodeDestination, encodeAddress, wildcardOf } from './inetAddress.ts';
import { answerQuery, nameServer } from './nameServer.ts';
import type { Network, Receiver } from './network.ts';
import { AF, SOCK, Socket } from './socket.ts';

const datagramBytesMax = 65_507;
const multicastOrBroadcast = /^(22[4-9]|23\d)\.|\.255$/;

export class UdpSocket extends Socket implements Receiver {
  local: SocketAddress;
  private readonly network: Network;
  private remote: SocketAddress | undefined;
  private bound: DatagramSocket | undefined;
  private hasReadEnded = false;
  private hasWriteEnded = false;

  constructor(network: Network, family: number) {
    super(family, SOCK.DGRAM);
    this.network = network;
    this.local = { host: wildcardOf(family), port: 0 };
  }

  localAddress(): Buffer {
    const { local, remote } = this;
    const host =
      remote !== undefined && isWildcard(local.host) ? this.network.hostFacing(remote) : local.host;
    return encodeAddress(this.family, { ...local, host });
  }

  remoteAddress(): Buffer | undefined {
    return this.remote && encodeAddress(this.family, this.remote);
  }

  bind(bytes: Buffer): number {
    const address = decodeAddress(bytes);
    if (this.bound !== undefined) return -errno.EINVAL;
    if (multicastOrBroadcast.test(address.host)) refuseCall('bind', address.host);
    if (!this.network.isOwn(address.host)) return -errno.EADDRNOTAVAIL;
    this.ensureBound(address);
    return 0;
  }

  connect(address: Buffer): number {
    this.remote = address.readUInt16LE() === AF.UNSPEC ? undefined : decodeDestination(address);
    this.ensureBound(this.local);
    return 0;
  }

  onDatagram(bytes: Buffer, from: SocketAddress): void {
    const { remote = from } = this;
    const isSameHost = remote.host === from.host || (isLoopback(remote.host) && isLoopback(from.host));
    if (!isSameHost || remote.port !== from.port) return;
    this.enqueue(bytes, this.local.host === '::1' ? { ...remote, host: '::1' } : remote);
    this.network.wake();
  }

  events(): number {
    if (this.hasReadEnded) return readable | writable | POLL.RDHUP | (this.hasWriteEnded ? POLL.HUP : 0);
    return writable | (this.datagrams.length > 0 ? readable : 0) | (this.error === 0 ? 0 : POLL.ERR);
  }

  override read(length: number, isPeek = false): Buffer | number {
    if (this.error !== 0) return -this.takeError();
    return this.takeDatagram(length, isPeek) ?? (this.hasReadEnded ? noBytes : -errno.EAGAIN);
  }

  write(bytes: Buffer, address?: Buffer): number {
    const to = address === undefined ? this.remote : decodeDestination(address);
    if (to === undefined) return -errno.EDESTADDRREQ;
    if (bytes.length > datagramBytesMax) return -errno.EMSGSIZE;
    if (this.error !== 0) return -this.takeError();
    if (this.hasWriteEnded) return -errno.EPIPE;
    if (multicastOrBroadcast.test(to.host)) refuseCall('sendto', to.host);
    const bound = this.ensureBound(this.local);
    if (to.host === nameServer.host && to.port === nameServer.port)
      this.enqueue(answerQuery(bytes, this.network.sockets), to);
    else {
      bound.send(bytes, to);
      this.reportIfUnreachable(to);
    }
    return bytes.length;
  }

  /** As on Linux, it has its effect even if it fails. Programs use that to wake a reader. */
  override shutdown(endsReading: boolean, endsWriting: boolean): number {
    this.hasReadEnded ||= endsReading;
    this.hasWriteEnded ||= endsWriting;
    this.notify(anyEvent);
    return this.remote === undefined ? -errno.ENOTCONN : 0;
  }

  protected override close(): void {
    if (this.bound !== undefined) this.network.udp.leave(this);
  }

  /** Only a connected socket is told. */
  private reportIfUnreachable(to: SocketAddress): void {
    const isPeer = to.host === this.remote?.host && to.port === this.remote.port;
    if (!isPeer || !this.network.sockets.isUnreachable(to)) return;
    this.error = errno.ECONNREFUSED;
    this.notify(POLL.ERR);
  }

  private ensureBound(address: SocketAddress): DatagramSocket {
    this.bound ??= this.network.udp.join(this, address);
    this.local = { host: address.host, port: this.bound.port };
    return this.bound;
  }

  private enqueue(bytes: Buffer, from: SocketAddress): void {
    this.datagrams.push({ bytes, sender: encodeAddress(this.family, from) });
    this.notify(readable);
  }
}
