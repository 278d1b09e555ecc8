/**
 * The sockets of all processes in a simulation. Traffic between two nodes crosses their link, and faults act on it as on
 * the link proxies of a real run (../../runtime/process/README.md), except that a handshake can hang. Traffic within a node or with
 * a client is only delayed.
 */
import type { NodeId } from '../../base/ids.ts';
import type { JsonObject } from '../../base/json.ts';
import type { Prng } from '../../base/prng.ts';
import { openLink, refusesConnections, type LinkRule } from '../../contract/runtime.ts';
import { clientHopUs } from '../../simulator/personality.ts';
import { SimNetwork } from '../../simulator/network.ts';
import type { TransportParts } from '../transport.ts';
import {
  asDestination,
  isLoopback,
  isWildcard,
  loopback,
  type Addresses,
  type Transport,
} from './addresses.ts';
import { BinaryKinds } from '../../wire/binaryKinds.ts';
import { decoderOf, isBinary, undecoded, type Protocol } from '../../wire/decoding.ts';
import { Reassembly } from '../../wire/reassembly.ts';
import { BinaryRecorder } from './binaryRecorder.ts';
import { Packet, type Binding, type Connection, type Host, type SocketOwner } from './networkParts.ts';
import { patienceUs, type ObserverClient } from './observerClient.ts';
import { PortRules } from './portRules.ts';
import { RetryDelays } from './retryDelays.ts';
import type { DatagramSocket, SocketAddress, Sockets, Stream, StreamEvents } from './sockets.ts';
import { StreamEnd, type Segment } from './streamEnd.ts';

export interface OwnedSockets extends Sockets {
  /** Closes everything, as the kernel does when a process ends. */
  closeAll(): void;
}

/** Linux's range of ephemeral ports. */
const ephemeral = { first: 32_768, count: 28_232 };
/** The round trip of a handshake or a reset, which the links of a real run do not delay either. */
const localUs = 20;
/** The owner of the sockets that sample the nodes' state. Its traffic takes no time. */
export const observer = 'observer' as NodeId;

export class SocketNetwork {
  readonly network: SimNetwork;
  readonly rules: PortRules;
  /** By the node that each samples. */
  readonly observers = new Map<NodeId, ObserverClient>();
  private readonly parts: TransportParts;
  private readonly addresses: Addresses;
  private readonly protocols: readonly Protocol[];
  private readonly hosts = new Map<NodeId, Host>();
  /** The connections between nodes that are open at the connecting end. */
  private readonly linked = new Set<Connection>();
  private readonly clientPrng: Prng;
  /** Requests and responses often have different layouts. */
  private readonly binaryKinds = {
    client: new BinaryKinds('request'),
    server: new BinaryKinds('response'),
    datagram: new BinaryKinds('datagram'),
  };
  private readonly binaries: BinaryRecorder | undefined;
  private portsTaken = 0;

  constructor(parts: TransportParts, addresses: Addresses, protocols: readonly Protocol[]) {
    const { simulation, personality, prng, trace } = parts;
    this.parts = parts;
    this.addresses = addresses;
    this.protocols = protocols;
    this.rules = new PortRules(simulation.scheduler, addresses);
    this.binaries = trace?.limits && new BinaryRecorder(trace.limits.binaryBytes);
    this.clientPrng = prng.fork('clients');
    this.network = new SimNetwork(
      simulation.scheduler,
      personality.network,
      prng.fork('network'),
      () => undefined,
      (_from, _to, fate, packet) => {
        if (fate === 'dropped') (packet as Packet).onLost?.();
      },
    );
    this.network.trace = trace;
    this.network.onRule = (from, to, rule) => this.onRule(from, to, rule);
  }

  open(owner: SocketOwner): OwnedSockets {
    const host: Host = {
      ...owner,
      listeners: new Map(),
      receivers: new Map(),
      streams: new Set(),
      retries: new RetryDelays(),
    };
    const { node, listeners, receivers, streams } = host;
    this.hosts.set(node, host);
    const bind = <Handler>(
      table: Map<number, Binding<Handler>>,
      transport: Transport,
      given: number,
      handler: Handler,
    ) => {
      const port = given === 0 ? this.freePort() : given;
      if (table.has(port)) return 'EADDRINUSE';
      const binding: Binding<Handler> = { handler, hosts: ['0.0.0.0'] };
      table.set(port, binding);
      this.addresses.bound(node, transport, port);
      if (transport === 'tcp') owner.onListen?.(port);
      return {
        port,
        receiveAt: (hosts: readonly string[]): void => {
          binding.hosts = hosts;
        },
        close: (): void => {
          if (table.get(port) === binding) table.delete(port);
          if (transport === 'tcp') this.observers.get(node)?.release();
        },
      };
    };
    return {
      address: this.addresses.of(node),
      lookUp: (name) => this.addresses.lookUp(name),
      listen: (port, accept) => bind(listeners, 'tcp', port, accept),
      connect: (to, events, localPort = 0) => this.connect(host, localPort || this.freePort(), to, events),
      bind: (port, receive): DatagramSocket | 'EADDRINUSE' => {
        const bound = bind(receivers, 'udp', port, receive);
        if (typeof bound === 'string') return bound;
        return { ...bound, send: (bytes, to) => this.sendDatagram(host, bound.port, bytes, to) };
      },
      isHeld: (port) => this.rules.isHeld(host, port),
      isUnreachable: (to) => this.isUnreachable(host, to),
      closeAll: () => {
        if (this.hosts.get(node) === host) this.hosts.delete(node);
        for (const stream of streams) stream.close();
      },
    };
  }

  private connect(from: Host, port: number, remote: SocketAddress, events: StreamEvents): Stream {
    const to = this.isAlive(from) ? this.route(from, 'tcp', remote) : undefined;
    const connection = this.createConnection(from, port, to ?? from.node, remote);
    connection.client.events = events;
    if (to !== undefined) this.shakeHands(connection);
    else {
      if (this.listenerOf(connection) === undefined) this.countFailure(connection);
      connection.client.fail('ENETUNREACH');
    }
    return connection.client;
  }

  /**
   * Only the link in the direction of the connection decides. A one-way cut of the other direction is there to lose the
   * responses to requests that arrive, also for a program that opens a connection for each.
   */
  private shakeHands(connection: Connection): void {
    const { from, to, client, unsent } = connection;
    const rule = this.hasLink(from.node, to) ? this.network.ruleOf(from.node, to) : openLink;
    if (rule.mode === 'pass' && this.listenerOf(connection) !== undefined) {
      connection.unsent = undefined;
      client.tell(() => client.events?.connected?.());
      this.accept(connection);
      for (const send of unsent ?? []) send();
    } else if (rule.mode === 'pass' || rule.mode === 'refuse') this.refuse(connection);
    else if (this.admitsHandshake(rule)) this.openAcrossCut(connection, rule);
    else if (refusesConnections(rule)) this.refuse(connection);
    else if (unsent === undefined) {
      connection.unsent = [];
      this.traceFailure(connection, 'unanswered');
    }
  }

  private refuse(connection: Connection): void {
    this.traceFailure(connection, 'refused');
    this.countFailure(connection);
    connection.client.fail('ECONNREFUSED');
  }

  /** A directed test holds a link so that requests arrive after their senders have given up, as on real processes. */
  private admitsHandshake({ mode }: LinkRule): boolean {
    const { config } = this.parts;
    return mode === 'hold' && config.test !== undefined;
  }

  /** The handshake succeeds, and the cut shows only afterwards. */
  private openAcrossCut(connection: Connection, rule: LinkRule): void {
    const { client, server } = connection;
    if (refusesConnections(rule)) this.countFailure(connection);
    client.tell(() => client.events?.connected?.());
    if (rule.mode === 'reset') {
      this.traceFailure(connection, 'reset');
      return this.abort(connection);
    }
    server.onOpen = () => this.accept(connection);
    client.send('open');
  }

  private countFailure(connection: Connection): void {
    const { from, to } = connection;
    const { simulation } = this.parts;
    if (!this.addresses.nodes.has(from.node)) return;
    this.network.onFailedConnection?.(from.node, to);
    connection.handshakeUs += from.retries.onFailure(to, simulation.scheduler.nowUs);
  }

  /** Nothing is sent on such a connection, so a diagram would not show that the node tried. */
  private traceFailure({ from, to }: Connection, how: 'refused' | 'reset' | 'unanswered'): void {
    const { trace, simulation } = this.parts;
    if (trace === undefined || !this.hasLink(from.node, to)) return;
    const message = { type: `connection ${how}` };
    trace.message('dropped', from.node, to, simulation.scheduler.nowUs, message);
    trace.source.sent(from.node, to, message, this.siteOf(from.node));
  }

  private createConnection(from: Host, port: number, to: NodeId, remote: SocketAddress): Connection {
    const { scheduler } = this.parts.simulation;
    const local = { host: this.sourceAddress(from, remote), port };
    const isLinked = this.hasLink(from.node, to);
    const client = new StreamEnd(local, remote, {
      scheduler,
      // Only the handshake is delayed here. Without that, a program that retries a refused connection would stop time.
      step: (run) =>
        client.isNew ? scheduler.after(connection.handshakeUs, () => from.step(run)) : from.step(run),
      carry: (segment, number) => this.carry(connection, 'client', segment, number),
      wrote: () => this.network.onWrite?.(from.node, to),
      site: () => this.siteOf(from.node),
      closed: () => {
        from.streams.delete(client);
        this.linked.delete(connection);
      },
    });
    const server = new StreamEnd(remote, local, {
      scheduler,
      step: (run) => connection.acceptor?.step(run),
      carry: (segment, number) => this.carry(connection, 'server', segment, number),
      wrote: () => from.node !== observer && this.network.onWrite?.(to, from.node),
      site: () => this.siteOf(to),
      closed: () => connection.acceptor?.streams.delete(server),
    });
    const decode = isLinked && this.decodes ? decoderOf(this.protocols) : undefined;
    const reassembly = decode && this.parts.trace && new Reassembly();
    const connection: Connection = {
      from,
      to,
      client,
      server,
      acceptor: undefined,
      handshakeUs: localUs,
      unsent: undefined,
      stage: 'new',
      decode,
      reassembly,
    };
    from.streams.add(client);
    if (isLinked) this.linked.add(connection);
    return connection;
  }

  private listenerOf({ from, to, server }: Connection): ((stream: Stream) => StreamEvents) | undefined {
    return this.handlerIn(this.hosts.get(to)?.listeners, from, to, server.local);
  }

  private handlerIn<Handler>(
    table: ReadonlyMap<number, Binding<Handler>> | undefined,
    from: Host,
    to: NodeId,
    destination: SocketAddress,
  ): Handler | undefined {
    const binding = table?.get(destination.port);
    if (binding === undefined) return undefined;
    return this.rules.admits(from.node, to, binding.hosts, destination) ? binding.handler : undefined;
  }

  private route({ node }: Host, transport: Transport, remote: SocketAddress): NodeId | undefined {
    const owner = this.addresses.ownerOnLoopback(node, transport, remote);
    return owner ?? this.addresses.route(node, transport, remote);
  }

  private isUnreachable(from: Host, remote: SocketAddress): boolean {
    // A peer's TCP port leads to its link for UDP too, even before the peer has bound that.
    const isLocal =
      this.route(from, 'udp', remote) === from.node && this.route(from, 'tcp', remote) === from.node;
    return isLocal && this.handlerIn(from.receivers, from, from.node, remote) === undefined;
  }

  private accept(connection: Connection): void {
    const { server, to } = connection;
    if (this.listenerOf(connection) === undefined) return this.abort(connection);
    connection.acceptor = this.hosts.get(to);
    connection.acceptor?.streams.add(server);
    server.tell(() => {
      // The listener may have closed while this connection waited in its backlog.
      const accept = this.listenerOf(connection);
      if (accept === undefined) server.reset();
      else server.events = accept(server);
    });
  }

  private abort({ client, server }: Connection): void {
    this.parts.simulation.scheduler.after(localUs, () => {
      client.fail('ECONNRESET');
      server.fail('ECONNRESET');
    });
  }

  private carry(connection: Connection, sender: 'client' | 'server', segment: Segment, number: number): void {
    const { from, to, client, server, unsent, decode, reassembly } = connection;
    if (unsent !== undefined) return void unsent.push(() => this.carry(connection, sender, segment, number));
    const [source, target, receiver] =
      sender === 'client' ? [from.node, to, server] : [to, from.node, client];
    if (sender === 'server' && segment === 'end' && connection.acceptor !== undefined)
      this.rules.onServerEnd(connection.acceptor, server.local.port, client);
    const bytes = typeof segment === 'string' ? null : segment;
    const packet = (): Packet => {
      const decoded = (bytes && decode?.(bytes, sender)) ?? null;
      const sent = new Packet(bytes, decoded, () => this.abort(connection));
      if (bytes && this.learnsKindOf(decoded))
        sent.kind = this.binaryKinds[sender].kindOf(`${source}>${target}`, bytes);
      if (bytes && reassembly) sent.shown = reassembly.refine(bytes, sender, decoded);
      if (bytes && this.binaries)
        sent.details = { connection: client.local.port, binary: this.binaries.keep(bytes, sent.shown) };
      return sent;
    };
    const { site } = connection[sender];
    const handler = this.parts.trace?.source.handlerOf(source, site);
    if (sender === 'server') connection.stage = 'answered';
    this.transmit(source, target, bytes, site, packet, () => {
      if (site !== undefined && this.isClient(target))
        this.parts.trace?.source.responded(source, site, handler);
      if (bytes !== null && connection.stage === 'new') this.onFirstRequest(connection);
      receiver.receive(segment, number);
    });
  }

  /** It may be waiting for the thread that serves the observer. */
  private onFirstRequest(connection: Connection): void {
    connection.stage = 'asked';
    const holder = this.observers.get(connection.to);
    if (holder === undefined || connection.from.node === observer) return;
    this.parts.simulation.scheduler.after(patienceUs, () => {
      if (connection.stage === 'asked') holder.release();
    });
  }

  private sendDatagram(from: Host, port: number, bytes: Buffer, remote: SocketAddress): void {
    const to = this.route(from, 'udp', remote);
    if (to === undefined || !this.isAlive(from)) return;
    // A reply from within the node has to come back to the address that the sender has bound.
    const [bound = '0.0.0.0'] = from.receivers.get(port)?.hosts ?? [];
    const showsBound = to === from.node && !isWildcard(bound);
    const source = { host: showsBound ? asDestination(bound) : this.sourceAddress(from, remote), port };
    const packet = (): Packet => {
      const decoded = this.decodes ? undecoded(bytes) : null;
      const sent = new Packet(bytes, decoded);
      sent.isDatagram = true;
      if (this.learnsKindOf(decoded))
        sent.kind = this.binaryKinds.datagram.kindOf(`${from.node}>${to}`, bytes);
      if (this.binaries) sent.details = { binary: this.binaries.keep(bytes, decoded) };
      return sent;
    };
    this.transmit(from.node, to, bytes, this.siteOf(from.node), packet, () => {
      const host = this.hosts.get(to);
      const receive = this.handlerIn(host?.receivers, from, to, remote);
      // A program may change the buffer, which a duplicate must not show.
      if (receive !== undefined)
        host?.step(() => host.receivers.get(remote.port)?.handler(Buffer.from(bytes), source));
    });
  }

  private transmit(
    from: NodeId,
    to: NodeId,
    bytes: Buffer | null,
    site: number | undefined,
    packet: () => Packet,
    arrive: () => void,
  ): void {
    const { simulation, personality, trace } = this.parts;
    simulation.hash.number(bytes?.length ?? 0);
    if (bytes !== null && to !== observer) this.network.onOutput?.(from, to, bytes);
    if (bytes !== null && this.isClient(to)) this.network.onSend?.({ kind: 'response', from, to });
    if (this.hasLink(from, to)) {
      const sent = packet();
      trace?.source.sent(from, to, sent.shown, site);
      this.network.dispatch(from, to, sent, arrive, 'other');
    } else if (from === observer || to === observer) simulation.scheduler.after(0, arrive);
    else simulation.scheduler.after(clientHopUs(personality, this.clientPrng), arrive);
  }

  /** Two modes also reset idle connections. On the response side they only lose what is sent. */
  private onRule(from: NodeId, to: NodeId, { mode }: LinkRule): void {
    for (const connection of this.linked) {
      if (connection.from.node !== from || connection.to !== to) continue;
      if (connection.unsent !== undefined) this.parts.simulation.scheduler.after(0, this.retry, connection);
      else if (mode === 'reset' || mode === 'refuse') this.abort(connection);
    }
  }

  /** The peer never learns of an attempt that was given up. */
  private readonly retry = (connection: Connection): void => {
    if (connection.unsent !== undefined && this.linked.has(connection)) this.shakeHands(connection);
  };

  private get decodes(): boolean {
    return this.parts.trace !== undefined || this.network.traps !== undefined;
  }

  private learnsKindOf(decoded: JsonObject | null): boolean {
    return this.parts.personality.network.hasOneBinaryKind !== true && decoded !== null && isBinary(decoded);
  }

  private hasLink(from: NodeId, to: NodeId): boolean {
    return from !== to && this.addresses.nodes.has(from) && this.addresses.nodes.has(to);
  }

  private isClient(owner: NodeId): boolean {
    return owner !== observer && !this.addresses.nodes.has(owner);
  }

  private siteOf(node: NodeId): number | undefined {
    return this.parts.trace?.source.siteOf(node);
  }

  private isAlive(host: Host): boolean {
    return this.hosts.get(host.node) === host;
  }

  private sourceAddress({ node }: Host, remote: SocketAddress): string {
    const own = this.addresses.of(node);
    if (own.startsWith('127.')) return own;
    return isLoopback(remote.host) ? loopback : own;
  }

  private freePort(): number {
    return ephemeral.first + (this.portsTaken++ % ephemeral.count);
  }
}
