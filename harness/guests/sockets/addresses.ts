/** The addresses of a simulated cluster: which node a connection to a host and port reaches. */
import { isIPv4 } from 'node:net';
import type { NodeId } from '../../base/ids.ts';
import type { SocketAddress } from './sockets.ts';

/** Where a node listens for clients. */
export interface NodeAddress {
  /** The name or address that the program is told, or has hard-coded. */
  readonly host: string;
  /** IPv4. Nodes with the same address are on the same machine. */
  readonly address: string;
  /** Where `address` leads inside the node, if a real run translates it. */
  readonly innerAddress?: string;
  readonly port: number;
}

export type Transport = 'tcp' | 'udp';

export const loopback = '127.0.0.1';

export function isLoopback(host: string): boolean {
  return /^(127\.[\d.]+|0\.0\.0\.0|\[?::1?\]?|)$/.test(host);
}

/** In any spelling, such as `0.0.0.0`, `::` or `::0`. */
export function isWildcard(host: string): boolean {
  return /^[0.:]+$/.test(host);
}

/** The IPv4 address that traffic for `host` arrives at. */
export function asDestination(host: string): string {
  return isLoopback(host) && !host.startsWith('127.') ? loopback : host;
}

export class Addresses {
  readonly nodes: ReadonlyMap<NodeId, NodeAddress>;
  /** The nodes that have ever bound each port, the latest first. A node that is down keeps its ports. */
  private readonly binders = new Map<string, readonly NodeId[]>();

  constructor(nodes: ReadonlyMap<NodeId, NodeAddress>) {
    this.nodes = nodes;
    for (const [node, { port }] of nodes) this.bound(node, 'tcp', port);
  }

  /** Clients are on the loopback address. */
  of(node: NodeId): string {
    return this.nodes.get(node)?.address ?? loopback;
  }

  /** The address that `host` stands for inside the node. */
  within(node: NodeId, host: string): string {
    const own = this.nodes.get(node);
    return asDestination(host === own?.address ? (own.innerAddress ?? host) : host);
  }

  lookUp(name: string): string | null {
    if (isIPv4(name)) return name;
    const lower = name.toLowerCase();
    if (lower === 'localhost' || isLoopback(name)) return loopback;
    const named = [...this.nodes].find(([node, { host }]) => host.toLowerCase() === lower || node === lower);
    return named?.[1].address ?? null;
  }

  bound(node: NodeId, transport: Transport, port: number): void {
    const key = `${transport}:${port}`;
    this.binders.set(key, [node, ...(this.binders.get(key) ?? []).filter((other) => other !== node)]);
  }

  /** Tells apart nodes that have one port on several loopback addresses. */
  ownerOnLoopback(from: NodeId, transport: Transport, { host, port }: SocketAddress): NodeId | undefined {
    if (!isLoopback(host) || !isLoopback(this.of(from))) return undefined;
    const owners = this.binders.get(`${transport}:${port}`)?.filter((node) => this.of(node) === host) ?? [];
    return owners.includes(from) ? from : owners[0];
  }

  /** The node that has the port, else any node of that machine, which will refuse. Undefined if there is no such machine. */
  route(from: NodeId, transport: Transport, { host, port }: SocketAddress): NodeId | undefined {
    const isLocal = isLoopback(host);
    const isThere = (node: NodeId): boolean =>
      isLocal ? isLoopback(this.of(node)) || this.of(node) === this.of(from) : this.of(node) === host;
    const binders = (this.binders.get(`${transport}:${port}`) ?? []).filter(isThere);
    // Nodes may all use one local port, as they can in their own namespaces. Each then reaches its own.
    if (isLocal && binders.includes(from)) return from;
    return binders[0] ?? (isLocal ? from : [...this.nodes.keys()].find(isThere));
  }
}
