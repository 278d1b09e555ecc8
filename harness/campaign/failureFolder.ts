/** Stores a simulated run as an ordinary run folder, plus the scenario.json that `sim --replay` reads back. */
import { appendFileSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { functionNamed } from '../contract/functionName.ts';
import type { Language } from '../contract/language.ts';
import { message, withCoded } from '../contract/messages/index.ts';
import type { System } from '../contract/system.ts';
import { textOf } from '../text/encoding.ts';
import { messageOf, UsageError } from '../contract/exit.ts';
import { schemaProblems } from '../contract/schemas/validate.ts';
import { createRunFolder, replayLine, scenarioPath, writeAtomically } from '../store/runFolder.ts';
import { planScenario, type Scenario } from './trials/scenario.ts';
import type { Campaign } from './trials/trialPlan.ts';
import { NodeOutput } from '../engine/nodeOutput.ts';
import { resultsOf, writeResults } from '../engine/results.ts';
import { selectsProgram, type CampaignOptions } from './campaign.ts';
import type { RecordedRun } from './serve.ts';
import { simulatedReference } from '../targets/reference/simulated.ts';
import { sessionIn } from './session/parse.ts';
import { planSession } from './session/sessionPlan.ts';
import { asPlayed, sessionWarnings } from './session/storedSession.ts';

export interface ScenarioFile {
  readonly version: 1;
  readonly options: CampaignOptions;
  readonly scenario: Scenario;
}

export interface Storage {
  /** The parent of the run folder. */
  readonly out?: string;
  /** Adapts a command to how the user started Ordeal. */
  readonly spell?: (command: string) => string;
  /** The language of the report. */
  readonly language?: Language;
  /** The language in which the result describes the stored run. A result that becomes JSON needs the default, English. */
  readonly describeIn?: Language;
}

/** Returns the folder. Throws HarnessError. */
export async function writeRunFolder(
  campaign: Campaign<System>,
  options: CampaignOptions,
  run: RecordedRun,
  { out, spell = (command) => command, language = 'en' }: Storage,
): Promise<string> {
  const { history, scenario } = run;
  // A folder is read apart from its campaign, so it needs all the evidence itself.
  const { inCampaign: _, ...plan } = asPlayed(planScenario(campaign, scenario), history);
  const { config } = plan;
  const folder = createRunFolder(config, { ...(out !== undefined && { out }), startedAt: new Date() });
  const { paths } = folder;
  folder.writeConfig(config);
  const writer = folder.openHistory();
  for (const op of history) writer.append(op);
  writer.close();
  writeLines(paths.messages, run.messages);
  folder.writeStates(run.states);
  const stored: ScenarioFile = { version: 1, options: portableOptions(options, run), scenario };
  writeAtomically(scenarioPath(paths.folder), `${JSON.stringify(stored, null, 2)}\n`);
  const { entries } = campaign.settings;
  if (entries) writeAtomically(originalSchedulePath(paths.folder), `${JSON.stringify(entries, null, 2)}\n`);

  const judged = run.results ?? resultsOf(plan, run);
  const results = withCoded({
    ...judged,
    ...(plan.session && { warnings: sessionWarnings(plan, judged, history) }),
    repro: spell(replayLine(paths.folder)),
  });
  await writeResults(plan, folder, { ...run, output: writeLogs(paths.nodes, run) }, results, {
    trace: run,
    language,
  });
  return paths.folder;
}

/** `path` is a run folder or a scenario file. Throws UsageError. */
export function readScenario(path: string): ScenarioFile {
  let file = path;
  let stored: unknown;
  try {
    if (statSync(path).isDirectory()) file = scenarioPath(path);
    stored = JSON.parse(textOf(readFileSync(file)));
  } catch (error) {
    if (error instanceof SyntaxError) throw new UsageError(`${file} is not JSON: ${error.message}`);
    throw new UsageError(message('cli.nothing-to-replay', { error: messageOf(error) }));
  }
  const problems = schemaProblems('scenario', stored);
  if (problems.length > 0) throw new UsageError(`${file} is malformed: ${problems.join('; ')}`);
  try {
    return withValidSession(stored as ScenarioFile);
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${file} is malformed: ${error.message}`) : error;
  }
}

/** People pass sessions around, so one keeps only the playground's options. Others could build a program or read a file. */
function withValidSession(stored: ScenarioFile): ScenarioFile {
  const { options, scenario } = stored;
  if (scenario.moves === undefined) return stored;
  if (selectsProgram(options))
    throw new UsageError('only a reference model can replay the moves of a playground');
  const session = sessionIn(options, scenario);
  planSession(simulatedReference(session.setup), session);
  const { seed: _, ...setup } = session.setup;
  return { ...stored, options: { ...setup, timeLimit: Math.ceil(scenario.timeLimitMs / 1000) } };
}

function writeLines(file: string, values: readonly object[]): void {
  writeAtomically(file, values.map((value) => `${JSON.stringify(value)}\n`).join(''));
}

/** The campaign's `--schedule`, without which the original seed could not be run again. */
export function originalSchedulePath(folder: string): string {
  return join(folder, 'original-schedule.json');
}

/**
 * Makes the options independent of the working directory, and drops the schedule file, which the scenario replaces.
 */
function portableOptions(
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

function writeLogs(nodes: string, { logs }: RecordedRun): NodeOutput {
  const output = new NodeOutput(nodes);
  for (const [at, { timeNs, node, stream, text }] of logs.entries()) {
    mkdirSync(join(nodes, node), { recursive: true });
    appendFileSync(join(nodes, node, `${stream}.log`), text);
    if (Math.floor(timeNs / 1e8) !== Math.floor((logs[at + 1]?.timeNs ?? Infinity) / 1e8))
      output.note(timeNs);
  }
  return output;
}
