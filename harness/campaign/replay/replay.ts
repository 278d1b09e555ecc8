/** `sim --replay` of one scenario, with the current code. It passes only if the failure cannot be brought back. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { distinct, message, phrasesOf, withCoded } from '../../contract/messages/index.ts';
import { stoppedGaps } from '../../results/evidence/campaign.ts';
import type { CampaignOptions } from '../campaign.ts';
import { originalSchedulePath, readScenario, type ScenarioFile } from '../failureFolder.ts';
import { replayLine } from '../../store/runFolder.ts';
import { withCaveat } from '../fallback.ts';
import { storeFirstFinding, storeRun, warn, type FindingOptions } from '../findings.ts';
import { perMinute, simResultOf, withRepro, summaryOf, type ReplayStage, type SimResult } from '../result.ts';
import { gaveUpIn } from '../trials/gaveUp.ts';
import type { Scenario } from '../trials/scenario.ts';
import type { Summary } from '../trials/tally.ts';
import { Workers } from '../workers.ts';
import { replayPlayground } from './playground.ts';
import { hasFailed, retry, runUntilFailure, type Stage } from './retries.ts';

export interface ReplayOptions extends FindingOptions, Pick<CampaignOptions, 'isolation'> {
  /** Replay only the scenario, even if it passes. */
  readonly exact?: boolean;
  /** Called if the scenario did not fail, before the other runs start. */
  readonly onRetry?: () => void;
}

/** A run that fails is stored, with its new logs. Rejects with UsageError or ProgramError. */
export async function replayScenario(path: string, options: ReplayOptions): Promise<SimResult> {
  const { scenario, flags } = openReplay(path, options);
  return Workers.use(flags, options.signal, async (workers) =>
    scenario.moves === undefined
      ? withCaveat(await replayFailure(path, scenario, workers, options), workers.fallback)
      : replayPlayground(path, scenario, workers, options),
  );
}

/** The stored scenario, and the options of its workers. Throws UsageError. */
export function openReplay(
  path: string,
  options: ReplayOptions,
): { readonly scenario: Scenario; readonly flags: CampaignOptions } {
  const stored = readScenario(path);
  const { scenario } = stored;
  const flags = {
    ...originalOptions(path, stored),
    ...(options.isolation && { isolation: options.isolation }),
  };
  return { scenario, flags };
}

/** The options under which the scenario's seed gives the run that failed. The scenario itself overrides what they add. */
function originalOptions(path: string, { options, scenario }: ScenarioFile): CampaignOptions {
  if (scenario.moves !== undefined || options.test !== undefined) return options;
  // `latest` will point elsewhere once a failure is stored.
  const real = realpathSync(path);
  const schedule = originalSchedulePath(statSync(real).isDirectory() ? real : dirname(real));
  return { ...options, profile: scenario.profile, ...(existsSync(schedule) && { schedule }) };
}

async function replayFailure(
  path: string,
  scenario: Scenario,
  workers: Workers,
  options: ReplayOptions,
): Promise<SimResult> {
  const startedMs = performance.now();
  const exact = await runUntilFailure('scenario', [scenario], workers);
  const speed = perMinute(exact.trials.length, startedMs);
  const needsRetries =
    !options.exact && exact.trials.some(({ kind, isAbandoned }) => kind === null && !isAbandoned);
  if (needsRetries) options.onRetry?.();
  const retries = needsRetries ? await retry(scenario, workers) : [];
  const stages = [exact, ...retries].filter(({ trials }) => trials.length > 0);
  const summary = combined(exact, stages, options.signal?.aborted === true);
  const result = {
    ...simResultOf(summary, speed, workers.options),
    ...(summary.firstUnknown && { unknownRepro: replayLine(path) }),
    replay: { seed: scenario.seed, tried: stages.map(reportOf) },
  };
  const failing = stages.find(hasFailed);
  if (failing === undefined) return result;
  const { store = true } = options;
  if (failing.what === 'seed') return storeFirstFinding(result, workers, { ...options, store });
  const form = failing.what === 'seed-timings' ? 'unshrunk' : 'shrunk';
  const stored =
    store && failing.failed
      ? await storeRun(failing.failed, form, workers, options).catch(warn(message('run-not-stored'), options))
      : undefined;
  return withRepro({ ...result, failures: [{ ...result.failures[0]!, ...stored }] }, replayLine(path));
}

/** The totals and the hash are those of the scenario, so that they can be compared. The verdict is that of all runs. */
export function combined(exact: Stage, stages: readonly Stage[], isStopped: boolean): Summary {
  const own = summaryOf(exact.trials);
  const trials = stages.flatMap((stage) => stage.trials);
  // A changed timing may miss the situation that a verdict needs, through no fault of the program.
  const deciding = stages.flatMap((stage) =>
    stage.trials.filter(
      ({ isAbandoned }) => isAbandoned === true || stage === exact || stage.what === 'seed',
    ),
  );
  const { firstUnknown } = summaryOf(deciding);
  // The other runs can supply the evidence that a few steps lack.
  const all = summaryOf(trials);
  const gaps = own.gaps.length === 0 ? [] : all.gaps;
  return withCoded({
    ...own,
    caveats: distinct([...phrasesOf(own, own.caveats), ...gaveUpIn(trials)]),
    failures: trials.filter(({ kind }) => kind !== null).slice(0, 1),
    unknown: firstUnknown === null ? 0 : 1,
    firstUnknown,
    notInjected: own.notInjected.filter((fault) => all.notInjected.includes(fault)),
    gaps: isStopped ? stoppedGaps(message('replay-stopped')) : gaps,
  });
}

function reportOf({ what, trials }: Stage): ReplayStage {
  const { failures, unknown, vacuous } = summaryOf(trials);
  return { what, runs: trials.length, failure: failures[0]?.kind ?? null, unknown, vacuous };
}
