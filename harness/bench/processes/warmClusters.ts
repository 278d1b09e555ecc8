/**
 * Keeps one cluster per system running between measurements. A Node process responds two to three times more slowly until V8 has
 * compiled its hot paths, which takes longer than a short run lasts. Warming up each cluster once is faster than warming up a new
 * one for every run. Systems that differ only in the quorum sizes that their requests carry share a cluster.
 */
import { sizedOperations } from '../../client/profiles/quorum.ts';
import { transportOf } from '../../contract/transport.ts';
import { DisturbanceWatch } from '../../runtime/process/disturbanceWatch.ts';
import type { BenchSystem } from '../system.ts';
import { withFreshCluster, type FreshCluster, type Workspace } from './freshCluster.ts';
import { runLoad } from './runLoad.ts';

/** In namespaces, mostly the clients have to be compiled. */
const warmUpMs = { reference: 3000, other: 1000 };
const warmUpPlan = {
  keys: 16,
  keyChoice: 'uniform',
  readShare: 0.5,
  pace: { kind: 'closed', clients: 8 },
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

/** The reference quorum nodes take r and w with each request. Other systems are returned as they are. */
export function withSizesInRequests(system: BenchSystem): BenchSystem {
  const { target, model, config, profile } = system;
  const { r, w } = config.options;
  const takesSizes =
    target.isSimulatable && model.name === 'quorum' && transportOf(config.options) === 'http';
  if (!takesSizes || !r || !w) return system;
  const operations = { ...profile.operations, ...sizedOperations };
  return { ...system, profile: { ...profile, operations, options: { ...profile.options, r, w } } };
}

/** The same for systems that can share a cluster. */
export function clusterKey({ subject, config, profile, network }: BenchSystem): string {
  const { r: _r, w: _w, ...others } = config.options;
  const options = profile.operations.read === sizedOperations.read ? others : config.options;
  return JSON.stringify([subject.model, config.nodes, options, network]);
}

export class WarmClusters {
  /** Since the last `close`. A cluster can also be disturbed while another is measured. */
  watch = new DisturbanceWatch();
  private readonly workspace: Workspace;
  private readonly started = new Map<string, Promise<FreshCluster>>();
  private readonly stops: (() => Promise<void>)[] = [];

  constructor(workspace: Workspace) {
    this.workspace = workspace;
  }

  /** Starts and warms up the cluster on first use. */
  of(system: BenchSystem): Promise<FreshCluster> {
    const key = clusterKey(system);
    const cluster = this.started.get(key) ?? this.start(system);
    this.started.set(key, cluster);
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
        const ms = warmUpMs[system.target.isSimulatable ? 'reference' : 'other'];
        const warmUp = { atLeastMs: ms, atMostMs: ms };
        const plan = { ...warmUpPlan, warmUp, keyPrefix: cluster.nextKeyPrefix() };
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
