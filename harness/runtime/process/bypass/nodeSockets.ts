/**
 * What the sockets of a cluster show about its use of the links. No I/O.
 *
 * Only a socket that one node has open, to a port on which another node listens, proves a bypass. A *stray* is a closed
 * connection to a node that Ordeal did not open. It proves nothing, since that node may have called itself.
 */
import type { NodeId } from '../../../base/ids.ts';
import type { Bypass } from '../../../contract/evidence.ts';
import type { NodePlace } from '../program.ts';
import { portPair, type PortPair } from './ownConnections.ts';
import { anyHost, type Address, type SocketRow } from './socketRows.ts';

/** A listening or connected socket of a node. */
interface NodeSocket extends SocketRow {
  readonly node: NodeId;
}

interface Destination extends Address {
  readonly node: NodeId;
}

/** A connection that Ordeal drops in the moment that it opens looks like a stray, so a few mean nothing. */
const straysMin = 5;
const loopback = '127.0.0.1';

export class NodeSockets {
  /** The port that each node was given. */
  private readonly ports: ReadonlyMap<NodeId, number>;
  private readonly linkPorts: ReadonlySet<number>;
  /** By port. */
  private readonly listeners = new Map<number, readonly NodeSocket[]>();
  /** One outgoing socket for each node and destination. */
  private readonly dials = new Map<string, NodeSocket>();
  /** The connections that are no strays, or have been counted. */
  private readonly settled = new Set<PortPair>();
  /** Closed connections that may still turn out to be Ordeal's, with where they led. */
  private readonly unsettled = new Map<PortPair, Destination>();
  private readonly strays = new Map<NodeId, number>();
  /** By host and port. */
  private readonly strayDestinations = new Map<string, Destination>();

  constructor(places: readonly Pick<NodePlace, 'node' | 'port' | 'peers'>[]) {
    this.ports = new Map(places.map(({ node, port }) => [node, port]));
    const links = places.flatMap(({ peers }) => peers);
    this.linkPorts = new Set(links.map(({ url }) => Number(new URL(url).port)));
  }

  /** A listener must come before the connections that it has accepted. */
  onOpen(node: NodeId, row: SocketRow): void {
    const { protocol, state, local, remote } = row;
    const socket = { ...row, node };
    const onPort = this.listeners.get(local.port) ?? [];
    const own = onPort.filter((one) => one.node === node && one.protocol === protocol);
    if (state === 'listening') {
      const isNew = own.every((one) => one.local.host !== local.host);
      if (isNew) this.listeners.set(local.port, [...onPort, socket]);
    } else if (own.length === 0) this.dials.set(`${node} ${protocol} ${remote.host} ${remote.port}`, socket);
  }

  onClosed({ local, remote }: SocketRow): void {
    const served = this.listeners.has(local.port) ? local : remote;
    const listener = this.listeners.get(served.port)?.[0];
    if (listener?.protocol !== 'tcp') return;
    const pair = portPair(local.port, remote.port);
    if (!this.settled.has(pair)) this.unsettled.set(pair, { ...served, node: listener.node });
  }

  /** Counts the closed connections as strays, except these, whose origin is known. Returns whether any were. */
  settle(known: readonly PortPair[]): boolean {
    for (const pair of known) this.settled.add(pair);
    const strays = [...this.unsettled].filter(([pair]) => !this.settled.has(pair));
    this.unsettled.clear();
    for (const [pair, destination] of strays) {
      const { node, host, port } = destination;
      this.strayDestinations.set(`${host} ${port}`, destination);
      this.settled.add(pair);
      this.strays.set(node, (this.strays.get(node) ?? 0) + 1);
    }
    return strays.length > 0;
  }

  get bypass(): Bypass | undefined {
    for (const dial of this.dials.values()) {
      const to = this.targetOf(dial);
      if (to !== undefined && to !== dial.node) return { from: dial.node, to };
    }
    return undefined;
  }

  /** The strays at nodes that were not seen to call themselves. */
  get unexplainedStrays(): number {
    const unexplained = [...this.strays].filter(([node]) => !this.callsItself(node));
    return unexplained.reduce((sum, [, count]) => sum + count, 0);
  }

  /** Whether several nodes listen for datagrams. One alone has no peer that could respond. */
  get usesDatagrams(): boolean {
    const listeners = [...this.listeners.values()].flat().filter(({ protocol }) => protocol === 'udp');
    return new Set(listeners.map(({ node }) => node)).size > 1;
  }

  /** Whether a bypass could have been missed. The tables do not show where an unconnected socket sends its datagrams. */
  get isDoubtful(): boolean {
    const listeners = [...this.listeners.values()].flat();
    if (listeners.some(({ protocol }) => protocol === 'udp')) return true;
    const isHidden = (node: NodeId): boolean => !listeners.some((listener) => listener.node === node);
    return [...this.ports.keys()].some(isHidden) || this.unexplainedStrays >= straysMin;
  }

  /**
   * Whether all that the nodes dialled would be reachable in namespaces. Services of this machine would not, nor peers at
   * another address than 127.0.0.1. A peer's second port is reachable for nodes that have one too (../../netns/sharedPorts.ts).
   */
  get fitsNamespaces(): boolean {
    const dialFits = (dial: NodeSocket): boolean => {
      const node = this.targetOf(dial);
      if (node === undefined) return this.linkPorts.has(dial.remote.port);
      return node === dial.node || this.isReachable({ ...dial.remote, node }, [dial.node]);
    };
    const strayFits = (destination: Destination): boolean =>
      this.isReachable(destination, [...this.ports.keys()]);
    return [...this.dials.values()].every(dialFits) && [...this.strayDestinations.values()].every(strayFits);
  }

  private isReachable({ node, host, port }: Destination, callers: readonly NodeId[]): boolean {
    if (host !== loopback) return false;
    return port === this.ports.get(node) || callers.every((caller) => this.hasSecondPort(caller));
  }

  /** Undefined if the socket leads to a link, or out of the cluster. A port that several nodes share may be the caller's. */
  private targetOf({ node, protocol, local, remote }: NodeSocket): NodeId | undefined {
    const isOnMachine = remote.host === local.host || remote.host.startsWith('127.');
    const reached = (this.listeners.get(remote.port) ?? [])
      .filter((listener) => listener.protocol === protocol)
      .filter(({ local: { host } }) => (host === anyHost ? isOnMachine : host === remote.host))
      .map((listener) => listener.node);
    return reached.includes(node) ? node : reached[0];
  }

  private callsItself(node: NodeId): boolean {
    return [...this.dials.values()].some((dial) => dial.node === node && this.targetOf(dial) === node);
  }

  private hasSecondPort(node: NodeId): boolean {
    const listeners = [...this.listeners.values()].flat();
    return listeners.some((one) => one.node === node && one.local.port !== this.ports.get(node));
  }
}
