/**
 * All that is measured of a system in virtual time. A pure function: the same system and seed give the same figures on any
 * machine, so that those of two systems differ by their protocols alone.
 */
import type { Measured } from '../../contract/bench.ts';
import type { System } from '../system.ts';
import { emptyResults, Unresponsive } from '../unresponsive.ts';
import { VersionsBehind } from '../staleness/versions.ts';
import { failuresOf } from './failures.ts';
import { freshnessOf } from './freshness.ts';
import { latenciesOf } from './latencies.ts';
import type { Mix } from './simulateLoad.ts';
import { throughputOf } from './throughput.ts';
import { verdictOf } from './verdict.ts';

/** `mixes`: what the load consists of, the headline first; the others are for latencies only. */
export function measureInSim(system: System, mixes: readonly Mix[]): Measured {
  try {
    return measuredWith(system, mixes);
  } catch (error) {
    if (error instanceof Unresponsive) return emptyResults(error);
    throw error;
  }
}

function measuredWith(system: System, mixes: readonly Mix[]): Measured {
  const [headline, ...others] = mixes;
  if (headline === undefined) throw new RangeError('there is no load to measure');
  const versions = new VersionsBehind();
  const first = latenciesOf(system, headline, versions);
  return {
    loads: [first, ...others.map((mix) => latenciesOf(system, mix, new VersionsBehind()))],
    capacity: throughputOf(system, headline, first),
    staleness: { ...freshnessOf(system), versions: versions.shares, excluded: versions.excluded },
    failures: failuresOf(system, headline),
    verdict: verdictOf(system),
  };
}
