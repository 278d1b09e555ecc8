/**
 * Watches for nodes that connect to each other around their links, where no network fault reaches them.
 *
 * It samples the socket tables, which needs no privilege and leaves the nodes alone. A connection that lasts a millisecond is
 * seldom open during a sample, but it leaves a stray (nodeSockets.ts). While strays appear, the watch samples eagerly, to catch
 * the next one open. It works in short slices, because the clients share this process.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../../base/ids.ts';
import type { Bypass, BypassObservations } from '../../../contract/evidence.ts';
import { isLinux, processIds, socketInodes, stateOf } from '../../platform.ts';
import type { LinkTraffic } from '../links/link.ts';
import type { NodePlace } from '../program.ts';
import { nodeMarkOf } from '../supervisor/marked.ts';
import { ProcessTrees } from '../supervisor/processTrees.ts';
import { NodeSockets } from './nodeSockets.ts';
import { OwnConnections, portPair, type PortPair } from './ownConnections.ts';
import { socketRows, type SocketRow } from './socketRows.ts';

export interface WatchedCluster {
  readonly nodes: readonly NodeId[];
  place(node: NodeId): Pick<NodePlace, 'node' | 'port' | 'peers'>;
  /** The first process of the node's latest start. */
  processOf(node: NodeId): number;
  /** The connections that the links have opened since the last call. */
  takeLinkConnections(): Promise<readonly PortPair[]>;
  traffic(): Promise<readonly Pick<LinkTraffic, 'passed'>[]>;
}

/** Called if a bypass is proven or likely, and nothing that the nodes were seen to dial would be lost in namespaces. */
export type BypassListener = () => void;

const sliceMs = 2;
/** The rest after a slice, as a multiple of its length, and the rest after a whole sample. */
const paces = {
  calm: { restFactor: 30, betweenSamplesMs: 250 },
  eager: { restFactor: 1, betweenSamplesMs: 3 },
} as const;
/** How long a stray keeps the watch eager. */
const eagerMs = 3000;
/** The total of eager work. A node that calls itself leaves strays for ever. */
const eagerWorkMaxMs = 4000;
/** How many strays the watch may fail to catch open, before it takes a bypass to be likely. */
const likelyStraysMin = 30;
/** How often the nodes' processes are listed. */
const listingMs = 1000;

export class BypassWatch {
  private readonly cluster: WatchedCluster;
  private readonly sockets: NodeSockets;
  private readonly trees = new ProcessTrees({ processIds, stateOf, markOf: nodeMarkOf });
  private readonly stopping = new AbortController();
  /** Resolves to whether the tables could be watched to the end. */
  private readonly watching: Promise<boolean>;
  private processes: readonly { readonly id: number; readonly node: NodeId }[] = [];
  private listedAtMs = -Infinity;
  /** The inodes that have been looked for in those processes. */
  private readonly lookedUp = new Set<string>();
  private eagerUntilMs = Infinity;
  private eagerWorkMs = 0;

  /** Starts at once, and ends at the first proven bypass. */
  constructor(cluster: WatchedCluster, onBypass: BypassListener) {
    this.cluster = cluster;
    this.sockets = new NodeSockets(cluster.nodes.map((node) => cluster.place(node)));
    // If the supervisor dies, the run reports that itself.
    this.watching = isLinux ? this.watch(onBypass).catch(() => false) : Promise.resolve(false);
  }

  get bypass(): Bypass | undefined {
    return this.sockets.bypass;
  }

  /** Takes a last sample, so call it while the nodes are up. Idempotent. */
  async stop(): Promise<BypassObservations> {
    this.stopping.abort();
    const hasWatched = await this.watching;
    const { bypass, usesDatagrams, isDoubtful } = this.sockets;
    if (bypass !== undefined) return { bypass };
    if (usesDatagrams) return { usesDatagrams };
    return hasWatched && !isDoubtful ? {} : { mayBypassLinks: true };
  }

  private async watch(onBypass: BypassListener): Promise<true> {
    const { cluster, sockets } = this;
    const own = new OwnConnections();
    try {
      // Nobody noted who opened the connections that exist now.
      await cluster.takeLinkConnections();
      const earlier: PortPair[] = [];
      await this.sample(({ local, remote }) => earlier.push(portPair(local.port, remote.port)));
      sockets.settle(earlier);
      this.eagerUntilMs = 0;
      for (let isLast = false; !isLast;) {
        await this.rest(this.pace.betweenSamplesMs);
        isLast = this.stopping.signal.aborted;
        await this.sample((row) => row.state === 'closed' && sockets.onClosed(row));
        const ofLinks = await cluster.takeLinkConnections();
        if (sockets.settle([...ofLinks, ...own.take()])) this.eagerUntilMs = performance.now() + eagerMs;
        const isBypassed = sockets.bypass !== undefined || (await this.isBypassLikely());
        if (isBypassed && sockets.fitsNamespaces) onBypass();
        if (sockets.bypass !== undefined) break;
      }
    } finally {
      own.close();
    }
    return true;
  }

  /** A node that sends to all nodes, itself included, sends more through its links than to itself. */
  private async isBypassLikely(): Promise<boolean> {
    const strays = this.sockets.unexplainedStrays;
    if (strays < likelyStraysMin) return false;
    const traffic = await this.cluster.traffic();
    return strays > traffic.reduce((sum, { passed }) => sum + passed, 0);
  }

  private get pace(): (typeof paces)[keyof typeof paces] {
    const isEager = performance.now() < this.eagerUntilMs && this.eagerWorkMs < eagerWorkMaxMs;
    return isEager ? paces.eager : paces.calm;
  }

  /** Reads every table once. */
  private async sample(onRow: (row: SocketRow) => void): Promise<void> {
    let sliceStartMs = performance.now();
    if (sliceStartMs - this.listedAtMs >= listingMs) this.listProcesses();
    for (const rows of socketRows()) {
      this.attribute(rows);
      rows.forEach(onRow);
      const workMs = performance.now() - sliceStartMs;
      if (workMs < sliceMs) continue;
      if (this.pace === paces.eager) this.eagerWorkMs += workMs;
      await this.rest(Math.min(workMs * this.pace.restFactor, paces.calm.betweenSamplesMs));
      sliceStartMs = performance.now();
    }
  }

  /** Finds the nodes that have these sockets open. */
  private attribute(rows: readonly SocketRow[]): void {
    const fresh = rows.filter(({ inode }) => inode !== undefined && !this.lookedUp.has(inode));
    if (fresh.length === 0) return;
    const owners = new Map<string, NodeId>();
    for (const { id, node } of this.processes) for (const inode of socketInodes(id)) owners.set(inode, node);
    for (const row of fresh) {
      this.lookedUp.add(row.inode!);
      const node = owners.get(row.inode!);
      if (node !== undefined) this.sockets.onOpen(node, row);
    }
  }

  private listProcesses(): void {
    const { cluster } = this;
    const trees = this.trees.read(cluster.nodes.map((node) => cluster.processOf(node)));
    this.processes = cluster.nodes.flatMap((node, at) => trees[at]!.map(({ id }) => ({ id, node })));
    this.listedAtMs = performance.now();
    this.lookedUp.clear();
  }

  /** Ends at once when the watch is stopped. */
  private async rest(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.stopping.signal }).catch(() => undefined);
  }
}
