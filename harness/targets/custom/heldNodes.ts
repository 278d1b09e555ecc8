/**
 * Nodes that a user's own fault has taken down. The nemesis does not count them as down, so this class stands between it
 * and the cluster: a node runs only if neither wants it down, and comes back paused if the nemesis wants that.
 */
import type { NodeId } from '../../base/ids.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import type { ClusterWatcher } from '../../runtime/process/processDriver.ts';
import type { RunningCluster } from '../systemUnderTest.ts';

export class HeldNodes {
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
    cluster.watch({ onExited: (node) => this.wanted.set(node, 'down'), onFailed: () => undefined });
  }

  watch(watcher: ClusterWatcher): void {
    this.watchers.push(watcher);
    this.cluster.watch(watcher);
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
      const holders = this.holders.get(node) ?? new Set();
      if (holders.has(fault)) return [];
      this.holders.set(node, holders.add(fault));
      const problems = this.cluster.isDown(node) ? [] : await this.takeDown(node, kind);
      for (const watcher of this.watchers) watcher.onHeld?.({ node, fault, isDown: true });
      return problems;
    });
  }

  /** Starts the node, unless something else keeps it down. Does nothing if the fault does not hold it. */
  release(node: NodeId, fault: string): Promise<readonly string[]> {
    return this.enqueue([node], async () => {
      const holders = this.holders.get(node);
      if (holders?.delete(fault) !== true) return [];
      if (holders.size === 0) this.holders.delete(node);
      const problems = holders.size > 0 || this.wanted.get(node) === 'down' ? [] : await this.bringUp(node);
      for (const watcher of this.watchers)
        watcher.onHeld?.({ node, fault, isDown: false, hasFailedToStart: problems.length > 0 });
      return problems;
    });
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

  private enqueue<T>(nodes: readonly NodeId[], change: () => Promise<T>): Promise<T> {
    const done = Promise.all(nodes.flatMap((node) => this.tails.get(node) ?? [])).then(change);
    const tail = done.catch(() => undefined);
    for (const node of nodes) this.tails.set(node, tail);
    return done;
  }
}
