/**
 * A cluster of real processes. It performs fault actions and reports when they have taken effect. Nodes and
 * links run under a supervisor process, which outlives the harness just long enough to clean up.
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { nodeId, nodeNumber, type NodeId } from '../../base/ids.ts';
import { assertNever } from '../../base/assert.ts';
import { createPrng, type Prng } from '../../base/prng.ts';
import { EffectCounter } from '../../contract/effects.ts';
import { HarnessError, Interrupted } from '../../contract/exit.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import { inEnglish, message } from '../../contract/messages/index.ts';
import { shutdownMs, type ClusterAction, type Damage } from '../../contract/runtime.ts';
import { processProgram } from '../../build/processes.ts';
import type { Variables } from '../../contract/variables.ts';
import { Disks } from '../power/disks.ts';
import type { PortPair } from './bypass/ownConnections.ts';
import type { CaptureFile } from './capture/captureFile.ts';
import { freePort, isPortFree } from './freePort.ts';
import type { LinkTraffic } from './links/link.ts';
import { LinkedNodes } from './links/linkedNodes.ts';
import { postToHost } from './hostRequests.ts';
import { NodeSlot, type Handshake, type NodeState } from './nodeSlot.ts';
import type { NodeNetwork, Sandbox } from './nodeIsolation.ts';
import type { TestedNode } from './ownFiles.ts';
import type { NodePlace, ProgramOf } from './program.ts';
import { describeExit, NotStarted } from './readiness.ts';
import { ReadyClock } from './readyClock.ts';
import { runJob, type Job, type JobEnd } from './job.ts';
import type { ClusterWatcher, DrivenCluster } from './processDriver.ts';
import type { Exit } from './supervisor/control.ts';
import { markVariable } from './supervisor/marked.ts';
import { SupervisorClient } from './supervisorClient.ts';
import type { Endpoint } from './nodeClient.ts';
import type { Wiring } from './wiring.ts';
import { FailingDisks } from '../power/failingDisks.ts';

export interface ClusterOptions {
  readonly nodes: number;
  /** The number of the first node. Default: 1. */
  readonly firstNumber?: number;
  /** How many nodes start first; the rest (proxies) start once those are ready. Default: all. */
  readonly first?: number;
  readonly program: ProgramOf;
  /** The run folder, in which nodes/<id>/ are created. */
  readonly folder: string;
  /** Seeds the links' latencies, jitter, resets and duplicates. */
  readonly seed: string | number;
  /** The base latency between nodes, before faults. Default: none. */
  readonly latency?: NetworkLatency;
  /** Gives each node its own network. Closed with the cluster. Default: the harness's network. */
  readonly network?: NodeNetwork;
  /** How nodes reach each other. Closed with the cluster. Default: link proxies. */
  readonly wiring?: (supervisor: SupervisorClient) => Wiring;
  /** Receives what crosses the links. */
  readonly capture?: CaptureFile | undefined;
  /** Watches from before the first start. */
  readonly watcher?: ClusterWatcher | undefined;
  /** Runs each node in a sandbox. */
  readonly sandbox?: Sandbox;
  /** Keeps track of what black-box programs have not synced, so that a power loss can undo it. */
  readonly losesPower?: boolean;
  readonly syncsFolders?: boolean | undefined;
  /** Node i listens on basePort + i − 1; free ports are chosen when absent. */
  readonly basePort?: number;
  /** Fixed ports, in node order. */
  readonly ports?: readonly number[];
  readonly readyMs?: number;
  readonly stopGraceMs?: number;
  /** Runs before every start of a node. */
  readonly prepare?: (place: NodePlace) => Promise<void>;
  /** The readiness check for programs that talk over stdin and stdout. */
  readonly handshake?: Handshake;
  /** Aborts the initial start-up. Ignored afterwards. */
  readonly signal?: AbortSignal;
}

const readyDefaultMs = 10_000;

/** Starts a cluster and resolves when all nodes are ready. If any node fails to start, the cluster is closed. */
export async function startCluster(options: ClusterOptions): Promise<ProcessCluster> {
  const cluster = await ProcessCluster.open(options);
  try {
    await cluster.startAll();
    return cluster;
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

export class ProcessCluster implements DrivenCluster {
  readonly readyClock = new ReadyClock();
  /** What `perform` has done so far. */
  readonly applied = new EffectCounter();
  private readonly options: ClusterOptions;
  private readonly mark = `${process.pid}-${randomUUID()}`;
  private readonly slots = new Map<NodeId, NodeSlot>();
  private readonly watchers = new Set<ClusterWatcher>();
  /** Exit callbacks of running jobs. */
  private readonly jobs = new Map<NodeId, (exit: Exit) => void>();
  private opened: { readonly supervisor: SupervisorClient; readonly wiring: Wiring } | undefined;
  private closing: Promise<void> | undefined;
  private hasGrown = false;
  private disks: Disks | undefined;
  private failingDisks: FailingDisks | undefined;
  private readonly diskPrng: Prng;

  private constructor(options: ClusterOptions) {
    // Nodes have their own working directories, so paths must be absolute.
    this.options = { ...options, folder: resolve(options.folder) };
    this.diskPrng = createPrng(options.seed).fork('disks');
    if (options.watcher !== undefined) this.watch(options.watcher);
  }

  /** Creates a cluster with a running supervisor and no nodes. */
  static async open(options: ClusterOptions): Promise<ProcessCluster> {
    const cluster = new ProcessCluster(options);
    const folder = join(cluster.options.folder, 'nodes');
    mkdirSync(folder, { recursive: true });
    const onFailed = (error: Error): void => cluster.watchers.forEach((watcher) => watcher.onFailed(error));
    if (options.losesPower === true) cluster.useDisks(await Disks.open(folder, onFailed), folder);
    const supervisor = await SupervisorClient.start({
      program: await processProgram('supervisor'),
      seed: String(options.seed),
      ...(options.latency !== undefined && { latency: options.latency }),
      capture: options.capture,
      mark: cluster.mark,
      logFile: join(folder, 'supervisor.log'),
      onExit: (exit) => cluster.onExit(exit),
      onDeath: onFailed,
    }).catch(async (error: unknown) => {
      await cluster.disks?.close();
      throw error;
    });
    const wiring = options.wiring?.(supervisor) ?? new LinkedNodes(supervisor, options.network);
    cluster.opened = { supervisor, wiring };
    return cluster;
  }

  private useDisks(disks: Disks, folder: string): void {
    const { diskPrng: prng, applied, watchers } = this;
    const report: ClusterWatcher['onDiskFailure'] = (node, failure) =>
      watchers.forEach((watcher) => watcher.onDiskFailure?.(node, failure));
    this.disks = disks;
    disks.syncsFolders = this.options.syncsFolders === true;
    this.failingDisks = new FailingDisks({ disks, folder, prng, applied, report });
  }

  get nodes(): readonly NodeId[] {
    return [...this.slots.keys()];
  }

  get losesPower(): boolean {
    return this.disks !== undefined;
  }

  endpoint(node: NodeId): Endpoint {
    const { host, port } = this.place(node);
    return { host, port };
  }

  /** The node's own address, which clients use. It bypasses the links. */
  url(node: NodeId): string {
    const { host, port } = this.place(node);
    return `http://${host}:${port}`;
  }

  place(node: NodeId): NodePlace {
    return this.slot(node).place;
  }

  watch(watcher: ClusterWatcher): void {
    this.watchers.add(watcher);
  }

  async startAll(): Promise<void> {
    await this.addAll();
    const { nodes } = this;
    const { first = nodes.length } = this.options;
    await this.startGroup(nodes.slice(0, first));
    await this.startGroup(nodes.slice(first));
  }

  /** Gives every node its address and data directory, without starting it. */
  addAll(): Promise<void> {
    const { nodes: count, firstNumber = 1 } = this.options;
    return this.addSlots(Array.from({ length: count }, (_, index) => nodeId(firstNumber + index)));
  }

  /** Starts these nodes for the first time, together. */
  async startGroup(nodes: readonly NodeId[]): Promise<void> {
    const { signal } = this.options;
    const start = async (node: NodeId): Promise<void> => {
      try {
        await this.slot(node).start(signal);
      } catch (error) {
        this.reportNotStarted(node, error);
        throw signal?.aborted === true ? new Interrupted(message('interrupted-starting')) : error;
      }
    };
    await Promise.all(nodes.map(start));
  }

  /**
   * Applies all link changes together, then the node actions: concurrently across nodes, in order on each node.
   * Resolves when all have taken effect, with an error message for each failed action.
   */
  async perform(actions: readonly ClusterAction[]): Promise<readonly string[]> {
    const settings = actions.filter((action) => action.kind === 'link');
    if (settings.length > 0) await this.wiring.set(settings);
    const outcomes = await Promise.all(actions.map((action) => this.performOnNode(action)));
    return outcomes.filter((problem) => problem !== null);
  }

  /** Starts a reference node that is not yet a cluster member, links it to all others and announces it to them. */
  async addNode(): Promise<{ readonly node: NodeId; readonly problems: readonly string[] }> {
    const node = nodeId(Math.max(0, ...this.nodes.map(nodeNumber)) + 1);
    return { node, problems: await this.create(node) };
  }

  private async create(node: NodeId): Promise<readonly string[]> {
    this.hasGrown = true;
    await this.addSlots([node]);
    await this.slot(node).start();
    // Nodes that are down or paused get the new peer list when they start or resume.
    const running = this.nodes.filter((other) => this.slot(other).state === 'up');
    const problems = await Promise.all(running.map((other) => this.announcePeers(other)));
    return problems.filter((problem) => problem !== null);
  }

  /** Lets everything written so far survive a power loss, as if the cluster had been set up long before. */
  async syncDisks(): Promise<void> {
    await this.disks?.sync();
    for (const node of this.nodes) await this.disks?.onReady(nodeNumber(node));
  }

  /** Runs a one-off command under the supervisor. */
  runJob(job: Job): Promise<JobEnd> {
    const env = { ...job.env, [markVariable]: this.mark };
    return runJob({ ...job, env }, this.supervisor, this.jobs);
  }

  state(node: NodeId): NodeState {
    return this.slot(node).state;
  }

  processOf(node: NodeId): number {
    return this.slot(node).processId;
  }

  listensOn(node: NodeId): readonly number[] {
    return this.slot(node).listensOn();
  }

  isDown(node: NodeId): boolean {
    return this.state(node) === 'down';
  }

  get down(): readonly TestedNode[] {
    return [...this.slots.values()].filter(({ state }) => state === 'down');
  }

  /** The traffic counters of every link. */
  traffic(): Promise<readonly LinkTraffic[]> {
    return this.wiring.traffic();
  }

  /** The connections that the links have opened since the last call. */
  takeLinkConnections(): Promise<readonly PortPair[]> {
    return this.supervisor.order({ kind: 'connections' });
  }

  /** The URL through which `from` reaches `to`. */
  linkUrl(from: NodeId, to: NodeId): string {
    const link = this.wiring.peersOf(from).find(({ node }) => node === to);
    if (link === undefined) throw new HarnessError(`there is no link from ${from} to ${to}`);
    return link.url;
  }

  /** Kills every node and waits until all processes are gone. Idempotent. */
  close(): Promise<void> {
    return (this.closing ??= this.closeAll());
  }

  private async closeAll(): Promise<void> {
    try {
      await this.supervisor.close();
    } finally {
      await this.disks?.close();
    }
    this.wiring.close();
    for (const slot of this.slots.values()) slot.onClosed();
  }

  private get supervisor(): SupervisorClient {
    return this.parts.supervisor;
  }

  get wiring(): Wiring {
    return this.parts.wiring;
  }

  private get parts(): { readonly supervisor: SupervisorClient; readonly wiring: Wiring } {
    if (this.opened === undefined) throw new HarnessError('the cluster is not open');
    return this.opened;
  }

  private async performOnNode(action: ClusterAction): Promise<string | null> {
    try {
      if (action.kind === 'create') return (await this.create(action.node)).join('; ') || null;
      await this.execute(action);
      if (this.isInForce(action)) this.applied.add(action);
      const isBack = action.kind === 'start' || action.kind === 'resume';
      return isBack && this.hasGrown && this.slot(action.node).state === 'up'
        ? await this.announcePeers(action.node)
        : null;
    } catch (error) {
      // A failed node action is reported to the run. An unresponsive supervisor is fatal.
      const isStart = action.kind === 'start' || action.kind === 'create';
      if (error instanceof HarnessError && !isStart) throw error;
      if (isStart && this.failingDisks?.mayStop(action.node) === true) {
        await this.failingDisks.onStopped(action.node, (error as Error).message);
        return null;
      }
      if (isStart) this.reportNotStarted(action.node, error);
      return `${action.kind}: ${(error as Error).message}`;
    }
  }

  private reportNotStarted(node: NodeId, error: unknown): void {
    if (error instanceof NotStarted && error.failure !== undefined)
      for (const watcher of this.watchers) watcher.onNotStarted?.(node, error.failure);
  }

  /** A link's rule and a clock's offset are confirmed when they are set. */
  private isInForce(action: ClusterAction): boolean {
    if (action.kind === 'disk') return false;
    return action.kind === 'link' || action.kind === 'clock' || this.state(action.node) !== 'up';
  }

  private execute(action: Exclude<ClusterAction, { kind: 'create' }>): Promise<void> {
    if (action.kind === 'kill' || action.kind === 'stop' || action.kind === 'pause')
      this.slot(action.node).requireReach();
    switch (action.kind) {
      case 'discard':
        return this.slot(action.node).discard();
      case 'kill':
        if (action.erases === true) return this.erase(action.node);
        return action.damage === undefined
          ? this.slot(action.node).kill()
          : this.losePower(action.node, action.damage);
      case 'stop':
        return this.slot(action.node).stop();
      case 'start':
        return this.restart(action.node, action.env);
      case 'pause':
        return this.slot(action.node).pause();
      case 'resume':
        return this.slot(action.node).resume();
      case 'clock':
        return this.slot(action.node).setClock(action.offsetMs);
      case 'disk':
        return this.failingDisks!.set(action.node, action.trouble);
      case 'link':
      case 'custom':
        return Promise.resolve();
      default:
        return assertNever(action);
    }
  }

  private async erase(node: NodeId): Promise<void> {
    await this.slot(node).erase();
    this.disks?.syncFolder(nodeNumber(node), null);
  }

  private async losePower(node: NodeId, damage: Damage): Promise<void> {
    const loss = await this.slot(node).losePower(damage, this.diskPrng);
    if (loss !== null) this.watchers.forEach((watcher) => watcher.onDamaged?.(node, loss));
    await this.reportWrites(node);
  }

  private async restart(node: NodeId, env?: Variables): Promise<void> {
    await this.slot(node).start(undefined, env);
    await this.disks?.onReady(nodeNumber(node));
    // By now, most programs have read their data.
    await this.reportWrites(node);
  }

  private async reportWrites(node: NodeId): Promise<void> {
    // A reference node is known to keep all its data in its journal.
    if (this.options.program(this.place(node)).hasJournal === true) return;
    const writes = await this.disks?.writes(nodeNumber(node));
    if (writes !== undefined) this.watchers.forEach((watcher) => watcher.onWrites?.(node, writes));
  }

  /** Sends a node the current peer list. A restarted node only has the peers from its command line. */
  private async announcePeers(node: NodeId): Promise<string | null> {
    const urls = Object.fromEntries(this.wiring.peersOf(node).map(({ number, url }) => [number, url]));
    const problem = await postToHost(this.endpoint(node), '/host/peers', urls);
    return problem === null ? null : `the new peers could not be announced to ${node}: ${problem}`;
  }

  private async addSlots(nodes: readonly NodeId[]): Promise<void> {
    const ports = new Map<NodeId, number>();
    for (const node of nodes) ports.set(node, await this.choosePort(node));
    await this.wiring.add(ports);
    for (const node of nodes) this.slots.set(node, this.createSlot(node, ports.get(node) ?? 0));
  }

  private createSlot(node: NodeId, port: number): NodeSlot {
    const folder = join(this.options.folder, 'nodes', node);
    // A node that is added later belongs to no cluster yet, so it is started without peers.
    const peers = this.hasGrown ? [] : this.wiring.peersOf(node);
    const host = this.wiring.hostOf(node);
    const place = { node, number: nodeNumber(node), host, port, peers, dataDirectory: join(folder, 'data') };
    return new NodeSlot(this.supervisor, place, {
      program: this.options.program,
      folder,
      env: { PATH: process.env['PATH'] ?? '', PYTHONUNBUFFERED: '1', [markVariable]: this.mark },
      readyMs: this.options.readyMs ?? readyDefaultMs,
      readyClock: this.readyClock,
      stopGraceMs: this.options.stopGraceMs ?? shutdownMs,
      isPortFixed: this.fixedPort(node) !== undefined,
      network: this.wiring.network,
      prepare: this.options.prepare,
      handshake: this.options.handshake,
      sandbox: this.options.sandbox,
      disks: this.disks,
    });
  }

  private async choosePort(node: NodeId): Promise<number> {
    const port = this.fixedPort(node);
    if (port === undefined) return freePort();
    // A node with its own address cannot have a port conflict.
    const { wiring, network } = this.options;
    if (wiring !== undefined || network !== undefined || (await isPortFree(port))) return port;
    const choice =
      this.options.ports === undefined ? message('choose-base-port') : message('ports-are-fixed');
    throw new HarnessError(message('fixed-port-taken', { port, node, choice }));
  }

  private fixedPort(node: NodeId): number | undefined {
    const { basePort, ports, firstNumber = 1 } = this.options;
    const index = nodeNumber(node) - firstNumber;
    return ports === undefined ? basePort && basePort + index : ports[index];
  }

  private slot(node: NodeId): NodeSlot {
    const slot = this.slots.get(node);
    if (slot === undefined) throw new HarnessError(`there is no node ${node}`);
    return slot;
  }

  private onExit(exit: Exit): void {
    this.jobs.get(exit.node)?.(exit);
    const slot = this.slots.get(exit.node);
    if (slot?.onExit(exit) !== true) return;
    const errorLine = slot.errorLineOf(exit);
    const why = inEnglish(describeExit(exit)) + (errorLine === '' ? '' : `: ${errorLine}`);
    // If the watcher has ended, it has said so itself.
    if (this.failingDisks?.mayStop(exit.node) === true)
      return void this.failingDisks.onStopped(exit.node, why).catch(() => undefined);
    const failure = slot.failureOf(exit);
    for (const watcher of this.watchers) watcher.onExited(exit.node, why, failure);
  }
}
