/** Stores a simulated run as an ordinary run folder, plus the scenario.json that `sim --replay` reads back. */
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Language } from '../contract/language.ts';
import { withCoded } from '../contract/messages/index.ts';
import type { System } from '../contract/system.ts';
import { createRunFolder, replayLine, scenarioPath, writeAtomically } from '../store/runFolder.ts';
import { originalSchedulePath, scenarioFileFor } from './stored/scenarioFile.ts';
import { planScenario } from './trials/planScenario.ts';
import type { Campaign } from './trials/trialPlan.ts';
import { NodeOutput } from '../engine/nodeOutput.ts';
import { resultsOf, writeResults } from '../engine/results.ts';
import type { CampaignOptions } from './campaign.ts';
import type { RecordedRun } from './serve.ts';
import { asPlayed, sessionWarnings } from './session/storedSession.ts';
import type { StorageLimits } from '../contract/trace.ts';
import { writeDataFolder } from './dataFolder.ts';
import { listingOf } from './listing/listing.ts';
import { usualLimits } from './storageLimits.ts';
import { violationsOf } from './violation.ts';

export interface Storage {
  /** The parent of the run folder. */
  readonly out?: string;
  /** Adapts a command to how the user started Ordeal. */
  readonly spell?: (command: string) => string;
  /** The language of the report. */
  readonly language?: Language;
  /** The language in which the result describes the stored run. A result that becomes JSON needs the default, English. */
  readonly describeIn?: Language;
  /** Those with which the run was recorded. */
  readonly limits?: StorageLimits;
  /** Leave the shrinking to a replay. */
  readonly awaitsShrinking?: true;
  /** Nothing is written before this, so that the folders' order and `latest` do not depend on the workers' speed. */
  readonly turn?: Promise<void>;
}

/** Returns the folder. Throws HarnessError. */
export async function writeRunFolder(
  campaign: Campaign<System>,
  options: CampaignOptions,
  run: RecordedRun,
  {
    out,
    spell = (command) => command,
    language = 'en',
    limits = usualLimits,
    awaitsShrinking,
    turn,
  }: Storage,
): Promise<string> {
  await turn;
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
  for (const [node, copy] of Object.entries(run.data ?? {})) writeDataFolder(join(paths.nodes, node), copy);
  const stored = { ...scenarioFileFor(run, options, paths.folder), awaitsShrinking };
  writeAtomically(scenarioPath(paths.folder), `${JSON.stringify(stored, null, 2)}\n`);
  const { entries } = campaign.settings;
  if (entries) writeAtomically(originalSchedulePath(paths.folder), `${JSON.stringify(entries, null, 2)}\n`);

  const judged = run.results ?? resultsOf(plan, run);
  const violations = violationsOf(judged, history);
  writeAtomically(paths.events, listingOf({ ...run, violations }, limits.listingBytes));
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

function writeLines(file: string, values: readonly object[]): void {
  writeAtomically(file, values.map((value) => `${JSON.stringify(value)}\n`).join(''));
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
