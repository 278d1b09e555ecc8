/**
 * Refuses a path given to `--schedule` if the faults that it stands for are not entries that a run can inject. The run would
 * pass without them. Rounds, directed tests and the playground start their faults themselves, and store an empty schedule.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { modelNamed } from '../../nodes/index.ts';
import { fieldsOf, type Json } from '../base/json.ts';
import type { RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { schemaProblems } from '../contract/schemas/validate.ts';
import { isTrap, isTriggered } from '../faults/triggered.ts';
import { reproLine } from '../results/repro.ts';
import { readResults, replayLine, runPaths, scenarioPath } from '../store/runFolder.ts';
import { storedJson } from '../store/storedFile.ts';
import { shellQuote } from '../text/shellQuote.ts';

/** The error for a folder. It names the folder's config.json only if that can be played. */
export function folderRefusal(folder: string): UsageError {
  const why = message('schedule-is-folder');
  if (existsSync(scenarioPath(folder))) return refusal(folder, why, playWith(replayLine(folder)));
  const config = storedJson(runPaths(folder).config, 'config') as RunConfig | undefined;
  if (config === undefined) return refusal(folder, why, message('schedule-give-file'));
  const file = join(folder, basename(runPaths(folder).config));
  const advice =
    whyNotScheduled(config, folder) === undefined
      ? message('schedule-give-config', { config: shellQuote(file) })
      : adviceFor(config, folder);
  return refusal(folder, why, advice);
}

/** `content` is the file's JSON. Throws UsageError. */
export function requirePlayable(file: string, content: Json, customFaults: readonly string[]): void {
  const fields = fieldsOf(content);
  if (fields['scenario'] !== undefined)
    throw refusal(file, message('schedule-is-scenario'), playWith(replayLine(file)));
  const config = configIn(content);
  const folder = config && runFolderOf(file, config);
  const why = hasTriggers(fields['schedule'] ?? content, customFaults)
    ? message('schedule-has-triggers')
    : config && whyNotScheduled(config, folder);
  if (why !== undefined) throw refusal(file, why, adviceFor(config, folder));
}

/** Undefined unless the content of a file is a run's configuration. */
export function configIn(content: unknown): RunConfig | undefined {
  return schemaProblems('config', content).length === 0 ? (content as RunConfig) : undefined;
}

/** Undefined for a copy that was taken out of its folder, whose neighbours may be those of another run. */
function runFolderOf(file: string, { seed }: RunConfig): string | undefined {
  const folder = dirname(file);
  if (basename(file) !== basename(runPaths(folder).config)) return undefined;
  const scenario = scenarioIn(folder);
  return scenario === undefined || scenario.seed === seed ? folder : undefined;
}

/** The fields of a stored scenario that matter here. */
interface StoredScenario {
  readonly seed: number;
  readonly slowSyncs?: object;
  readonly threadPauses?: object;
}

function scenarioIn(folder: string): StoredScenario | undefined {
  const stored = storedJson(scenarioPath(folder), 'scenario') as { scenario: StoredScenario } | undefined;
  return stored?.scenario;
}

/** False for malformed entries, which get their own error. A user's own fault may have the name of a trap. */
function hasTriggers(entries: Json, customFaults: readonly string[]): boolean {
  if (!Array.isArray(entries)) return false;
  return entries.some((raw: Json) => {
    const { fault, params = {} } = fieldsOf(raw);
    const entry = { fault, params: fieldsOf(params) } as ScheduleEntry;
    return isTrap(entry) ? !customFaults.includes(entry.fault) : isTriggered(entry);
  });
}

/** Undefined if the schedule has the run's faults, or the run is known to have had none. */
function whyNotScheduled(config: RunConfig, folder: string | undefined): Phrase | undefined {
  const { schedule, faults, test } = config;
  if (schedule.length > 0 || faults.length === 0) return undefined;
  if (folder !== undefined && injectedNothing(folder)) return undefined;
  return test === undefined ? message('schedule-of-script') : message('schedule-of-test', { test });
}

/** A run may end before its first fault, and shrinking may remove every round. */
function injectedNothing(folder: string): boolean {
  const results = readResults(folder);
  const { slowSyncs, threadPauses } = scenarioIn(folder) ?? {};
  if (results === undefined || (slowSyncs ?? threadPauses) !== undefined) return false;
  return Object.values(results.faults).every(({ injected }) => injected === 0);
}

function adviceFor(config: RunConfig | undefined, folder: string | undefined): Phrase {
  if (folder !== undefined && existsSync(scenarioPath(folder))) return playWith(replayLine(folder));
  if (config?.test === undefined) return message('schedule-find-folder');
  const model = (config.system ?? config.maelstrom) === undefined ? modelNamed(config.model) : undefined;
  return playWith(reproLine(config, model));
}

function playWith(command: string): Phrase {
  return message('schedule-play-with', { command });
}

function refusal(path: string, why: Phrase, advice: Phrase): UsageError {
  return new UsageError(message('schedule-unplayable', { file: shellQuote(path), why, advice }));
}
