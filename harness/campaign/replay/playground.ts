/** Replays a session from the playground. Its moves name particular messages, so it has no other timings. */
import { withCoded } from '../../contract/messages/index.ts';
import { writeRunFolder, type Storage } from '../failureFolder.ts';
import { replayLine } from '../../store/runFolder.ts';
import { diagnosisOf, resultsIn, type FindingOptions } from '../findings.ts';
import { perMinute, simResultOf, summaryOf, withRepro, type SimResult } from '../result.ts';
import type { RecordedRun } from '../serve.ts';
import { otherRunCaveat, type OpenedScenario } from '../stored/scenarioFile.ts';
import type { Workers } from '../workers.ts';

export async function replayPlayground(
  path: string,
  stored: OpenedScenario,
  workers: Workers,
  options: FindingOptions,
): Promise<SimResult> {
  const startedMs = performance.now();
  const run = await workers.record({ kind: 'replay', scenario: stored.scenario });
  const changed = otherRunCaveat(stored, run?.trial.hash);
  if (changed !== undefined) options.onWarning?.(changed);
  const summary = summaryOf(run === undefined ? [] : [run.trial]);
  // A session is one run, and need not have the faults that a campaign needs.
  const gaps = summary.gaps.filter(({ code }) => code !== 'no-fault');
  const speed = perMinute(summary.seeds, startedMs);
  const { unknownRepro: _, ...result } = simResultOf({ ...summary, gaps }, speed, workers.options);
  if (run !== undefined && options.store !== false) return storeSession(result, run, workers, options);
  return withRepro(result, replayLine(path));
}

/** The verdict is that of the folder. */
async function storeSession(
  result: SimResult,
  run: RecordedRun,
  workers: Workers,
  storage: Storage,
): Promise<SimResult> {
  const folder = await writeRunFolder(workers.campaign, workers.options, run, storage);
  const results = resultsIn(folder);
  const { valid, reasons, warnings, repro, coded, gaps } = results;
  const diagnosis = valid === false ? diagnosisOf(run, folder, results, storage.describeIn) : undefined;
  const { script } = run.scenario;
  const moves = script.kind === 'session' ? script.steps.length : 0;
  return {
    ...withRepro(result, repro),
    valid,
    gaps,
    failures: result.failures.map((failure) => ({ ...failure, repro, folder })),
    playground: withCoded({
      valid,
      reasons,
      warnings,
      coded,
      folder,
      moves,
      repro,
      ...(diagnosis && { diagnosis }),
    }),
  };
}
