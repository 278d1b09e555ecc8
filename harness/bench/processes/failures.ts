/** What failures cost on real processes: one after the other on the same cluster, while a load goes on. */
import type { FailureResults, LoadResults } from '../../contract/bench.ts';
import { Availability } from '../load/availability.ts';
import { possibleFailures } from '../load/failures.ts';
import { runLoad } from './runLoad.ts';
import { withFreshCluster, type Workspace } from './freshCluster.ts';
import type { System } from '../system.ts';

type Failure = FailureResults['failure'];

export interface FailureSettings extends Workspace {
  readonly load: Pick<LoadResults, 'readShare' | 'keys' | 'perSecond'>;
  readonly seed: number;
  /** All that such a system can have, unless given. */
  readonly failures?: readonly Failure[];
}

const warmUpMs = 700;
/** How the system does without the failure. */
const beforeMs = 800;
const failureMs = 2500;
/** Who gets no answer for so long has waited in vain. */
const timeoutMs = 1000;

export async function failuresOf(system: System, settings: FailureSettings): Promise<FailureResults[]> {
  const { load, seed, signal, failures = possibleFailures(system) } = settings;
  return withFreshCluster(system, settings, seed, async ({ running }) => {
    const results: FailureResults[] = [];
    for (const failure of failures) {
      const observer = new Availability();
      const plan = {
        keys: 100,
        keyChoice: load.keys,
        readShare: load.readShare,
        pace: { kind: 'open', perSecond: load.perSecond, openMax: 2000 },
        warmUp: { atLeastMs: warmUpMs, atMostMs: warmUpMs },
        lastsMs: beforeMs + failureMs,
        failure: { failure, atMs: beforeMs, lastsMs: failureMs },
        timeoutMs,
      } as const;
      await runLoad({ system, running, plan, seed, signal, observer });
      results.push(observer.results(failure));
    }
    return results;
  });
}
