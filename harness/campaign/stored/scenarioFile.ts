/** The scenario.json of a simulated run, which `sim --replay` reads back. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { release } from '../../build/release.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { functionNamed } from '../../contract/functionName.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { scenarioPath } from '../../store/runFolder.ts';
import { simulatedReference } from '../../targets/reference/simulated.ts';
import { textOf } from '../../text/encoding.ts';
import { selectsProgram, type CampaignOptions } from '../campaign.ts';
import type { RecordedRun } from '../serve.ts';
import { sessionIn } from '../session/parse.ts';
import { planSession } from '../session/sessionPlan.ts';
import { originOf, possiblePrograms } from './origin.ts';
import { upgradeScenario, type ScenarioFile } from './upgradeScenario.ts';

export type { ScenarioFile } from './upgradeScenario.ts';

/** A scenario file whose options name the program where it is now. */
export interface OpenedScenario extends Omit<ScenarioFile, 'origin'> {
  /** The options for each program that it could mean, if there are several. `options` are then the stored ones. */
  readonly candidates?: readonly CampaignOptions[];
}

/** `folder` is the run's folder, which must exist. */
export function scenarioFileFor(run: RecordedRun, given: CampaignOptions, folder: string): ScenarioFile {
  const options = absoluteOptions(given, run);
  const origin = originOf(options, realpathSync(folder));
  const [failure] = run.storedFailures;
  return {
    version: 2,
    release: release(),
    hash: run.trial.hash,
    options,
    ...(origin && { origin }),
    workload: run.config.workload,
    ...(failure && { failure }),
    scenario: run.scenario,
  };
}

/** `path` is a run folder or a scenario file. Throws UsageError. */
export function readScenario(path: string): OpenedScenario {
  let file = path;
  let stored: unknown;
  try {
    if (statSync(path).isDirectory()) file = scenarioPath(path);
    stored = JSON.parse(textOf(readFileSync(file)));
  } catch (error) {
    if (error instanceof SyntaxError) throw new UsageError(`${file} is not JSON: ${error.message}`);
    throw new UsageError(message('cli.nothing-to-replay', { error: messageOf(error) }));
  }
  try {
    return withProgramFound(withValidSession(upgradeScenario(stored, file)), file);
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${file} is malformed: ${error.message}`) : error;
  }
}

/** `hash` is that of the replay. Undefined if this release stored the scenario, since only a changed program then changes its run. */
export function otherRunCaveat(stored: OpenedScenario, hash: string | undefined): Phrase | undefined {
  if (hash === undefined || hash === stored.hash || stored.release === release()) return undefined;
  if (stored.release === undefined) return message('scenario-of-unknown-release');
  return message('scenario-of-other-release', { stored: stored.release, running: release() });
}

function withProgramFound({ origin, ...stored }: ScenarioFile, file: string): OpenedScenario {
  if (origin === undefined) return stored;
  const candidates = possiblePrograms(stored.options, origin, realpathSync(file));
  // With a reference model, only the folder of a test function has moved.
  if (candidates.length > 1 && selectsProgram(stored.options)) return { ...stored, candidates };
  return { ...stored, options: candidates[0]! };
}

/** People pass sessions around, so one keeps only the playground's options. Others could build a program or read a file. */
function withValidSession(stored: ScenarioFile): ScenarioFile {
  const { options, scenario } = stored;
  if (scenario.script.kind !== 'session') return stored;
  if (selectsProgram(options))
    throw new UsageError('only a reference model can replay the moves of a playground');
  const session = sessionIn(options, scenario);
  planSession(simulatedReference(session.setup), session);
  const { seed: _, ...setup } = session.setup;
  return { ...stored, options: { ...setup, timeLimit: Math.ceil(scenario.timeLimitMs / 1000) } };
}

/** The campaign's `--schedule`, without which the original seed could not be run again. */
export function originalSchedulePath(folder: string): string {
  return join(folder, 'original-schedule.json');
}

/**
 * Makes the options independent of the working directory, and drops the schedule file, which the scenario replaces.
 */
function absoluteOptions(
  { schedule: _schedule, ...options }: CampaignOptions,
  { config }: RecordedRun,
): CampaignOptions {
  const { submission, manifest, maelstrom } = options;
  return {
    ...options,
    ...(config.system && { system: config.system.given }),
    ...(submission !== undefined && { submission: resolve(submission) }),
    ...(manifest !== undefined && { manifest: resolve(manifest), submission: resolve(submission ?? '.') }),
    ...(functionNamed(options.test) && { testFolder: resolve(options.testFolder ?? '.') }),
    ...(options.rules !== undefined && { rules: JSON.stringify(config.submission?.rules ?? {}) }),
    ...(maelstrom !== undefined &&
      config.maelstrom && { maelstrom: config.maelstrom.program, args: config.maelstrom.args }),
  };
}
