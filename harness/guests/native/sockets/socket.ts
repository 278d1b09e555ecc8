/** What all sockets have in common. An address is the bytes of a `struct sockaddr`. */
import { OpenFile, S_IF } from '../descriptors/openFile.ts';
import { errno } from '../errors.ts';

export const AF = { UNSPEC: 0, UNIX: 1, INET: 2, INET6: 10, NETLINK: 16 } as const;
export const SOCK = { STREAM: 1, DGRAM: 2, RAW: 3, SEQPACKET: 5 } as const;
/** Linux's default for SO_SNDBUF and SO_RCVBUF. */
export const bufferBytes = 212_992;

export interface Datagram {
  readonly bytes: Buffer;
  readonly sender: Buffer;
}

export abstract class Socket extends OpenFile {
  override readonly mode = S_IF.SOCK | 0o777;
  readonly family: number;
  readonly type: number;
  /** Those that the program has set, by name. */
  readonly options = new Map<string, Buffer>();
  /** The connections that wait to be accepted. Undefined unless it listens. */
  backlog: Socket[] | undefined;
  /** The datagram of the latest read, in full. */
  lastDatagram: Datagram | undefined;
  protected readonly datagrams: Datagram[] = [];
  protected error = 0;

  constructor(family: number, type: number) {
    super();
    this.family = family;
    this.type = type;
  }

  abstract localAddress(): Buffer;
  abstract remoteAddress(): Buffer | undefined;

  /** Like the methods below, returns 0 or a negated error number. */
  abstract bind(address: Buffer): number;

  /** After -EINPROGRESS or -EALREADY, it becomes writable once another call would have a result. */
  abstract connect(address: Buffer): number;

  abstract override write(bytes: Buffer, to?: Buffer): number;

  listen(): number {
    return -errno.EOPNOTSUPP;
  }

  shutdown(_endsReading: boolean, _endsWriting: boolean): number {
    return -errno.EOPNOTSUPP;
  }

  /** What `accept` reports, even if the connection has been reset since. */
  acceptedAddress(): Buffer | undefined {
    return this.remoteAddress();
  }

  isOn(option: string): boolean {
    return (this.options.get(option)?.readInt32LE() ?? 0) !== 0;
  }

  /** An error is reported once. */
  takeError(): number {
    const { error } = this;
    this.error = 0;
    return error;
  }

  override unreadBytes(): number {
    return this.datagrams[0]?.bytes.length ?? 0;
  }

  protected takeDatagram(length: number, isPeek: boolean): Buffer | undefined {
    this.lastDatagram = isPeek ? this.datagrams[0] : this.datagrams.shift();
    return this.lastDatagram?.bytes.subarray(0, length);
  }
}
