/**
 * Measures in virtual time how many reads are fresh at given delays after a write is acknowledged, and adds the
 * prediction.
 */
import type { Staleness } from '../../contract/bench.ts';
import { implies } from '../../verdict/levels.ts';
import { predictSystem } from '../staleness/predictSystem.ts';
import { freshnessFrom, nearlyAll, standardError, type Probed } from '../staleness/results.ts';
import { simulateLoad } from './simulateLoad.ts';
import { machineLatenciesFor } from './surroundings.ts';
import type { VirtualSystem } from './virtualSystem.ts';
import { forClients } from '../load/geography.ts';
import { lightRate, roundTripOf, waitsForPeers } from '../../latency/timeouts.ts';

export interface ProbeSettings {
  /** Delays between the acknowledgement of a write and the start of its read. */
  readonly afterMs: readonly number[];
  /** Reads per delay and run. */
  readonly readsPerRun: number;
  /** Runs are added until the standard error of each share is below this. */
  readonly errorMax: number;
  /**
   * Runs are also added, up to this many reads, while the measured share reaches 99.9 % but the prediction does not.
   */
  readonly readsMax?: number;
  /** And up to this many at the first delay, while all were fresh although the system does not promise that. */
  readonly doubtingReads?: number;
  readonly perSecond?: number;
}

const defaultPerSecond = 4000;
/** Each probe has its own key, so probes can run at this many times the rate of a light load. */
const rateFactor = 50;

/** A system whose probes mostly fail would never reach a precise estimate. */
const runsMax = 20;

type Count = { -readonly [Name in keyof Probed]: Probed[Name] };

export async function freshnessOf(
  system: VirtualSystem,
  settings: ProbeSettings,
): Promise<Pick<Staleness, 'fresh' | 'freshAfterMs'>> {
  const { afterMs, errorMax, readsMax = 0, doubtingReads = 0 } = settings;
  const promisesFresh = system.description.claim.guarantees.some((level) => implies(level, 'regular'));
  const counts = afterMs.map((time): Count => ({ afterMs: time, reads: 0, fresh: 0 }));
  const prediction = predictSystem(system, machineLatenciesFor(system.network));
  for (let run = 0, imprecise = counts; imprecise.length > 0 && run < runsMax; run++) {
    await probe(system, imprecise, settings, `probes/${run}`);
    imprecise = counts.filter((count) => {
      const { afterMs: time, fresh, reads } = count;
      // More runs would not help a system whose probes all fail.
      if (reads === 0) return false;
      const contradictsPrediction =
        reads < readsMax && fresh / reads >= nearlyAll && (prediction?.freshAt(time) ?? 1) < nearlyAll;
      const mayBeLuck = !promisesFresh && time === afterMs[0] && fresh === reads && reads < doubtingReads;
      return contradictsPrediction || mayBeLuck || standardError(count) >= errorMax;
    });
  }
  return freshnessFrom(counts, prediction);
}

/** Adds a run's probes to the counts. */
async function probe(
  system: VirtualSystem,
  counts: readonly Count[],
  { readsPerRun, perSecond: perSecondMax = defaultPerSecond }: ProbeSettings,
  purpose: string,
): Promise<void> {
  const mayQueue = system.target.isSimulatable !== true || waitsForPeers(system.model.name);
  const lightPerSecond = mayQueue ? rateFactor * lightRate(roundTripOf(system.network)) : Infinity;
  const perSecond = Math.min(perSecondMax, lightPerSecond);
  const plan = {
    ...forClients(system.network),
    keys: 16,
    keyChoice: 'uniform',
    readShare: 0,
    pace: null,
    warmUp: { atLeastMs: 250, atMostMs: 250 },
    lastsMs: (counts.length * readsPerRun * 1000) / perSecond,
    probes: { perSecond, afterMs: counts.map((count) => count.afterMs) },
    timeoutMs: 10_000,
  } as const;
  await simulateLoad(system, plan, purpose, {
    onOperation: () => undefined,
    onProbe: ({ afterMs: time, isFresh }) => {
      const count = counts.find((one) => one.afterMs === time);
      if (count === undefined) return;
      count.reads++;
      if (isFresh) count.fresh++;
    },
  });
}
