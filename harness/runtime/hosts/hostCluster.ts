/** Performs a run's actions on the hosts of a running cluster, and confirms at the end that they have healed. */
import { join } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import { EffectCounter } from '../../contract/effects.ts';
import { HarnessError, messageOf } from '../../contract/exit.ts';
import { inEnglish, message, type Phrase } from '../../contract/messages/index.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import type { LinkTraffic } from '../process/links/link.ts';
import type { ClusterWatcher } from '../process/processDriver.ts';
import { ReadyClock } from '../process/readyClock.ts';
import { healHost, type Healing } from './heal.ts';
import { Host } from './host.ts';
import { peersOf } from './peers.ts';
import type { HostAccess } from './session.ts';
import { ShellLost } from './shell.ts';

export interface HostClusterOptions {
  readonly hosts: readonly HostAccess[];
  /** Gets a subfolder with the logs of each node. */
  readonly folder: string;
  /** Without partitions, the firewalls are left alone. */
  readonly hasPartitions: boolean;
  /** What the user can run if a host is not known to be healthy. */
  readonly healCommand: string;
}

type NodeAction = Exclude<ClusterAction, { kind: 'link' }>;

export class HostCluster {
  readonly readyClock = new ReadyClock();
  /** What the hosts have confirmed so far. */
  readonly applied = new EffectCounter();
  private readonly options: HostClusterOptions;
  private readonly hosts: Host[] = [];
  private readonly watchers: ClusterWatcher[] = [];
  /** What has happened so far, for a watcher that comes later. */
  private readonly events: ((watcher: ClusterWatcher) => void)[] = [];
  /** The hosts whose lease has ended. */
  private readonly healings = new Map<Host, Promise<Healing>>();

  /** No host is changed until all have been examined. Throws UsageError or HarnessError. */
  static async open(options: HostClusterOptions): Promise<HostCluster> {
    const cluster = new HostCluster(options);
    try {
      await cluster.connect();
      return cluster;
    } catch (error) {
      for (const host of cluster.hosts) host.close();
      throw error;
    }
  }

  private constructor(options: HostClusterOptions) {
    this.options = options;
  }

  watch(watcher: ClusterWatcher): void {
    this.watchers.push(watcher);
    // A run takes no report before it has started, which it does once it has subscribed.
    for (const event of this.events) queueMicrotask(() => event(watcher));
  }

  isDown(node: NodeId): boolean {
    return this.hosts.some((host) => host.access.node === node && host.isDown);
  }

  /** Resolves with a message for each failed action. */
  async perform(actions: readonly ClusterAction[]): Promise<readonly string[]> {
    return (await Promise.all(this.hosts.map((host) => this.performOn(host, actions)))).flat();
  }

  /** Counts packets, since a filter sees no messages. TCP sends them again later, so they are held and not lost. */
  traffic(): readonly LinkTraffic[] {
    const others = { dropped: 0, delayed: 0, duplicated: 0, reset: 0 };
    return this.hosts.flatMap(({ access, packets }) =>
      [...packets].map(([from, { passed, dropped }]) => ({
        ...others,
        from,
        to: access.node,
        passed,
        held: dropped,
      })),
    );
  }

  /** Ends the leases, and resolves with the warnings of the run once every host has been checked. */
  async close(): Promise<readonly Phrase[]> {
    const warnings: Phrase[] = [];
    for (const { problem } of await Promise.all(this.hosts.map((host) => this.release(host))))
      if (problem !== undefined)
        warnings.push(message('run-heal', { problem, command: this.options.healCommand }));
    for (const { access, wasRestartedEarly } of this.hosts)
      if (wasRestartedEarly) warnings.push(message('restarted-early', { node: access.node }));
    return warnings;
  }

  private async connect(): Promise<void> {
    const { hosts, folder, hasPartitions, healCommand } = this.options;
    const peers = hasPartitions ? await peersOf(hosts) : [];
    const opened = await Promise.allSettled(
      hosts.map((access) => Host.open(access, join(folder, access.node), healCommand)),
    );
    for (const one of opened) if (one.status === 'fulfilled') this.hosts.push(one.value);
    for (const one of opened) if (one.status === 'rejected') throw one.reason;
    const sshPorts = this.hosts.map(({ sshPort }) => sshPort);
    const prepare = async (host: Host): Promise<void> => {
      const { node } = host.access;
      await host.lease({
        onExited: () => this.emit((watcher) => watcher.onExited(node, message('process-gone').text)),
        onLeaseLost: (why) => this.onLeaseLost(host, why),
      });
      const others = peers.filter((peer) => peer.node !== node);
      if (hasPartitions) await host.prepareCuts(others, sshPorts);
      await host.followLog();
    };
    await Promise.all(this.hosts.map(prepare));
  }

  private async performOn(host: Host, actions: readonly ClusterAction[]): Promise<readonly string[]> {
    const { node } = host.access;
    const links = actions.filter((action) => action.kind === 'link').filter(({ to }) => to === node);
    const own = actions.filter((action) => action.kind !== 'link').filter((action) => action.node === node);
    const cuts = new Map(links.map(({ from, rule }) => [from, rule.mode !== 'pass']));
    const problems: string[] = [];
    const attempt = async (
      kind: ClusterAction['kind'],
      isUndoing: boolean,
      act: Promise<void>,
    ): Promise<void> => {
      const problem = await this.problemOf(host, act, isUndoing);
      if (problem !== undefined) return void problems.push(`${kind}: ${problem}`);
      for (const action of [...links, ...own]) if (action.kind === kind) this.applied.add(action);
    };
    if (cuts.size > 0) await attempt('link', ![...cuts.values()].includes(true), host.cut(cuts));
    for (const action of own)
      await attempt(action.kind, action.kind === 'start' || action.kind === 'resume', this.act(host, action));
    return problems;
  }

  /** A host whose lease is lost undoes its faults itself, so being unable to ask for that is no failure of the system. */
  private async problemOf(host: Host, act: Promise<void>, isUndoing: boolean): Promise<string | undefined> {
    try {
      await act;
      return undefined;
    } catch (error) {
      if (!(error instanceof ShellLost)) return messageOf(error);
      this.onLeaseLost(host, error.message);
      if (!isUndoing) return message('host-failed', { node: host.access.node, why: error.message }).text;
      // The fault may last for the rest of the lease. Final reads during it would take a cut replica for a diverged one.
      await this.release(host);
      return undefined;
    }
  }

  private async act(host: Host, action: NodeAction): Promise<void> {
    switch (action.kind) {
      case 'kill':
      case 'stop':
        return host.takeDown(action.kind);
      case 'start':
        return host.start(this.readyClock);
      case 'pause':
        return host.pause();
      case 'resume':
        return host.resume();
      // Only ever the reset that follows a failed action: no clock was shifted.
      case 'clock':
        return;
      case 'create':
      case 'discard':
      case 'disk':
      case 'custom':
        throw new HarnessError(message('not-on-hosts'));
    }
  }

  private onLeaseLost(host: Host, why: string): void {
    if (this.healings.has(host)) return;
    host.note(`lease lost: ${why}`);
    // The keeper may be what was lost, so this does not wait for the end of the run.
    void this.release(host);
    this.emit((watcher) => watcher.onLeaseLost?.(host.access.node, why));
  }

  private release(host: Host): Promise<Healing> {
    const healing = this.healings.get(host) ?? healed(host);
    this.healings.set(host, healing);
    return healing;
  }

  private emit(event: (watcher: ClusterWatcher) => void): void {
    this.events.push(event);
    for (const watcher of this.watchers) event(watcher);
  }
}

async function healed(host: Host): Promise<Healing> {
  host.close();
  const healing = await healHost(host.access);
  host.note(inEnglish(healing.problem ?? 'healed: no fault remains'));
  return healing;
}
