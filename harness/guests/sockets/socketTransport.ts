/** The transport of programs that use sockets. A node is ready once it listens on its port. */
import type { NodeId } from '../../base/ids.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { SimNetwork } from '../../simulator/network.ts';
import type { Scheduler } from '../../simulator/scheduler.ts';
import type { GuestProcess, GuestTransport, TransportParts } from '../transport.ts';
import { Addresses, type NodeAddress } from './addresses.ts';
import { http, type Protocol } from '../../wire/decoding.ts';
import { VirtualHttpClient, type VirtualClient } from './httpClient.ts';
import { observer, SocketNetwork, type OwnedSockets } from './socketNetwork.ts';
import type { Sockets } from './sockets.ts';
import { ObserverClient } from './observerClient.ts';

/** How a program is spoken to, if not with plain HTTP. */
export interface Dialect {
  readonly client?: (sockets: Sockets, scheduler: Scheduler) => VirtualClient;
  /** The protocols to decode for diagrams, besides HTTP. */
  readonly protocols?: readonly Protocol[];
}

/** The owner of the sockets of Ordeal's clients. It is no node, so faults do not affect it. */
const clients = 'clients' as NodeId;

export class SocketTransport implements GuestTransport {
  readonly network: SimNetwork;
  readonly ask: GuestTransport['ask'];
  readonly inspect: GuestTransport['ask'];
  readonly readiness = message('listen-on-port');
  private readonly scheduler: Scheduler;
  private readonly nodes: ReadonlyMap<NodeId, NodeAddress>;
  private readonly socketNetwork: SocketNetwork;
  private readonly open = new Map<NodeId, OwnedSockets>();
  private readonly starting = new Map<NodeId, (problem: string | null) => void>();

  constructor(parts: TransportParts, nodes: ReadonlyMap<NodeId, NodeAddress>, dialect: Dialect = {}) {
    const { scheduler } = parts.simulation;
    this.scheduler = scheduler;
    this.nodes = nodes;
    this.socketNetwork = new SocketNetwork(parts, new Addresses(nodes), [...(dialect.protocols ?? []), http]);
    this.network = this.socketNetwork.network;
    const socketsOf = (node: NodeId): Sockets =>
      this.socketNetwork.open({ node, step: (run) => scheduler.after(0, run) });
    const clientOf = (node: NodeId): VirtualClient =>
      dialect.client?.(socketsOf(node), scheduler) ?? new VirtualHttpClient(socketsOf(node), scheduler);
    this.ask = this.askWith(clientOf(clients));
    const holds = dialect.client === undefined;
    this.inspect = holds ? this.observeWith(socketsOf(observer)) : this.askWith(clientOf(observer));
  }

  sockets(node: NodeId, step: (run: () => void) => void): Sockets {
    const onListen = (port: number): void => {
      if (port === this.nodes.get(node)?.port) this.report(node, null);
    };
    const sockets = this.socketNetwork.open({ node, step, onListen });
    this.open.set(node, sockets);
    return sockets;
  }

  started({ node }: GuestProcess, ready: (problem: string | null) => void): void {
    this.starting.set(node, ready);
    // A worker has no port to wait for.
    if (this.nodes.get(node)?.port === 0) this.report(node, null);
  }

  ended({ node }: GuestProcess): void {
    this.open.get(node)?.closeAll();
    this.report(node, message('ended-before-ready', { node }).text);
  }

  caveats(): readonly Phrase[] {
    return this.socketNetwork.rules.caveats;
  }

  private askWith(client: VirtualClient): GuestTransport['ask'] {
    return (node, request, timeoutMs, done) => {
      const address = this.nodes.get(node);
      if (address === undefined) throw new RangeError(`there is no node ${node}`);
      client.send(address, request, timeoutMs, done);
    };
  }

  private observeWith(sockets: Sockets): GuestTransport['ask'] {
    const { observers } = this.socketNetwork;
    return (node, request, timeoutMs, done) => {
      const client =
        observers.get(node) ?? new ObserverClient(sockets, this.scheduler, this.nodes.get(node)!);
      observers.set(node, client);
      client.send(request, timeoutMs, done);
    };
  }

  /** Reports readiness in a separate event, so that the run does not continue inside guest code. */
  private report(node: NodeId, problem: string | null): void {
    const ready = this.starting.get(node);
    this.starting.delete(node);
    if (ready !== undefined) this.scheduler.after(0, ready, problem);
  }
}
