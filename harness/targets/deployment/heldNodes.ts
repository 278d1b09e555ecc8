/**
 * Nodes that a user's own fault, or a membership hook, has taken down. The nemesis does not count them as down, so this
 * class stands between it and the cluster: a node runs only if neither wants it down, and comes back paused if the
 * nemesis wants that.
 */
import type { NodeId } from '../../base/ids.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import type { ClusterWatcher } from '../../runtime/process/processDriver.ts';
import type { RunningCluster } from '../systemUnderTest.ts';

export class HeldNodes {
  /** Names the fault that expects this exit, if any. That fault then holds the node, and no exit is reported. */
  claimExit: ((node: NodeId, why: string) => string | undefined) | undefined;
  private readonly cluster: RunningCluster;
  private readonly watchers: ClusterWatcher[] = [];
  /** The faults that keep each node down. */
  private readonly holders = new Map<NodeId, Set<string>>();
  /** What the nemesis believes. Other nodes are up. */
  private readonly wanted = new Map<NodeId, 'down' | 'paused'>();
  /** The last change of each node. Its changes run one at a time, so that none sees it halfway through another. */
  private readonly tails = new Map<NodeId, Promise<unknown>>();

  constructor(cluster: RunningCluster) {
    this.cluster = cluster;
    cluster.watch({ onExited: this.onExited.bind(this), onFailed: () => undefined });
  }

  watch(watcher: ClusterWatcher): void {
    this.watchers.push(watcher);
    this.cluster.watch({ ...watcher, onExited: () => undefined });
  }

  isHeld(node: NodeId, fault: string): boolean {
    return this.holders.get(node)?.has(fault) === true;
  }

  /** Performs the nemesis's actions, except those that need a held node's process. */
  perform(actions: readonly ClusterAction[]): Promise<readonly string[]> {
    const nodes = actions.flatMap((action) => (action.kind === 'link' ? [] : [action.node]));
    return this.enqueue(nodes, () => {
      const possible = actions.filter((action) => {
        if (action.kind === 'kill' || action.kind === 'stop') this.wanted.set(action.node, 'down');
        if (action.kind !== 'start' && action.kind !== 'pause' && action.kind !== 'resume') return true;
        if (action.kind === 'pause') this.wanted.set(action.node, 'paused');
        else this.wanted.delete(action.node);
        return !this.holders.has(action.node);
      });
      return this.cluster.perform(possible);
    });
  }

  /** Resolves once the node's process is gone, with a message for each failed action. */
  hold(node: NodeId, fault: string, kind: 'kill' | 'stop'): Promise<readonly string[]> {
    return this.enqueue([node], async () => {
      const problems = this.cluster.isDown(node) ? [] : await this.takeDown(node, kind);
      this.addHolder(node, fault);
      return problems;
    });
  }

  /** Like `hold`, and also deletes the node's data. */
  erase(node: NodeId, fault: string): Promise<readonly string[]> {
    return this.enqueue([node], () => {
      this.addHolder(node, fault);
      return this.cluster.perform([{ kind: 'kill', node, erases: true }]);
    });
  }

  /** Holds a node whose last start failed, so that `release` tries again. */
  holdIfFailed(node: NodeId, fault: string): Promise<void> {
    return this.enqueue([node], () => {
      if (this.cluster.isDown(node) && this.wanted.get(node) !== 'down') this.addHolder(node, fault);
    });
  }

  /** Starts the node, unless something else keeps it down. Does nothing if the fault does not hold it. */
  release(node: NodeId, fault: string): Promise<readonly string[]> {
    return this.enqueue([node], async () => {
      const holders = this.holders.get(node);
      if (holders?.delete(fault) !== true) return [];
      if (holders.size === 0) this.holders.delete(node);
      const problems = holders.size > 0 || this.wanted.get(node) === 'down' ? [] : await this.bringUp(node);
      // It may have exited again while its `started` hook ran.
      if (this.isHeld(node, fault)) return problems;
      for (const watcher of this.watchers)
        watcher.onHeld?.({ node, fault, isDown: false, hasFailedToStart: problems.length > 0 });
      return problems;
    });
  }

  private onExited(node: NodeId, why: string, failure?: ProcessFailure): void {
    const fault = this.claimExit?.(node, why);
    if (fault !== undefined) return this.addHolder(node, fault);
    this.wanted.set(node, 'down');
    for (const watcher of this.watchers) watcher.onExited(node, why, failure);
  }

  private addHolder(node: NodeId, fault: string): void {
    if (this.isHeld(node, fault)) return;
    this.holders.set(node, new Set(this.holders.get(node)).add(fault));
    for (const watcher of this.watchers) watcher.onHeld?.({ node, fault, isDown: true });
  }

  private async takeDown(node: NodeId, kind: 'kill' | 'stop'): Promise<readonly string[]> {
    // A paused process cannot handle SIGTERM.
    if (kind === 'stop' && this.wanted.get(node) === 'paused')
      await this.cluster.perform([{ kind: 'resume', node }]);
    return this.cluster.perform([{ kind, node }]);
  }

  private async bringUp(node: NodeId): Promise<readonly string[]> {
    const problems = await this.cluster.perform([{ kind: 'start', node }]);
    if (this.cluster.isDown(node) || this.wanted.get(node) !== 'paused') return problems;
    return [...problems, ...(await this.cluster.perform([{ kind: 'pause', node }]))];
  }

  private enqueue<T>(nodes: readonly NodeId[], change: () => T | Promise<T>): Promise<T> {
    const done = Promise.all(nodes.flatMap((node) => this.tails.get(node) ?? [])).then(change);
    const tail = done.catch(() => undefined);
    for (const node of nodes) this.tails.set(node, tail);
    return done;
  }
}
