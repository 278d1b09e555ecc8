/** How fresh reads are on real processes: probes of staleness, and nothing else, so that no queue keeps messages waiting. */
import { probedAfterMs, type LoadPlan } from '../load/loadPlan.ts';
import type { Surroundings } from '../staleness/predictSystem.ts';
import type { Probed } from '../staleness/results.ts';
import { runLoad } from './runLoad.ts';
import { surroundingsDuring } from './surroundings.ts';
import { withFreshCluster, type Workspace } from './freshCluster.ts';
import type { System } from '../system.ts';

export interface FreshnessSettings extends Workspace {
  readonly seed: number;
  /** Operations; a probe has two of them, a write and a read. */
  readonly perSecond: number;
  readonly lastsMs?: number;
}

export interface Freshness {
  readonly probed: readonly Probed[];
  /** What a prediction has to know beside the network. */
  readonly surroundings: Surroundings;
}

const lastsDefaultMs = 5000;

export async function freshnessOf(system: System, settings: FreshnessSettings): Promise<Freshness> {
  const { seed, signal, perSecond, lastsMs = lastsDefaultMs } = settings;
  const plan: LoadPlan = {
    keys: 10,
    keyChoice: 'uniform',
    readShare: 0.5,
    pace: null,
    warmUp: { atLeastMs: 0, atMostMs: 0 },
    lastsMs,
    probes: { perSecond: perSecond / 2, afterMs: probedAfterMs },
    timeoutMs: 2000,
  };
  return withFreshCluster(system, settings, seed, async (fresh) => {
    const client = await fresh.running.connect();
    try {
      const probing = runLoad({ system, running: fresh.running, plan, seed, signal });
      const surroundings = await surroundingsDuring(probing, fresh, client);
      return { probed: (await probing).probes, surroundings };
    } finally {
      client.close();
    }
  });
}
