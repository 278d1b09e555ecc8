/**
 * Keeps one cluster per system running between measurements. A Node process responds two to three times more slowly until V8 has
 * compiled its hot paths, which takes longer than a short run lasts. Warming up each cluster once is faster than warming up a new
 * one for every run.
 */
import { DisturbanceWatch } from '../../runtime/process/disturbanceWatch.ts';
import type { BenchSystem } from '../system.ts';
import { withFreshCluster, type FreshCluster, type Workspace } from './freshCluster.ts';
import { runLoad } from './runLoad.ts';

const warmUpMs = 3000;
const warmUpPlan = {
  keys: 16,
  keyChoice: 'uniform',
  readShare: 0.5,
  pace: { kind: 'closed', clients: 8 },
  warmUp: { atLeastMs: warmUpMs, atMostMs: warmUpMs },
  lastsMs: 0,
  timeoutMs: 2000,
} as const;

export interface Clusters extends Workspace {
  /** Without it, every measurement starts its own cluster. */
  readonly warm?: WarmClusters | undefined;
}

/** Calls `use` with the system's warm cluster, or else with a new one. `use` must inject no faults. */
export async function withCluster<T>(
  system: BenchSystem,
  clusters: Clusters,
  seed: number,
  use: (cluster: FreshCluster) => Promise<T>,
): Promise<T> {
  if (clusters.warm === undefined) return withFreshCluster(system, clusters, seed, use);
  return use(await clusters.warm.of(system));
}

export class WarmClusters {
  /** Since the last `close`. A cluster can also be disturbed while another is measured. */
  watch = new DisturbanceWatch();
  private readonly workspace: Workspace;
  private readonly started = new Map<BenchSystem, Promise<FreshCluster>>();
  private readonly stops: (() => Promise<void>)[] = [];

  constructor(workspace: Workspace) {
    this.workspace = workspace;
  }

  /** Starts and warms up the cluster on first use. */
  of(system: BenchSystem): Promise<FreshCluster> {
    const cluster = this.started.get(system) ?? this.start(system);
    this.started.set(system, cluster);
    return cluster;
  }

  /** Later uses start new clusters. */
  async close(): Promise<void> {
    this.started.clear();
    await Promise.all(this.stops.splice(0).map((stop) => stop()));
    this.watch = new DisturbanceWatch();
  }

  private start(system: BenchSystem): Promise<FreshCluster> {
    const { seed } = system.config;
    const { signal } = this.workspace;
    const workspace = { ...this.workspace, watch: this.watch };
    return new Promise((resolve, reject) => {
      const stopped: Promise<void> = withFreshCluster(system, workspace, seed, async (cluster) => {
        const plan = { ...warmUpPlan, keyPrefix: cluster.nextKeyPrefix() };
        await runLoad({ system, running: cluster.running, plan, seed, signal });
        await new Promise<void>((release) => {
          this.stops.push(() => {
            release();
            return stopped;
          });
          resolve(cluster);
        });
      });
      stopped.catch(reject);
    });
  }
}
