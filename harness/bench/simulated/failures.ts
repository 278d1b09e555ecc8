/** Measures availability in virtual time during each failure that applies to a system. */
import type { FailureResults } from '../../contract/bench.ts';
import { Availability } from '../load/availability.ts';
import { possibleFailures } from '../load/failures.ts';
import { longEffort } from '../plan/effort.ts';
import { loadOf, simulateLoad, type Mix, type SimulatedSystem } from './simulateLoad.ts';

const atMs = 1000;
/** Longer than an election. */
const outageMs = 3000;

export function failuresOf(
  system: SimulatedSystem,
  mix: Mix,
  effort = longEffort,
): readonly FailureResults[] {
  return possibleFailures(system).map((failure) => failureOf(system, mix, failure, effort));
}

export function failureOf(
  system: SimulatedSystem,
  mix: Mix,
  failure: FailureResults['failure'],
  effort = longEffort,
): FailureResults {
  const availability = new Availability();
  const plan = {
    ...loadOf(mix, { kind: 'open', perSecond: effort.sim.failureRate, openMax: 10_000 }, atMs + outageMs),
    failure: { failure, atMs, lastsMs: outageMs },
  };
  simulateLoad(system, plan, failure, availability);
  return availability.results(failure);
}
