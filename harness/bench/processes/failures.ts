/** Measures availability during failures on real processes. Each failure runs on a new cluster, under load. */
import type { FailureResults, LoadResults } from '../../contract/bench.ts';
import { Availability } from '../load/availability.ts';
import { possibleFailures } from '../load/failures.ts';
import { outageOf, sampledMs } from '../load/outage.ts';
import { runLoad } from './runLoad.ts';
import { withFreshCluster, type Workspace } from './freshCluster.ts';
import { hasOwnClient, type BenchSystem } from '../system.ts';
import { isInjectable } from '../../engine/faultChoice.ts';
import { processRuntime } from '../../runtime/process/abilities.ts';
import { forClients } from '../load/geography.ts';
import { evenReadShare } from '../load/mix.ts';

type Failure = FailureResults['failure'];

export interface FailureSettings extends Workspace {
  readonly load: Pick<LoadResults, 'readShare' | 'keys' | 'perSecond'>;
  readonly seed: number;
  /** Default: all failures that apply to the system. */
  readonly failures?: readonly Failure[];
}

const warmUpMs = 700;
const shortestOutageMs = 2500;
/** A system whose timeouts call for a longer outage is not measured: a shorter one could give the wrong answer. */
const longestOutageMs = 120_000;
/** An operation without a response after this time counts as failed. */
const timeoutMs = 1000;

export async function failuresOf(system: BenchSystem, settings: FailureSettings): Promise<FailureResults[]> {
  const { load, seed, signal, failures = possibleFailures(system) } = settings;
  const results: FailureResults[] = [];
  for (const failure of failures.filter((one) => canInject(system, one))) {
    const outage = outageOf(system, failure, Math.max(shortestOutageMs, sampledMs(load.perSecond)));
    const { atLeastMs, atMostMs } = outage;
    if (atLeastMs > longestOutageMs) continue;
    const beforeMs = Math.ceil(atLeastMs / 3);
    const observer = new Availability(outage);
    const plan = {
      ...forClients(system.network),
      keys: 100,
      keyChoice: load.keys,
      readShare: evenReadShare,
      pace: { kind: 'open', perSecond: load.perSecond, openMax: 2000 },
      warmUp: { atLeastMs: warmUpMs, atMostMs: warmUpMs },
      lastsMs: beforeMs + atLeastMs,
      lastsMsMax: beforeMs + atMostMs,
      failure: { failure, atMs: beforeMs },
      timeoutMs,
    } as const;
    await withFreshCluster(system, settings, seed, async ({ running, leader }) => {
      if (failure === 'leader-killed' && leader === null && hasOwnClient(system)) return;
      await runLoad({ system, running, plan, seed, signal, observer, leader: leader ?? undefined });
      results.push(observer.results(failure));
    });
    // Without this one, the others could overstate what the system survives.
    if (observer.wasFailing) return [];
  }
  return results;
}

/** Nodes that connect directly cannot be partitioned, and nodes of an external cluster cannot be killed. */
function canInject({ target }: BenchSystem, failure: Failure): boolean {
  return isInjectable(failure === 'minority-cut' ? 'partition' : 'kill', target, processRuntime);
}
