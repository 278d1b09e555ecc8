/** A Unix socket. It reaches only sockets of its own node. */
import { ByteQueue, noBytes } from '../descriptors/byteQueue.ts';
import { anyEvent, POLL, readable, writable } from '../descriptors/openFile.ts';
import { errno, fail } from '../errors.ts';
import { AF, bufferBytes, SOCK, Socket } from './socket.ts';

export const unnamed = Buffer.from([AF.UNIX, 0]);

/** The names of a node's sockets. Both methods fail the current call if they cannot do their job. */
export interface UnixNames {
  /** Returns the address as `getsockname` reports it. */
  claim(address: Buffer, socket: UnixSocket): Buffer;
  find(address: Buffer): UnixSocket;
}

export class UnixSocket extends Socket {
  isClosed = false;
  /** As the thread sees them that last passed it an address. */
  names: UnixNames;
  private readonly received = new ByteQueue();
  private address: Buffer = unnamed;
  private peer: UnixSocket | undefined;
  private hasReadEnded = false;
  private hasWriteEnded = false;

  constructor(names: UnixNames, type: number) {
    super(AF.UNIX, type);
    this.names = names;
  }

  /** Connects it to a new socket, which it returns. */
  createPeer(): UnixSocket {
    this.peer = new UnixSocket(this.names, this.type);
    this.peer.peer = this;
    return this.peer;
  }

  localAddress(): Buffer {
    return this.address;
  }

  remoteAddress(): Buffer | undefined {
    return this.peer?.address;
  }

  bind(address: Buffer): number {
    if (this.address !== unnamed) return -errno.EINVAL;
    this.address = this.names.claim(address, this);
    return 0;
  }

  override listen(): number {
    if (this.type === SOCK.DGRAM) return -errno.EOPNOTSUPP;
    if (this.address === unnamed || this.peer !== undefined) return -errno.EINVAL;
    this.backlog ??= [];
    return 0;
  }

  connect(address: Buffer): number {
    const target = this.find(address);
    if (this.type === SOCK.DGRAM) {
      this.peer = target;
      return 0;
    }
    if (this.peer !== undefined) return -errno.EISCONN;
    if (target.backlog === undefined) return -errno.ECONNREFUSED;
    const accepted = this.createPeer();
    accepted.address = target.address;
    target.backlog.push(accepted);
    target.notify(readable);
    return 0;
  }

  events(): number {
    if (this.backlog !== undefined) return this.backlog.length > 0 ? readable : 0;
    let events = this.room > 0 || this.hasWriteEnded ? writable : 0;
    if (this.received.length > 0 || this.datagrams.length > 0) events |= readable;
    if (this.hasReadEnded) events |= readable | POLL.RDHUP;
    if (this.lacksPeer || (this.hasReadEnded && this.hasWriteEnded)) events |= POLL.HUP;
    return this.error === 0 ? events : events | POLL.ERR;
  }

  override read(length: number, isPeek = false): Buffer | number {
    if (this.lacksPeer) return -errno.EINVAL;
    if (this.received.length > 0) {
      this.peer?.notify(writable);
      return this.received.take(length, isPeek);
    }
    if (this.error !== 0) return -this.takeError();
    return this.takeDatagram(length, isPeek) ?? (this.hasReadEnded ? noBytes : -errno.EAGAIN);
  }

  write(bytes: Buffer, to?: Buffer): number {
    const target = to !== undefined && this.type === SOCK.DGRAM ? this.find(to) : this.peer;
    if (target === undefined) return -errno.ENOTCONN;
    if (this.hasWriteEnded) return -errno.EPIPE;
    if (target.isClosed) return -errno.ECONNREFUSED;
    if (this.room === 0) return -errno.EAGAIN;
    const taken = bytes.subarray(0, this.room);
    if (this.type === SOCK.STREAM) target.received.push(taken);
    else if (taken.length < bytes.length) return -errno.EMSGSIZE;
    else target.datagrams.push({ bytes, sender: this.address === unnamed ? noBytes : this.address });
    target.notify(readable);
    return taken.length;
  }

  override unreadBytes(): number {
    return this.received.length + super.unreadBytes();
  }

  override shutdown(endsReading: boolean, endsWriting: boolean): number {
    if (endsReading) {
      for (const waiting of (this.backlog ?? []) as UnixSocket[]) waiting.close();
      this.backlog = undefined;
    }
    this.end(endsReading, endsWriting);
    if (this.type !== SOCK.DGRAM) this.peer?.end(endsWriting, endsReading);
    return 0;
  }

  protected override close(): void {
    this.isClosed = true;
    if (this.peer !== undefined && this.type !== SOCK.DGRAM && this.unreadBytes() > 0)
      this.peer.error = errno.ECONNRESET;
    this.shutdown(true, true);
  }

  private get lacksPeer(): boolean {
    return this.peer === undefined && this.type !== SOCK.DGRAM;
  }

  private get room(): number {
    return bufferBytes - (this.peer?.received.length ?? 0);
  }

  private find(address: Buffer): UnixSocket {
    const found = this.names.find(address);
    return found.type === this.type ? found : fail(errno.EPROTOTYPE);
  }

  private end(endsReading: boolean, endsWriting: boolean): void {
    this.hasReadEnded ||= endsReading;
    this.hasWriteEnded ||= endsWriting;
    this.notify(anyEvent);
  }
}
