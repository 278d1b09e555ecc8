/**
 * All measurements of a system in virtual time. A pure function: the same system and seed give the same results on
 * any machine, so differences between systems come from their protocols alone.
 */
import type { Measured } from '../../contract/bench.ts';
import { probedAfterMs } from '../load/loadPlan.ts';
import { longEffort, type Effort } from '../plan/effort.ts';
import type { ReferenceSystem } from '../system.ts';
import { emptyResults, Unresponsive } from '../unresponsive.ts';
import { VersionsBehind } from '../staleness/versions.ts';
import { failuresOf } from './failures.ts';
import { freshnessOf } from './freshness.ts';
import { latenciesOf } from './latencies.ts';
import type { Mix } from './simulateLoad.ts';
import { throughputOf } from './throughput.ts';
import { verdictOf } from './verdict.ts';

/** The first of `mixes` is the primary load. For the others, only latency is measured. */
export function measureInSim(system: ReferenceSystem, mixes: readonly Mix[], effort = longEffort): Measured {
  try {
    return measureAll(system, mixes, effort);
  } catch (error) {
    if (error instanceof Unresponsive) return emptyResults(error);
    throw error;
  }
}

function measureAll(system: ReferenceSystem, mixes: readonly Mix[], effort: Effort): Measured {
  const [primary, ...others] = mixes;
  if (primary === undefined) throw new RangeError('there is no load to measure');
  const versions = new VersionsBehind();
  const first = latenciesOf(system, primary, versions, effort);
  return {
    loads: [first, ...others.map((mix) => latenciesOf(system, mix, new VersionsBehind(), effort))],
    capacity: throughputOf(system, primary, first, effort),
    staleness: {
      ...freshnessOf(system, { afterMs: probedAfterMs, ...effort.sim.probes }),
      versions: versions.shares,
      excluded: versions.excluded,
    },
    failures: failuresOf(system, primary, effort),
    verdict: verdictOf(system, effort),
  };
}
