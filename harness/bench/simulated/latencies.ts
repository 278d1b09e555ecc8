/** Measures latency in an open loop, and how many versions behind the reads are. */
import type { LoadResults } from '../../contract/bench.ts';
import { History } from '../../history/columns/history.ts';
import { loadResultsOf, RunTimes } from '../load/operationTimes.ts';
import { RegionTimes } from '../load/regionTimes.ts';
import { longEffort } from '../plan/effort.ts';
import type { VersionsBehind } from '../staleness/versions.ts';
import { loadOf, simulateLoad, type Mix } from './simulateLoad.ts';
import type { VirtualSystem } from './virtualSystem.ts';
import { rarerShareOf, rareShares } from '../load/mix.ts';

/** The length of a run, chosen so that the rarer kind of operation also has enough samples. */
export function runDurationMs(
  { readShare }: Pick<Mix, 'readShare'>,
  { sim, latencyRate } = longEffort,
): number {
  const rarerShare = rarerShareOf({ readShare });
  // In a load of one kind, every operation is a sample of it.
  const rarerPerSecond = latencyRate * (rarerShare === 0 ? 1 : Math.max(rareShares.sim, rarerShare));
  return Math.max(sim.runMs, Math.ceil((1000 * sim.samplesPerKind) / sim.latencyRuns / rarerPerSecond));
}

/** Every run has a fresh cluster; all reads are added to `versions`. */
export async function latenciesOf(
  system: VirtualSystem,
  mix: Mix,
  versions: VersionsBehind,
  effort = longEffort,
): Promise<LoadResults> {
  const { network } = system;
  const { roster } = system.description;
  const lastsMs = runDurationMs(mix, effort);
  const perSecond = effort.latencyRate;
  // The table of regions needs operations at every node. If the clients use only some, they get a run of their own.
  const isOneRun = network.clients?.length === network.regions?.length;
  const plan = {
    ...loadOf(mix, { kind: 'open', perSecond, openMax: 10_000 }, lastsMs),
    keys: effort.sim.keys,
  };
  const runs: Parameters<typeof loadResultsOf>[0]['runs'][number][] = [];
  for (let block = 0; block < effort.sim.latencyRuns; block++) {
    const purpose = `latencies/${mix.readShare}/${mix.keys}/${block}`;
    const [times, regions] = [new RunTimes(), new RegionTimes(network, roster)];
    const history = await simulateLoad(system, isOneRun ? { ...plan, network } : plan, purpose, {
      onOperation: (operation) => {
        regions.add(operation);
        if (isOneRun) times.add(operation);
      },
    });
    // Without writes, no read can be behind.
    if (!mix.isCustom && mix.readShare < 1) versions.add(History.of(history));
    if (!isOneRun)
      await simulateLoad(system, { ...plan, network }, purpose, {
        onOperation: (operation) => times.add(operation),
      });
    const run = { seed: system.config.seed, block, ...times.figures(lastsMs), lagMs: 0, repeated: 0 };
    runs.push({ run, read: times.read.times(), write: times.write.times(), regions: regions.runs() });
  }
  return loadResultsOf({ load: { ...mix, perSecond, ofCapacity: null }, runs });
}
