/** Counts lost writes on real processes. Each cut gets a new cluster. */
import type { LostWrites } from '../../contract/bench.ts';
import { isInjectable } from '../../engine/faultChoice.ts';
import { processRuntime } from '../../runtime/process/abilities.ts';
import { driveRun } from '../../runtime/process/processDriver.ts';
import { cutDeadlineMs, CutRun } from '../lostWrites/cutRun.ts';
import { cutsOf, notCut, totalOf } from '../lostWrites/cuts.ts';
import type { BenchSystem } from '../system.ts';
import { unfinishedError, withFreshCluster, type Workspace } from './freshCluster.ts';

/** Null if the system's writes cannot be counted. */
export async function lostWritesOf(
  system: BenchSystem,
  perSecond: number,
  workspace: Workspace,
): Promise<LostWrites | null> {
  const { target, description, profile, config } = system;
  const { signal } = workspace;
  const plans = cutsOf(system, perSecond);
  if (plans.length > 0 && !isInjectable('partition', target, processRuntime)) return notCut;
  const cuts: LostWrites[] = [];
  for (const plan of plans) {
    const run = new CutRun({ description, profile, plan, seed: config.seed });
    await withFreshCluster(system, workspace, config.seed, async ({ running }) => {
      const { interrupted } = await driveRun({
        run,
        cluster: running.cluster,
        client: await running.connect(),
        record: () => undefined,
        deadlineMs: cutDeadlineMs(plan),
        signal,
      });
      if (interrupted) throw unfinishedError(signal, 'a count of lost writes');
    });
    cuts.push(run.results());
  }
  return totalOf(cuts) ?? null;
}
