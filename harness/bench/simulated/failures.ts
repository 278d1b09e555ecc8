/** Measures availability in virtual time during each failure that applies to a system. */
import type { FailureResults } from '../../contract/bench.ts';
import { rosterOf } from '../../contract/roster.ts';
import { Availability } from '../load/availability.ts';
import { possibleFailures } from '../load/failures.ts';
import { outageOf } from '../load/outage.ts';
import { longEffort } from '../plan/effort.ts';
import type { ReferenceSystem } from '../system.ts';
import { loadOf, simulateLoad, type Mix } from './simulateLoad.ts';
import { forClients } from '../load/geography.ts';

const shortestOutageMs = 3000;
/** Proxies limit their requests in flight. Between regions, a higher rate would overload them whether or not a node is down. */
const proxiedPerSecond = 40;

export function failuresOf(
  system: ReferenceSystem,
  mix: Mix,
  effort = longEffort,
): readonly FailureResults[] {
  return possibleFailures(system).map((failure) => failureOf(system, mix, failure, effort));
}

export function failureOf(
  system: ReferenceSystem,
  mix: Mix,
  failure: FailureResults['failure'],
  effort = longEffort,
): FailureResults {
  const outage = outageOf(system, failure, shortestOutageMs);
  const { atLeastMs, atMostMs } = outage;
  const availability = new Availability(outage);
  const atMs = atLeastMs / 3;
  const { isProxied } = rosterOf(system.model, system.config.options, system.config.nodes);
  // A longer outage needs no more operations.
  const perSecond = ((isProxied ? proxiedPerSecond : effort.sim.failureRate) * shortestOutageMs) / atLeastMs;
  const plan = {
    ...loadOf(mix, { kind: 'open', perSecond, openMax: 10_000 }, atMs + atLeastMs),
    ...forClients(system.network),
    lastsMsMax: atMs + atMostMs,
    failure: { failure, atMs },
  };
  simulateLoad(system, plan, failure, availability);
  return availability.results(failure);
}
