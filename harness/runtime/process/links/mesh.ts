/**
 * A directed link and a listening proxy for every ordered pair of nodes. The mesh grows when nodes are added. Its
 * ports never change, so a restarted node can reach its peers at the same addresses.
 */
import type { NodeId } from '../../../base/ids.ts';
import { createPrng, type Prng } from '../../../base/prng.ts';
import type { NetworkLatency } from '../../../contract/latency.ts';
import type { LinkRule } from '../../../contract/runtime.ts';
import { legsBetween } from '../../../latency/networks.ts';
import type { MessageGate } from '../../../simulator/messageGate.ts';
import { tcpSockets } from '../../platform.ts';
import type { CaptureWriter } from '../capture/captureFile.ts';
import { Datagrams, type WritePredicate } from './datagrams.ts';
import { DirectedLink, type LinkTraffic } from './link.ts';
import { LinkProxy } from './linkProxy.ts';
import { RealTime } from './realTime.ts';
import { loopbackRoute, redirectedRoute, type Routing } from './route.ts';
import { UdpRelay } from './udpRelay.ts';

export interface Direction {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** The proxy port through which `from` reaches `to`. */
export interface LinkAddress extends Direction {
  readonly port: number;
}

export interface LinkSetting extends Direction {
  readonly rule: LinkRule;
}

export type PortState = 'down' | 'starting' | 'listening';

export class Mesh {
  private readonly prng: Prng;
  private readonly latency: NetworkLatency | null;
  private readonly time: RealTime;
  private readonly capture: CaptureWriter | undefined;
  /** Null without `--latency`, when requests are forwarded unchanged. */
  private readonly datagrams: Datagrams | null;
  private readonly portOf = new Map<NodeId, number>();
  private readonly states = new Map<NodeId, PortState>();
  private readonly relays = new Map<string, UdpRelay>();
  private readonly links = new Map<string, DirectedLink>();
  private readonly proxies = new Map<string, LinkProxy>();

  constructor(seed: string, latency: NetworkLatency | null = null, capture?: CaptureWriter) {
    this.capture = capture;
    this.prng = createPrng(seed).fork('links');
    this.latency = latency;
    this.time = new RealTime(latency !== null);
    this.datagrams = latency === null ? null : this.openDatagrams(latency);
  }

  /**
   * Sets the port that `node` listens on. Must be called before any message is delivered to it. The port may change
   * on restart.
   */
  setPort(node: NodeId, port: number): void {
    this.portOf.set(node, port);
  }

  /** Nodes are down at first. Resolves when the links to the node refuse or accept connections accordingly. */
  async setState(node: NodeId, state: PortState): Promise<void> {
    this.states.set(node, state);
    await Promise.all(this.members().map(async (from) => this.proxies.get(keyOf(from, node))?.update()));
  }

  /** Registers a reference node. `stores` identifies its write messages. */
  registerNode(node: NodeId, stores: WritePredicate): void {
    this.datagrams?.registerNode(node, stores);
  }

  /** Adds nodes, with links from and to every other node; returns the addresses of the new links. */
  async add(nodes: readonly NodeId[], routing?: Routing): Promise<LinkAddress[]> {
    const all = [...new Set([...this.members(), ...nodes])];
    const pairs = all.flatMap((from) => all.filter((to) => to !== from).map((to) => ({ from, to })));
    const fresh = pairs.filter(({ from, to }) => !this.proxies.has(keyOf(from, to)));
    for (const node of nodes) if (!this.portOf.has(node)) this.portOf.set(node, 0);
    return Promise.all(fresh.map((direction) => this.open(direction, routing)));
  }

  /** Applies rules; resolves when ports have been opened or closed accordingly. */
  async set(settings: readonly LinkSetting[]): Promise<void> {
    for (const { from, to, rule } of settings) {
      this.link(from, to).set(rule);
      this.datagrams?.setRule(from, to, rule);
    }
    await Promise.all([...this.proxies.values()].map((proxy) => proxy.update()));
  }

  /** Passing null releases the messages held by the previous gate. */
  setGate(gate: MessageGate | null): void {
    for (const link of this.links.values()) link.setGate(gate);
    this.datagrams?.setGate(gate);
  }

  traffic(): LinkTraffic[] {
    return [...this.links.values()].map(({ traffic }) => ({ ...traffic }));
  }

  close(): void {
    // What the shutdown drops was not lost to a fault.
    this.capture?.close();
    this.time.stop();
    this.datagrams?.close();
    for (const proxy of this.proxies.values()) proxy.close();
    for (const relay of this.relays.values()) relay.close();
    this.relays.clear();
  }

  /** With `routing`, the node's own kernel refuses connections, port by port. */
  private async open({ from, to }: Direction, routing: Routing | undefined): Promise<LinkAddress> {
    const route = routing ? redirectedRoute(from, to, routing) : loopbackRoute(() => this.port(to));
    const proxy = new LinkProxy({
      outbound: this.link(from, to),
      back: this.link(to, from),
      route,
      isTargetUp: () =>
        this.states.get(to) === 'listening' || (!!routing && this.states.get(to) === 'starting'),
      onDialled: () => routing === undefined && this.noticeListener(from),
      intercept: (request) => this.datagrams?.take(from, to, request) ?? null,
    });
    await proxy.open();
    this.proxies.set(keyOf(from, to), proxy);
    const relay = new UdpRelay({
      link: this.link(from, to),
      isRedirected: routing !== undefined,
      portOf: (node) => this.port(node),
      back: () => this.relays.get(keyOf(to, from)),
    });
    this.relays.set(keyOf(from, to), relay);
    await relay.open(proxy.port, route.host);
    return { from, to, port: proxy.port };
  }

  /** A starting node may ask a peer to call back, before the harness has noticed that it listens. */
  private noticeListener(node: NodeId): void {
    if (this.states.get(node) !== 'starting') return;
    if (tcpSockets()?.some(({ isListening, port }) => isListening && port === this.port(node)))
      void this.setState(node, 'listening');
  }

  private openDatagrams(travel: NetworkLatency): Datagrams {
    return new Datagrams({
      travel,
      prng: this.prng.fork('datagrams'),
      time: this.time,
      capture: this.capture,
      portOf: (node) => this.port(node),
      onDelivered: (from, to) => this.link(from, to).countDelivered(),
      onFault: (from, to, what) => (this.link(from, to).traffic[what] += 1),
    });
  }

  private port(node: NodeId): number {
    return this.portOf.get(node) ?? 0;
  }

  private members(): NodeId[] {
    return [...this.portOf.keys()];
  }

  private link(from: NodeId, to: NodeId): DirectedLink {
    const key = keyOf(from, to);
    const known = this.links.get(key);
    if (known !== undefined) return known;
    const legs = this.latency === null ? null : legsBetween(this.latency, from, to);
    const { time, capture } = this;
    const link = new DirectedLink({ from, to, prng: this.prng.fork(key), time, legs, capture });
    this.links.set(key, link);
    return link;
  }
}

function keyOf(from: NodeId, to: NodeId): string {
  return `${from}>${to}`;
}
