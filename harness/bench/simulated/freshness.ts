/** How fresh reads are that begin some time after the acknowledgement of a write: by probes, beside what is predicted. */
import type { Staleness } from '../../contract/bench.ts';
import { predictSystem } from '../staleness/predictSystem.ts';
import { freshnessFrom, nearlyAll, standardError, type Probed } from '../staleness/results.ts';
import { clientUs, simulateLoad, syncUs, type SimulatedSystem } from './simulateLoad.ts';

export interface Probing {
  /** How long after the acknowledgement of their writes reads begin. */
  readonly afterMs: readonly number[];
  /** So many reads for each of these times in one run. */
  readonly readsOnce: number;
  /** More are made until the standard error of a share is below this. */
  readonly errorMax: number;
  /** Up to this many, more are also made while the share and its prediction disagree on whether it reaches 99.9 %. */
  readonly readsMax?: number;
}

const perSecond = 4000;
const disk = { kind: 'constant', ms: syncUs / 1000 } as const;
const client = { kind: 'constant', ms: clientUs / 1000 } as const;

type Count = { -readonly [Name in keyof Probed]: Probed[Name] };

export function freshnessOf(
  system: SimulatedSystem,
  { afterMs, readsOnce, errorMax, readsMax = 0 }: Probing,
): Pick<Staleness, 'fresh' | 'freshAfterMs'> {
  const counts = afterMs.map((time): Count => ({ afterMs: time, reads: 0, fresh: 0 }));
  const prediction = predictSystem({ ...system, target: { isSimulatable: true } }, { disk, client });
  for (let run = 0, vague = counts; vague.length > 0; run++) {
    probe(system, vague, readsOnce, `probes/${run}`);
    vague = counts.filter((count) => {
      const { afterMs: time, fresh, reads } = count;
      const isDisputed =
        reads < readsMax && fresh / reads >= nearlyAll && (prediction?.freshAt(time) ?? 1) < nearlyAll;
      return isDisputed || standardError(count) >= errorMax;
    });
  }
  return freshnessFrom(counts, prediction);
}

/** Adds a run's probes to the counts. */
function probe(system: SimulatedSystem, counts: readonly Count[], readsOnce: number, purpose: string): void {
  const plan = {
    keys: 16,
    keyChoice: 'uniform',
    readShare: 0,
    pace: null,
    warmUp: { atLeastMs: 250, atMostMs: 250 },
    lastsMs: (counts.length * readsOnce * 1000) / perSecond,
    probes: { perSecond, afterMs: counts.map((count) => count.afterMs) },
    timeoutMs: 10_000,
  } as const;
  simulateLoad(system, plan, purpose, {
    onOperation: () => undefined,
    onProbe: ({ afterMs: time, isFresh }) => {
      const count = counts.find((one) => one.afterMs === time);
      if (count === undefined) return;
      count.reads++;
      if (isFresh) count.fresh++;
    },
  });
}
