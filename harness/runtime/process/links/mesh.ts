/**
 * A directed link and a listening proxy for every ordered pair of nodes. The mesh grows when nodes are added. Its
 * ports never change, so a restarted node can reach its peers at the same addresses.
 */
import type { NodeId } from '../../../base/ids.ts';
import { createPrng, type Prng } from '../../../base/prng.ts';
import type { NetworkLatency } from '../../../contract/latency.ts';
import type { LinkRule } from '../../../contract/runtime.ts';
import { legsBetween } from '../../../latency/networks.ts';
import type { MessageGate } from '../../messageGate.ts';
import type { CaptureWriter } from '../capture/captureFile.ts';
import { Datagrams, type WritePredicate } from './datagrams.ts';
import { DirectedLink, type LinkTraffic } from './link.ts';
import { LinkProxy } from './linkProxy.ts';
import { RealTime } from './realTime.ts';

/** The proxy port through which `from` reaches `to`. */
export interface LinkAddress {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly port: number;
}

export interface LinkSetting {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly rule: LinkRule;
}

export class Mesh {
  private readonly prng: Prng;
  private readonly latency: NetworkLatency | null;
  private readonly time: RealTime;
  private readonly capture: CaptureWriter | undefined;
  /** Null without `--latency`, when requests are forwarded unchanged. */
  private readonly datagrams: Datagrams | null;
  private readonly portOf = new Map<NodeId, number>();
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

  /** Registers a reference node. `stores` identifies its write messages. */
  registerNode(node: NodeId, stores: WritePredicate): void {
    this.datagrams?.registerNode(node, stores);
  }

  /** Adds nodes, with links from and to every other node; returns the addresses of the new links. */
  async add(nodes: readonly NodeId[]): Promise<LinkAddress[]> {
    const all = [...new Set([...this.members(), ...nodes])];
    const pairs = all.flatMap((from) => all.filter((to) => to !== from).map((to) => ({ from, to })));
    const fresh = pairs.filter(({ from, to }) => !this.proxies.has(keyOf(from, to)));
    for (const node of nodes) if (!this.portOf.has(node)) this.portOf.set(node, 0);
    return Promise.all(
      fresh.map(async ({ from, to }) => {
        const proxy = new LinkProxy({
          outbound: this.link(from, to),
          back: this.link(to, from),
          targetPort: () => this.port(to),
          intercept: (request) => this.datagrams?.take(from, to, request) ?? null,
        });
        this.proxies.set(keyOf(from, to), proxy);
        await proxy.open();
        return { from, to, port: proxy.port };
      }),
    );
  }

  /** Applies rules; resolves when ports have been opened or closed accordingly. */
  async set(settings: readonly LinkSetting[]): Promise<void> {
    for (const { from, to, rule } of settings) {
      this.link(from, to).set(rule);
      this.datagrams?.setRule(from, to, rule);
    }
    await Promise.all(settings.map(async ({ from, to }) => this.proxies.get(keyOf(from, to))?.settled()));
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
