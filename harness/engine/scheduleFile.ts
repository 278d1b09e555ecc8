/**
 * Loads a hand-written or saved schedule (`--schedule FILE`): a JSON array of entries, or an object with such an
 * array under `schedule`, like a run's config.json. It is validated before anything starts.
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import { textOf } from '../text/encoding.ts';
import { messageOf, UsageError } from '../contract/exit.ts';
import { customFault } from '../faults/custom.ts';
import { entryProblem, unusedParameters } from '../faults/entryEffect.ts';
import type { Fault } from '../faults/fault.ts';
import { faultNamed, faults } from '../faults/index.ts';
import { cutOffWarnings, secondsToPlay } from '../faults/scheduleLength.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { rosterOf, type Roles } from '../contract/roster.ts';
import { schemaProblems } from '../contract/schemas/validate.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { RunConfig } from '../contract/config.ts';
import type { System } from '../contract/system.ts';
import type { GivenFaults } from './bugNeeds.ts';
import { configIn, folderRefusal, requirePlayable } from './unplayableSchedule.ts';
import { meantFault } from '../contract/ownFaultName.ts';

/** The required fields of an entry. The others have defaults. */
type RawEntry = Pick<ScheduleEntry, 'fault' | 'atMs' | 'durationMs'> & Partial<ScheduleEntry>;

/** Reads a schedule for a cluster of these nodes. Throws UsageError. */
export function readSchedule(
  file: string,
  nodes: readonly NodeId[],
  customFaults: readonly string[] = [],
  roles: Roles = { nodes },
): readonly ScheduleEntry[] {
  const known = [...faults, ...customFaults.map(customFault)];
  const content = parseFile(file);
  requirePlayable(file, content, customFaults);
  const raw = entriesIn(content);
  const problems = schemaProblems('schedule', raw);
  if (problems.length > 0) throw invalidSchedule(file, problems);
  const entries = (raw as readonly RawEntry[]).map((entry, at) => ({
    id: at,
    params: {},
    seed: String(at),
    ...entry,
    fault: meantFault(entry.fault, customFaults),
  }));
  const entryProblems = [
    ...repeatedIds(entries),
    ...entries.flatMap((entry) => problemsOf(entry, nodes, roles, known)),
  ];
  if (entryProblems.length > 0) throw invalidSchedule(file, entryProblems);
  return entries;
}

/** The faults of `--schedule`, if a planted bug may need them. Undefined for a malformed schedule, which planning rejects. */
export function scheduledFaults({
  schedule,
  bug,
}: Pick<RunSettings, 'schedule' | 'bug'>): GivenFaults | undefined {
  if (schedule === undefined || bug === undefined) return undefined;
  const content = parseFile(schedule);
  // Only reference models have planted bugs, and they have no faults of their own.
  requirePlayable(schedule, content, []);
  const raw = entriesIn(content);
  if (schemaProblems('schedule', raw).length > 0) return undefined;
  return { flag: `--schedule ${schedule}`, faults: (raw as readonly RawEntry[]).map(({ fault }) => fault) };
}

/**
 * The time limit of a run whose user gave none: `usualSeconds`, or more if that would leave out faults of the file. A malformed
 * schedule is left for planning to reject. Throws UsageError.
 */
export function timeLimitFor(file: string | undefined, usualSeconds: number): number {
  if (file === undefined) return usualSeconds;
  const content = parseFile(file);
  const raw = entriesIn(content);
  if (schemaProblems('schedule', raw).length > 0) return usualSeconds;
  const entries = (raw as readonly RawEntry[]).map((entry) => ({ params: {}, ...entry }));
  if (entries.length === 0) return usualSeconds;
  const storedSeconds = configIn(content)?.timeLimitSeconds ?? 0;
  return secondsToPlay(entries, Math.max(usualSeconds, storedSeconds));
}

/** What a run leaves out of the faults that its user wrote, in a schedule or in a test. */
export function scheduleWarnings(model: System, config: RunConfig): readonly Phrase[] {
  const { all, roles } = rosterOf(model, config.options, config.nodes);
  const isFromFile = config.scheduleFile !== undefined;
  const written = isFromFile ? config.schedule : (model.declaredFaults ?? []);
  const unused = written.flatMap(({ fault, params }) =>
    unusedParameters(faultNamed(fault) ?? customFault(fault), { params, seed: '' }, all, roles).map(
      (name) => `"${name}" (${fault})`,
    ),
  );
  const parameters = [...new Set(unused)].join(', ');
  return [
    ...(isFromFile ? cutOffWarnings(config.schedule, config.timeLimitSeconds) : []),
    ...(unused.length > 0 ? [message('unused-parameters', { parameters })] : []),
  ];
}

function entriesIn(content: unknown): unknown {
  const isList = Array.isArray(content) || typeof content !== 'object' || content === null;
  return !isList && 'schedule' in content ? content.schedule : content;
}

function parseFile(file: string): Json {
  if (!existsSync(file)) throw new UsageError(`--schedule: there is no file ${file}`);
  if (statSync(file).isDirectory()) throw folderRefusal(file);
  try {
    return JSON.parse(textOf(readFileSync(file))) as Json;
  } catch (error) {
    throw invalidSchedule(file, [messageOf(error)]);
  }
}

function repeatedIds(entries: readonly ScheduleEntry[]): string[] {
  const ids = entries.map(({ id }) => id);
  const repeated = new Set(ids.filter((id, at) => ids.indexOf(id) !== at));
  return [...repeated].map((id) => `two entries have the id ${id}`);
}

function problemsOf(
  entry: ScheduleEntry,
  nodes: readonly NodeId[],
  roles: Roles,
  known: readonly Fault[],
): string[] {
  const { id, fault: name } = entry;
  const fault = known.find((one) => one.name === name);
  if (fault === undefined) {
    return [`entry ${id}: unknown fault '${name}'. Choose from: ${known.map((one) => one.name).join(', ')}`];
  }
  const problem = entryProblem(fault, entry, nodes, roles);
  return problem === null ? [] : [`entry ${id}: ${problem}`];
}

function invalidSchedule(file: string, problems: readonly string[]): UsageError {
  return new UsageError(
    `--schedule ${file} is not a valid schedule: ${problems.join('; ')}. An entry looks like ` +
      '{"fault": "kill", "atMs": 1000, "durationMs": 500, "params": {"target": "leader"}}',
  );
}
