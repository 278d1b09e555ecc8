/**
 * A node's side of the simulated network. That network knows one socket for each port, but a program may bind several:
 * for IPv4 and IPv6, for two addresses, or with SO_REUSEPORT.
 */
import type { Machine } from '../../machine.ts';
import { isLoopback, isWildcard } from '../../sockets/addresses.ts';
import type {
  BoundSocket,
  DatagramSocket,
  SocketAddress,
  Sockets,
  Stream,
  StreamEvents,
} from '../../sockets/sockets.ts';
import { errno, fail } from '../errors.ts';
import type { Window } from './window.ts';

interface Member {
  readonly local: SocketAddress;
  isOn(option: string): boolean;
}

export interface Listener extends Member {
  onConnection(stream: Stream): StreamEvents;
}

export interface Receiver extends Member {
  onDatagram(bytes: Buffer, from: SocketAddress): void;
}

const reuseOptions = ['SO_REUSEPORT', 'SO_REUSEADDR'];

/** The ports of one protocol. */
class Ports<User extends Member, Bound extends BoundSocket> {
  private readonly ports = new Map<number, { readonly bound: Bound; readonly users: User[] }>();
  private readonly open: (port: number, users: readonly User[]) => Bound | 'EADDRINUSE';
  /** The options with which two sockets may have the same address. */
  private readonly sharing: readonly string[];

  constructor(sharing: readonly string[], open: Ports<User, Bound>['open']) {
    this.sharing = sharing;
    this.open = open;
  }

  isTaken(user: Member, address: SocketAddress): boolean {
    const others = this.ports.get(address.port)?.users ?? [];
    return others.some((other) => isInTheWay(other, user, address, this.sharing));
  }

  join(user: User, address: SocketAddress): Bound {
    if (this.isTaken(user, address)) fail(errno.EADDRINUSE);
    const existing = this.ports.get(address.port);
    const users = existing?.users ?? [];
    const bound = existing?.bound ?? this.open(address.port, users);
    if (bound === 'EADDRINUSE') fail(errno.EADDRINUSE);
    bound.receiveAt([...new Set([...hostsOf(users), address.host])]);
    users.push(user);
    this.ports.set(bound.port, { bound, users });
    return bound;
  }

  leave(user: User): void {
    const { bound, users } = this.ports.get(user.local.port)!;
    users.splice(users.indexOf(user), 1);
    if (users.length > 0) return bound.receiveAt(hostsOf(users));
    this.ports.delete(bound.port);
    bound.close();
  }
}

export class Network {
  /** Runs the node after something has arrived. */
  readonly wake: () => void;
  readonly tcp = new Ports<Listener, BoundSocket>(['SO_REUSEPORT'], (port, listeners) =>
    this.sockets.listen(port, (stream) =>
      choose(listeners, stream.local.host, stream.remote).onConnection(stream),
    ),
  );
  readonly udp = new Ports<Receiver, DatagramSocket>(reuseOptions, (port, receivers) =>
    this.sockets.bind(port, (bytes, from) =>
      choose(receivers, this.hostFacing(from), from).onDatagram(bytes, from),
    ),
  );
  /** The TCP sockets on which `bind` has succeeded, whether or not they listen. */
  readonly boundStreams = new Set<Member>();
  /** Those from which this node reads. */
  readonly windows = new Set<Window>();
  private readonly machine: Machine;

  constructor(machine: Machine, wake: () => void) {
    this.machine = machine;
    this.wake = wake;
  }

  get sockets(): Sockets {
    return this.machine.sockets();
  }

  /** Runs an event in a step of this node, which need not be the one that is running. */
  post(event: () => void): void {
    this.machine.schedule(0, event);
  }

  /** Whether a TCP socket cannot have an address because of sockets that do not listen. */
  isReserved(user: Member, address: SocketAddress): boolean {
    if (address.port === 0) return false;
    if ([...this.boundStreams].some((other) => isInTheWay(other, user, address, reuseOptions))) return true;
    return !reuseOptions.some((option) => user.isOn(option)) && this.sockets.isHeld(address.port);
  }

  isOwn(host: string): boolean {
    return isLoopback(host) || host === this.sockets.address;
  }

  /** This node's address in traffic with a peer. */
  hostFacing({ host }: SocketAddress): string {
    return isLoopback(host) ? host : this.sockets.address;
  }

  /** Undefined if the node has only loopback addresses, or talks through stdin. */
  get externalHost(): string | undefined {
    if (this.machine.hasEndlessInput || isLoopback(this.sockets.address)) return undefined;
    return this.sockets.address;
  }
}

function isInTheWay(
  other: Member,
  user: Member,
  { host, port }: SocketAddress,
  sharing: readonly string[],
): boolean {
  if (other.local.port !== port) return false;
  if (sharing.some((option) => user.isOn(option) && other.isOn(option))) return false;
  return covers(user, host, other.local.host) || covers(other, other.local.host, host);
}

function hostsOf(members: readonly Member[]): readonly string[] {
  return [...new Set(members.map(({ local }) => local.host))];
}

/** Whether a socket that is bound to `bound` gets the traffic for `host`. */
function covers(socket: Member, bound: string, host: string): boolean {
  if (!isWildcard(bound)) return bound === host;
  return host.includes(':') ? bound === '::' : !socket.isOn('IPV6_V6ONLY') || bound !== '::';
}

/** The network does not tell IPv4 from IPv6, and may translate the address. If no socket has it, another one takes it. */
function choose<User extends Member>(users: readonly User[], host: string, from: SocketAddress): User {
  const matching = users.filter((user) => covers(user, user.local.host, host));
  const candidates = matching.length > 0 ? matching : users;
  return candidates[from.port % candidates.length]!;
}
