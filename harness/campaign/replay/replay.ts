/** `sim --replay` of one scenario, with the current code. It passes only if the failure cannot be brought back. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { distinct, message, phrasesOf, withCoded } from '../../contract/messages/index.ts';
import { stoppedGaps } from '../../results/evidence/campaign.ts';
import { selectsProgram, type CampaignOptions } from '../campaign.ts';
import {
  originalSchedulePath,
  readScenario,
  type OpenedScenario,
  type ScenarioFile,
} from '../stored/scenarioFile.ts';
import { withCaveat } from '../fallback.ts';
import { isRepeatable, storeFirstFinding, storeRun, warn, type FindingOptions } from '../findings.ts';
import { perMinute, simResultOf, withRepro, summaryOf, type SimResult } from '../result.ts';
import { gaveUpIn } from '../trials/gaveUp.ts';
import { planScenario } from '../trials/scenario.ts';
import type { Summary } from '../trials/tally.ts';
import { Workers } from '../workers.ts';
import { failureInResults, reportedRun, reportOn, type ReportedRun } from './outcome.ts';
import { replayPlayground } from './playground.ts';
import { programPathOf, replayCommand, withReplacement, type Replacement } from './replacement.ts';
import { retry, runUntilFound, type Stage } from './retries.ts';

export interface ReplayOptions extends FindingOptions, Replacement, Pick<CampaignOptions, 'isolation'> {
  /** Replay only the scenario, even if it passes. */
  readonly exact?: boolean;
  /** Called if the scenario did not show its failure, before the other runs start. */
  readonly onRetry?: () => void;
}

/** A run that fails is stored, with its new logs. Rejects with UsageError or ProgramError. */
export async function replayScenario(path: string, options: ReplayOptions): Promise<SimResult> {
  const stored = openReplay(path, options);
  const { scenario, flags } = stored;
  return Workers.use(flags, options.signal, async (workers) => {
    if (scenario.moves !== undefined) return replayPlayground(path, scenario, workers, options);
    if (selectsProgram(flags)) requireSameWorkload(stored, workers);
    return withCaveat(await replayFailure(path, stored, workers, options), workers.fallback);
  });
}

/** The stored scenario, and the options of its workers. Throws UsageError. */
export function openReplay(
  path: string,
  options: ReplayOptions,
): OpenedScenario & { readonly flags: CampaignOptions } {
  const stored = readScenario(path);
  const { isolation } = options;
  const original = { ...originalOptions(path, stored), ...(isolation && { isolation }) };
  return { ...stored, flags: withReplacement(original, options) };
}

/** The options under which the scenario's seed gives the run that failed. The scenario itself overrides what they add. */
function originalOptions(path: string, { options, scenario }: ScenarioFile): CampaignOptions {
  if (scenario.moves !== undefined || options.test !== undefined) return options;
  // `latest` will point elsewhere once a failure is stored.
  const real = realpathSync(path);
  const schedule = originalSchedulePath(statSync(real).isDirectory() ? real : dirname(real));
  return { ...options, profile: scenario.profile, ...(existsSync(schedule) && { schedule }) };
}

/** The program that runs, unless it is the one at the stored path. */
function otherProgramOf(stored: OpenedScenario, { options }: Workers): string | undefined {
  const program = programPathOf(options);
  return stored.hasMoved || program !== programPathOf(stored.options) ? program : undefined;
}

/** The checkers of another workload would misread the scenario's operations. Throws UsageError. */
export function requireSameWorkload(
  { workload: stored, scenario }: OpenedScenario,
  { campaign }: Workers,
): void {
  if (stored === undefined) return;
  const { workload } = planScenario(campaign, scenario).config;
  if (stored !== workload) throw new UsageError(message('cli.replay-other-workload', { stored, workload }));
}

async function replayFailure(
  path: string,
  stored: OpenedScenario,
  workers: Workers,
  options: ReplayOptions,
): Promise<SimResult> {
  const { scenario } = stored;
  const expected = stored.failure ?? failureInResults(path);
  const startedMs = performance.now();
  const exact = await runUntilFound('scenario', [scenario], { workers, expected });
  const speed = perMinute(exact.trials.length, startedMs);
  const isMissed =
    exact.found === undefined && exact.trials.some((one) => !one.isAbandoned && isRepeatable(one));
  const needsRetries = isMissed && !options.exact;
  if (needsRetries) options.onRetry?.();
  const retries = needsRetries ? await retry(scenario, { workers, expected }) : [];
  const stages = [exact, ...retries].filter(({ trials }) => trials.length > 0);
  const isStopped = options.signal?.aborted === true;
  const summary = combined(exact, stages, isStopped, scenario.hasFinalReads);
  const judged = simResultOf(summary, speed, workers.options);
  const program = otherProgramOf(stored, workers);
  const repro = replayCommand(path, options);
  const result = {
    ...judged,
    ...(summary.firstUnknown && { unknownRepro: repro }),
    replay: {
      seed: scenario.seed,
      ...(program !== undefined && { program }),
      ...reportOn(stages, expected, isStopped ? 'unknown' : judged.valid),
    },
  };
  const failing = reportedRun(stages);
  return failing === undefined ? result : storeFailure(result, { ...failing, repro }, workers, options);
}

async function storeFailure(
  result: SimResult,
  { what, recorded, repro }: ReportedRun & { readonly repro: string },
  workers: Workers,
  options: ReplayOptions,
): Promise<SimResult> {
  const { store = true } = options;
  if (what === 'seed') return storeFirstFinding(result, workers, { ...options, store });
  const form = what === 'seed-timings' ? 'unshrunk' : 'shrunk';
  const stored =
    store && recorded
      ? await storeRun(recorded, form, workers, options).catch(warn(message('run-not-stored'), options))
      : undefined;
  return withRepro({ ...result, failures: [{ ...result.failures[0]!, ...stored }] }, repro);
}

/**
 * A crash needs no reads, so shrinking drops them, and its scenario has nothing to check once the crash is fixed. The first other
 * timing has the same steps, followed by the final reads.
 */
function holdsWithFinalReads(stages: readonly Stage[]): boolean {
  const first = stages.find(({ what }) => what === 'timings')?.trials[0];
  return first?.kind === null && first.unknown === null && !first.vacuous;
}

/** The totals and the hash are those of the scenario, so that they can be compared. The verdict is that of all runs. */
export function combined(
  exact: Stage,
  stages: readonly Stage[],
  isStopped: boolean,
  hasFinalReads = true,
): Summary {
  const own = summaryOf(exact.trials);
  const trials = stages.flatMap((stage) => stage.trials);
  const decidesItself = hasFinalReads || !holdsWithFinalReads(stages);
  // A changed timing may miss the situation that a verdict needs, through no fault of the program.
  const deciding = stages.flatMap((stage) =>
    stage.trials.filter(
      ({ isAbandoned }) =>
        isAbandoned === true || (stage === exact && decidesItself) || stage.what === 'seed',
    ),
  );
  const { firstUnknown } = summaryOf(deciding);
  // The other runs can supply the evidence that a few steps lack.
  const all = summaryOf(trials);
  const gaps = own.gaps.length === 0 ? [] : all.gaps;
  const failing = reportedRun(stages);
  return withCoded({
    ...own,
    caveats: distinct([...phrasesOf(own, own.caveats), ...gaveUpIn(trials)]),
    failures: failing === undefined ? [] : [failing.trial],
    unknown: firstUnknown === null ? 0 : 1,
    firstUnknown,
    notInjected: own.notInjected.filter((fault) => all.notInjected.includes(fault)),
    gaps: isStopped ? stoppedGaps(message('replay-stopped')) : gaps,
  });
}
