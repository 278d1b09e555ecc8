/** Collects the disturbances of one run on real processes, from before its nodes start. */
import { setTimeout as sleep } from 'node:timers/promises';
import { outsideSignalOf, type NodeKilled } from '../../contract/disturbance.ts';
import { nsPerMs, type Op } from '../../contract/event.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';
import type { Recorded } from '../../contract/recorded.ts';
import type { ClusterWatcher, DrivenCluster } from './processDriver.ts';
import { monotonicNs, watchSuspensions } from './suspensions.ts';

/** A node's connections break before the supervisor reports its exit. */
const reportDelayMs = 300;

export class DisturbanceWatch {
  private readonly suspensions = watchSuspensions();
  /** Timed by the machine's monotonic clock. */
  private readonly kills: NodeKilled[] = [];
  private startedNs: number | undefined;

  /**
   * Watches the processes of a system while `start` runs. From then on, only the exits that its cluster reports count, which
   * leaves out those that a user's own fault has caused.
   */
  async follow<System extends { readonly cluster: Pick<DrivenCluster, 'watch'> }>(
    start: (watcher: ClusterWatcher) => Promise<System>,
  ): Promise<System> {
    let hasStarted = false;
    const system = await start(
      watcherOf((node, failure) => {
        if (!hasStarted) this.note(node, failure);
      }),
    );
    hasStarted = true;
    system.cluster.watch(watcherOf((node, failure) => this.note(node, failure)));
    return system;
  }

  /** Waits a moment after a failed request: a test may end there, before the death of the node is known. */
  async endHistory(history: readonly Op[], startedNs: number): Promise<void> {
    this.startedNs = startedNs;
    const failed = history.findLast(({ error }) => error !== undefined);
    if (failed === undefined) return;
    const leftMs = reportDelayMs - (monotonicNs() - startedNs - failed.timeNs) / nsPerMs;
    if (leftMs > 0) await sleep(leftMs);
  }

  /** In order, timed from the start of the history. Without a history, they all precede it. */
  recorded(): Pick<Recorded, 'disturbances'> {
    const { startedNs = monotonicNs() } = this;
    const kills = this.kills.map((kill) => ({ ...kill, timeNs: kill.timeNs - startedNs }));
    const all = [...this.suspensions(startedNs), ...kills].sort((one, other) => one.timeNs - other.timeNs);
    return all.length === 0 ? {} : { disturbances: all };
  }

  private note(node: string, failure: ProcessFailure | undefined): void {
    const signal = failure && outsideSignalOf(failure.ending);
    if (signal !== undefined) this.kills.push({ kind: 'node-killed', timeNs: monotonicNs(), node, signal });
  }
}

function watcherOf(onFailure: (node: string, failure: ProcessFailure | undefined) => void): ClusterWatcher {
  return {
    onExited: (node, _, failure) => onFailure(node, failure),
    onNotStarted: onFailure,
    onFailed: () => undefined,
  };
}
