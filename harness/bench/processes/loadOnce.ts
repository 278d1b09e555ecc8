/** One latency run, repeated if the machine was busy with something else. */
import { deadlineBudget } from '../../checkers/budget.ts';
import type { BenchVerdict, LoadResults, LoadRunResults, Times } from '../../contract/bench.ts';
import { History } from '../../history/columns/history.ts';
import type { LoadPlan } from '../load/loadPlan.ts';
import { RegionTimes, type RegionRun } from '../load/regionTimes.ts';
import { longEffort } from '../plan/effort.ts';
import { VersionsBehind } from '../staleness/versions.ts';
import { checkLoad, unchecked, worstOf } from './checkHistory.ts';
import { isDisturbed } from '../../runtime/process/machineWatch.ts';
import { runLoad, type LoadOutcome } from './runLoad.ts';
import { withCluster, type Clusters } from './warmClusters.ts';
import type { BenchSystem } from '../system.ts';

export interface LoadSettings extends Clusters {
  readonly load: Pick<LoadResults, 'readShare' | 'keys' | 'perSecond'>;
  readonly seed: number;
  /** Runs of one block are compared as pairs. */
  readonly block: number;
  readonly keys?: number;
  readonly lastsMs?: number;
  readonly warmUp?: LoadPlan['warmUp'];
  /** The maximum number of times a disturbed run is repeated. */
  readonly repeatsMax?: number;
}

/** The results of one run, as plain data that can be stored in the journal. */
export interface LoadOnce {
  readonly run: LoadRunResults;
  readonly read: Times;
  readonly write: Times;
  /** If the network has regions. */
  readonly regions?: readonly RegionRun[];
  /** How many versions behind its reads were. */
  readonly versions: Pick<VersionsBehind, 'shares' | 'excluded'>;
  /** From checking its history: a load has no faults, but thousands of operations. */
  readonly verdict: BenchVerdict;
}

const repeatsDefault = 2;
/** A warm cluster only needs time for the clients to connect. */
const connectOnly = { atLeastMs: 50, atMostMs: 50 };
const checkBudgetMs = 5000;

export async function loadOnce(system: BenchSystem, settings: LoadSettings): Promise<LoadOnce> {
  const { load, seed, repeatsMax = repeatsDefault, signal } = settings;
  const { keys, lastsMs, warmUp } = { ...longEffort.real.run, ...settings };
  const { network } = system;
  const { roster } = system.description;
  const plan = { ...planOf(load), network, keys, warmUp: settings.warm ? connectOnly : warmUp, lastsMs };
  const attempts: LoadOnce[] = [];
  do {
    const regions = new RegionTimes(network, roster);
    const observer = { onOperation: regions.add.bind(regions) };
    const result = await withCluster(system, settings, seed, ({ running, nextKeyPrefix }) =>
      runLoad({ system, running, plan: { ...plan, keyPrefix: nextKeyPrefix() }, seed, signal, observer }),
    );
    const budget = deadlineBudget(() => performance.now(), checkBudgetMs);
    // The histories of a user's own operations are checked only in the run with faults, which has final reads.
    const history = system.workload.custom ? [] : result.history;
    const verdict =
      history.length === 0
        ? unchecked(system)
        : checkLoad(system, history, budget, settings.watch?.recorded());
    const summary = summaryOf({ ...result, history }, settings, lastsMs);
    const byRegion = regions.runs();
    attempts.push({ ...summary, ...(byRegion.length > 0 && { regions: byRegion }), verdict });
  } while (attempts.at(-1)?.run.isDisturbed === true && attempts.length <= repeatsMax);
  return bestOf(attempts);
}

/**
 * The undisturbed attempt, or the one with the least lag if all were disturbed. A violation in any attempt counts: a
 * busy machine can make a system slow, but not incorrect.
 */
export function bestOf(attempts: readonly LoadOnce[]): LoadOnce {
  const rank = ({ run }: LoadOnce): number => (run.isDisturbed === true ? run.lagMs : -1);
  const [best, ...others] = [...attempts].sort((a, b) => rank(a) - rank(b));
  if (best === undefined) throw new RangeError('no load run was attempted');
  const violated = others.flatMap(({ verdict }) => (verdict.linearizable === false ? [verdict] : []));
  return {
    ...best,
    run: { ...best.run, repeated: others.length },
    verdict: worstOf([best.verdict, ...violated]),
  };
}

/** The figures of the repetition, with a violation that the disturbed run showed. */
export function afterDisturbed(disturbed: LoadOnce, repeated: LoadOnce): LoadOnce {
  if (disturbed.verdict.linearizable !== false) return repeated;
  return { ...repeated, verdict: worstOf([repeated.verdict, disturbed.verdict]) };
}

function summaryOf(
  { times, lag, machine, history }: LoadOutcome,
  { seed, block }: LoadSettings,
  lastsMs: number,
): Omit<LoadOnce, 'verdict'> {
  const lagMs = lag.msAt(99);
  const versions = new VersionsBehind();
  versions.add(History.of(history));
  return {
    run: {
      seed,
      block,
      ...times.figures(lastsMs),
      lagMs,
      repeated: 0,
      ...(isDisturbed(machine, lagMs, times.all.response.msAt(10)) && { isDisturbed: true }),
    },
    read: times.read.times(),
    write: times.write.times(),
    versions: { shares: versions.shares, excluded: versions.excluded },
  };
}

function planOf({
  readShare,
  keys,
  perSecond,
}: LoadSettings['load']): Omit<LoadPlan, 'keys' | 'warmUp' | 'lastsMs'> {
  return {
    keyChoice: keys,
    readShare,
    pace: { kind: 'open', perSecond, openMax: 1000 },
    timeoutMs: 2000,
  };
}
