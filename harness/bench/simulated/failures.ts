/** Measures availability in virtual time during each failure that applies to a system. */
import type { FailureResults } from '../../contract/bench.ts';
import { Availability } from '../load/availability.ts';
import { possibleFailures } from '../load/failures.ts';
import { outageOf, sampledMs } from '../load/outage.ts';
import { longEffort } from '../plan/effort.ts';
import { hasOwnClient } from '../system.ts';
import { loadOf, simulateLoad, type Mix } from './simulateLoad.ts';
import type { VirtualSystem } from './virtualSystem.ts';
import { forClients } from '../load/geography.ts';
import { evenReadShare } from '../load/mix.ts';

const shortestOutageMs = 3000;
/** Proxies limit their requests in flight. Between regions, a higher rate would overload them whether or not a node is down. */
const proxiedPerSecond = 40;

export async function failuresOf(
  system: VirtualSystem,
  mix: Mix,
  effort = longEffort,
): Promise<readonly FailureResults[]> {
  const results: FailureResults[] = [];
  // A client library hides which node leads.
  const failures = possibleFailures(system).filter((one) => one !== 'leader-killed' || !hasOwnClient(system));
  for (const failure of failures) results.push(await failureOf(system, mix, failure, effort));
  return results;
}

export async function failureOf(
  system: VirtualSystem,
  mix: Mix,
  failure: FailureResults['failure'],
  effort = longEffort,
): Promise<FailureResults> {
  const { isProxied } = system.description.roster;
  const rate = Math.min(effort.sim.failureRate, isProxied ? proxiedPerSecond : Infinity);
  const shortestMs = Math.max(shortestOutageMs, sampledMs(rate));
  const outage = outageOf(system, failure, shortestMs);
  const { atLeastMs, atMostMs } = outage;
  const availability = new Availability(outage);
  const atMs = atLeastMs / 3;
  // A longer outage needs no more operations.
  const perSecond = (rate * shortestMs) / atLeastMs;
  const plan = {
    ...loadOf(mix, { kind: 'open', perSecond, openMax: 10_000 }, atMs + atLeastMs),
    ...forClients(system.network),
    readShare: evenReadShare,
    keys: effort.sim.keys,
    lastsMsMax: atMs + atMostMs,
    failure: { failure, atMs },
  };
  await simulateLoad(system, plan, failure, availability);
  return availability.results(failure);
}
