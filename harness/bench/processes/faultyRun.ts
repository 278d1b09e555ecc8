/** A short ordinary run with faults, which checks a system's claimed guarantee regardless of its speed. */
import { deadlineBudget } from '../../checkers/budget.ts';
import type { BenchVerdict } from '../../contract/bench.ts';
import type { Op } from '../../contract/event.ts';
import { deadlineMsOf, runnerOf } from '../../engine/planned.ts';
import { driveRun } from '../../runtime/process/processDriver.ts';
import { checkFaultyRun } from './checkHistory.ts';
import { unfinishedError, withFreshCluster, type Workspace } from './freshCluster.ts';
import type { BenchSystem } from '../system.ts';
import { recordedOf } from '../../engine/record.ts';

const checkBudgetMs = 20_000;

/** Uses the system's own run configuration, so `repro` reproduces the run. */
export async function verdictOf(system: BenchSystem, workspace: Workspace): Promise<BenchVerdict> {
  const history: Op[] = [];
  const recorded = await withFreshCluster(system, workspace, system.config.seed, async ({ running }) => {
    const run = runnerOf(system, { sampling: 'polled' });
    const { interrupted, durationMs, startedNs } = await driveRun({
      run,
      cluster: running.cluster,
      client: await running.connect(),
      record: (op) => history.push(op),
      deadlineMs: deadlineMsOf(system),
      signal: workspace.signal,
    });
    if (interrupted) throw unfinishedError(workspace.signal, 'a run with faults');
    await workspace.watch?.endHistory(history, startedNs);
    const ofRun = await recordedOf(system, { run, system: running, history, interrupted, durationMs });
    return { ...ofRun, ...workspace.watch?.recorded() };
  });
  return checkFaultyRun(
    system,
    recorded,
    deadlineBudget(() => performance.now(), checkBudgetMs),
  );
}
