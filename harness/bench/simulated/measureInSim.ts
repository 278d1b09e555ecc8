/**
 * All measurements of a system in virtual time. The same system and seed give the same results on any machine, so
 * differences between systems come from their protocols alone.
 */
import type { Measured } from '../../contract/bench.ts';
import { fittedLegsOf } from '../../latency/networks.ts';
import { probedAfterMs } from '../load/loadPlan.ts';
import { longEffort, type Effort } from '../plan/effort.ts';
import { emptyResults, Unresponsive } from '../unresponsive.ts';
import { VersionsBehind } from '../staleness/versions.ts';
import { failuresOf } from './failures.ts';
import { freshnessOf } from './freshness.ts';
import { latenciesOf } from './latencies.ts';
import { lostWritesOf } from './lostWrites.ts';
import type { Mix } from './simulateLoad.ts';
import { throughputOf } from './throughput.ts';
import { verdictOf } from './verdict.ts';
import type { VirtualSystem } from './virtualSystem.ts';
import { joined, phraseOfError } from '../../contract/messages/index.ts';
import { shortTimeoutsOf, timingOf } from '../timing.ts';

/** The first of `mixes` is the primary load. For the others, only latency is measured. */
export async function measureInSim(
  system: VirtualSystem,
  mixes: readonly Mix[],
  effort = longEffort,
): Promise<Measured> {
  try {
    return await measureAll(system, mixes, effort);
  } catch (error) {
    if (!(error instanceof Unresponsive)) throw error;
    const advice = shortTimeoutsOf(system);
    const explained =
      advice.length === 0 ? error : new Unresponsive(joined([phraseOfError(error), ...advice], '. '));
    return { ...emptyResults(explained), timing: timingOf(system) };
  }
}

async function measureAll(system: VirtualSystem, mixes: readonly Mix[], effort: Effort): Promise<Measured> {
  const [primary, ...others] = mixes;
  if (primary === undefined) throw new RangeError('there is no load to measure');
  const versions = new VersionsBehind();
  const first = await latenciesOf(system, primary, versions, effort);
  const loads = [first];
  for (const mix of others) loads.push(await latenciesOf(system, mix, new VersionsBehind(), effort));
  // A program's throughput is limited by its CPU time, which virtual time does not measure.
  const isReference = system.target.isSimulatable === true;
  // Probes need reads and writes.
  const probed = primary.isCustom
    ? null
    : await freshnessOf(system, { afterMs: probedAfterMs, ...effort.sim.probes });
  const lostWrites = await lostWritesOf(system, effort);
  return {
    loads,
    capacity: isReference ? await throughputOf(system, primary, first, effort) : null,
    staleness: probed && { ...probed, versions: versions.shares, excluded: versions.excluded },
    failures: await failuresOf(system, primary, effort),
    ...(lostWrites && { lostWrites }),
    verdict: await verdictOf(system, effort),
    timing: timingOf(system),
    ...(fittedLegsOf(system.network) && { hasFittedEnds: true }),
  };
}
