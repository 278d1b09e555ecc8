/** Measures staleness on real processes. Only probes run, with no other load, so that messages do not queue. */
import { probedAfterMs, type LoadPlan } from '../load/loadPlan.ts';
import type { MachineLatencies } from '../staleness/predictSystem.ts';
import { standardError, type Probed } from '../staleness/results.ts';
import { runLoad } from './runLoad.ts';
import { sampleLatenciesDuring } from './machineLatencies.ts';
import type { FreshCluster } from './freshCluster.ts';
import { withCluster, type Clusters } from './warmClusters.ts';
import type { BenchSystem } from '../system.ts';
import { forClients } from '../load/geography.ts';

export interface FreshnessSettings extends Clusters {
  readonly seed: number;
  /** Operations per second. A probe is two operations, a write and a read. */
  readonly perSecond: number;
  /** The length of one pass. */
  readonly lastsMs?: number;
  /** Passes are added until the standard error of each share is below this. Default: one pass. */
  readonly errorMax?: number;
}

export interface Freshness {
  readonly probed: readonly Probed[];
  /** Disk and client latencies, which the prediction needs in addition to the network's. */
  readonly surroundings: MachineLatencies;
}

const defaultDurationMs = 5000;
const passesMax = 6;

export async function freshnessOf(system: BenchSystem, settings: FreshnessSettings): Promise<Freshness> {
  return withCluster(system, settings, settings.seed, async (cluster) => {
    const client = await cluster.running.connect();
    try {
      const probing = probe(system, cluster, settings);
      const surroundings = await sampleLatenciesDuring(probing, cluster, client);
      return { probed: await probing, surroundings };
    } finally {
      client.close();
    }
  });
}

/** Probes every delay once, then repeats the delays whose share of fresh reads is still imprecise. */
async function probe(
  system: BenchSystem,
  { running, nextKeyPrefix }: FreshCluster,
  { seed, signal, perSecond, lastsMs = defaultDurationMs, errorMax = Infinity }: FreshnessSettings,
): Promise<readonly Probed[]> {
  const counts = probedAfterMs.map((afterMs) => ({ afterMs, reads: 0, fresh: 0, lateMs: 0 }));
  for (let pass = 0, imprecise = counts; pass < passesMax && imprecise.length > 0; pass++) {
    const plan: LoadPlan = {
      ...forClients(system.network),
      keys: 10,
      keyPrefix: nextKeyPrefix(),
      keyChoice: 'uniform',
      readShare: 0.5,
      pace: null,
      warmUp: { atLeastMs: 0, atMostMs: 0 },
      lastsMs,
      probes: { perSecond: perSecond / 2, afterMs: imprecise.map(({ afterMs }) => afterMs) },
      timeoutMs: 2000,
    };
    const { probes } = await runLoad({ system, running, plan, seed: seed + pass, signal });
    for (const [at, count] of imprecise.entries()) {
      count.reads += probes[at]?.reads ?? 0;
      count.lateMs = probes[at]?.lateMs ?? 0;
      count.fresh += probes[at]?.fresh ?? 0;
    }
    imprecise = counts.filter((count) => standardError(count) >= errorMax);
  }
  return counts;
}
