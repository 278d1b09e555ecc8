/** `sim --replay` of one scenario, with the current code. It passes only if the failure cannot be brought back. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { serviceOf } from '../../client/profile.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { selectsProgram, type CampaignOptions } from '../campaign.ts';
import {
  originalSchedulePath,
  otherRunCaveat,
  readScenario,
  type OpenedScenario,
  type ScenarioFile,
} from '../stored/scenarioFile.ts';
import { withCaveat } from '../fallback.ts';
import { isRepeatable, storeFirstFinding, storeRun, warn, type FindingOptions } from '../findings.ts';
import { perMinute, simResultOf, withRepro, type SimResult } from '../result.ts';
import { profilesFor } from '../rotation.ts';
import { directedProfile } from '../trials/drawSeed.ts';
import { planScenario } from '../trials/planScenario.ts';
import { Workers } from '../workers.ts';
import { reportedRun, reportOn, type ReportedRun } from './outcome.ts';
import { replayPlayground } from './playground.ts';
import {
  programPathOf,
  replayCommand,
  requireOneProgram,
  withReplacement,
  type Replacement,
} from './replacement.ts';
import { retry, runUntilFound } from './retries.ts';
import { replaySummary } from './summary.ts';

export interface ReplayOptions extends FindingOptions, Replacement, Pick<CampaignOptions, 'isolation'> {
  /** Worker processes; one per core by default. */
  readonly jobs?: number;
  /** Replay only the scenario, even if it passes. */
  readonly exact?: boolean;
  /** Called if the scenario did not show its failure, before the other runs start. */
  readonly onRetry?: () => void;
}

/** A run that fails is stored, with its new logs. Rejects with UsageError or ProgramError. */
export async function replayScenario(path: string, options: ReplayOptions): Promise<SimResult> {
  const stored = openReplay(path, options);
  const { scenario, flags } = stored;
  return Workers.use({ ...flags, jobs: options.jobs }, options.signal, async (workers) => {
    if (scenario.script.kind === 'session') return replayPlayground(path, stored, workers, options);
    if (selectsProgram(flags)) requireSameWorkload(stored, workers);
    requireValidOperations(stored, workers);
    return withCaveat(await replayFailure(path, stored, workers, options), workers.fallback);
  });
}

/** The stored scenario, and the options of its workers. Throws UsageError. */
export function openReplay(
  path: string,
  options: ReplayOptions,
): OpenedScenario & { readonly flags: CampaignOptions } {
  const stored = readScenario(path);
  requireOneProgram(path, stored, options);
  const { isolation } = options;
  const original = { ...originalOptions(path, stored), ...(isolation && { isolation }) };
  return { ...stored, flags: withReplacement(original, options) };
}

/** The options under which the scenario's seed gives the run that failed. The scenario itself overrides what they add. */
function originalOptions(path: string, { options, scenario }: ScenarioFile): CampaignOptions {
  if (scenario.script.kind === 'session') return options;
  if (options.test !== undefined) return { ...options, profile: directedProfile };
  // `latest` will point elsewhere once a failure is stored.
  const real = realpathSync(path);
  const schedule = originalSchedulePath(statSync(real).isDirectory() ? real : dirname(real));
  // Only the original seed needs the profile, which may be gone or edited.
  const { profile: _, ...others } = options;
  const profile = profilesFor(options).find(({ name }) => name === scenario.profile)?.name;
  return {
    ...others,
    ...(profile !== undefined && { profile }),
    ...(existsSync(schedule) && { schedule }),
  };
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

/** The schema knows neither the nodes nor the workload. Throws UsageError. */
function requireValidOperations({ scenario }: OpenedScenario, { campaign }: Workers): void {
  if (scenario.script.kind !== 'schedule' || scenario.operations === null) return;
  const { description, workload, profile } = planScenario(campaign, scenario);
  const service = serviceOf(profile);
  for (const [at, op] of scenario.operations.entries())
    try {
      for (const node of [op.node, op.entry])
        if (node !== undefined && !description.roster.all.includes(node))
          throw new RangeError(`there is no node ${node}`);
      // A user's workload runs only in a worker.
      if (workload.custom === undefined) workload.action(op, service);
    } catch (error) {
      throw new UsageError(
        message('cli.replay-malformed', { part: `operations[${at}]`, error: messageOf(error) }),
      );
    }
}

async function replayFailure(
  path: string,
  stored: OpenedScenario,
  workers: Workers,
  options: ReplayOptions,
): Promise<SimResult> {
  const { scenario, failure: expected } = stored;
  const startedMs = performance.now();
  const exact = await runUntilFound('scenario', [scenario], { workers, expected });
  const speed = perMinute(exact.trials.length, startedMs);
  const isMissed =
    exact.found === undefined && exact.trials.some((one) => !one.isAbandoned && isRepeatable(one));
  // A run that was stored for having no verdict has shown again what it had to show.
  const isStillUnknown = expected === undefined && exact.trials.every(({ unknown }) => unknown !== null);
  const needsRetries = isMissed && !isStillUnknown && !options.exact;
  if (needsRetries) options.onRetry?.();
  const retries = needsRetries ? await retry(scenario, { workers, expected }) : [];
  const stages = [exact, ...retries].filter(({ trials }) => trials.length > 0);
  const isStopped = options.signal?.aborted === true;
  const summary = replaySummary(stages, isStopped, scenario.hasFinalReads);
  const changed = otherRunCaveat(stored, exact.trials[0]?.hash);
  const judged = withCaveat(simResultOf(summary, speed, workers.options), changed);
  const program = programPathOf(workers.options);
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
  if (failing === undefined) return result;
  if (stored.awaitsShrinking && exact.found !== undefined && options.shrink && !options.exact) {
    // The scenario is that of its seed.
    const shrunk = await storeFirstFinding(result, workers, options);
    if (shrunk.failures[0]!.folder !== undefined) return withRepro(shrunk, repro);
  }
  return storeFailure(result, { ...failing, repro }, workers, options);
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
