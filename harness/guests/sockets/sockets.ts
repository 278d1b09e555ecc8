/**
 * The network as a guest sees it: ordered byte streams, datagrams and name look-ups. Every protocol runs on these.
 *
 * Calls return at once. Whatever they cause is reported later, each event in its own step of the receiving process, and
 * never during a pause. Buffers are unbounded, so a write never blocks.
 */

export interface SocketAddress {
  /** An IPv4 address. `0.0.0.0` and the IPv6 forms of it and of the loopback address are accepted too. */
  readonly host: string;
  readonly port: number;
}

export type StreamError = 'ECONNREFUSED' | 'ECONNRESET' | 'ENETUNREACH';

export interface StreamEvents {
  /** Only for the side that connected. It precedes all data. */
  connected?(): void;
  /** At most 64 KiB. Writes that arrive together are joined, as by a real socket. */
  data(bytes: Buffer): void;
  /** The peer will send no more. This side may still write. */
  end(): void;
  /** The connection is gone. No event follows. */
  error(code: StreamError): void;
}

/** One end of a TCP connection. The address of the connecting end is one object at both ends, and identifies the connection. */
export interface Stream {
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
  /** May precede `connected`. The writes of one instant travel as one message. The caller must not change `bytes`. */
  write(bytes: Buffer): void;
  /** Ends the writing side, like `shutdown(SHUT_WR)`. */
  end(): void;
  /** What was written is still delivered. No event follows, and the peer gets a reset if it sends more. */
  close(): void;
  /** Closes with a reset, like `SO_LINGER` of 0. */
  reset(): void;
}

export interface BoundSocket {
  readonly port: number;
  /** Sets the addresses of this machine at which it receives. At first, those are all. */
  receiveAt(hosts: readonly string[]): void;
  close(): void;
}

export interface DatagramSocket extends BoundSocket {
  /** A datagram that nothing receives is lost without an error. */
  send(bytes: Buffer, to: SocketAddress): void;
}

export interface Sockets {
  /** This machine's own address. */
  readonly address: string;
  /** The address of a host name or of an address literal; null if there is no such host. */
  lookUp(name: string): string | null;
  /** Port 0 picks a free port. */
  listen(port: number, accept: (stream: Stream) => StreamEvents): BoundSocket | 'EADDRINUSE';
  /** The peer sees `localPort`, unless that is 0. The caller keeps it free. */
  connect(to: SocketAddress, events: StreamEvents, localPort?: number): Stream;
  bind(port: number, receive: (bytes: Buffer, from: SocketAddress) => void): DatagramSocket | 'EADDRINUSE';
  /** Whether connections, open or in TIME_WAIT, keep this TCP port from a socket without SO_REUSEADDR. */
  isHeld(port: number): boolean;
  /** Whether a datagram would come back as "port unreachable". Links carry no such reports, as in a real run. */
  isUnreachable(to: SocketAddress): boolean;
}
