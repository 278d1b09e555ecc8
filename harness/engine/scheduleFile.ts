/**
 * Loads a hand-written or saved schedule (`--schedule FILE`): a JSON array of entries, or an object with such an
 * array under `schedule`, like a run's config.json. It is validated before anything starts.
 */
import { existsSync, readFileSync } from 'node:fs';
import type { NodeId } from '../base/ids.ts';
import { createPrng } from '../base/prng.ts';
import { textOf } from '../text/encoding.ts';
import { messageOf, UsageError } from '../contract/exit.ts';
import { customFault } from '../faults/custom.ts';
import { MalformedEntry, type Fault } from '../faults/fault.ts';
import { faults } from '../faults/index.ts';
import { MembershipTracker } from '../faults/membershipTracker.ts';
import { schemaProblems } from '../contract/schemas/validate.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';

/** The required fields of an entry. The others have defaults. */
type RawEntry = Pick<ScheduleEntry, 'fault' | 'atMs' | 'durationMs'> & Partial<ScheduleEntry>;

/** Reads a schedule for a cluster of these nodes. Throws UsageError. */
export function readSchedule(
  file: string,
  nodes: readonly NodeId[],
  customFaults: readonly string[] = [],
): readonly ScheduleEntry[] {
  const known = [...faults, ...customFaults.map(customFault)];
  const raw = entriesOf(file);
  const problems = schemaProblems('schedule', raw);
  if (problems.length > 0) throw invalidSchedule(file, problems);
  const entries = (raw as readonly RawEntry[]).map((entry, at) => ({
    id: at,
    params: {},
    seed: String(at),
    ...entry,
  }));
  const entryProblems = [
    ...repeatedIds(entries),
    ...entries.flatMap((entry) => problemsOf(entry, nodes, known)),
  ];
  if (entryProblems.length > 0) throw invalidSchedule(file, entryProblems);
  return entries;
}

function entriesOf(file: string): unknown {
  const content = parseFile(file);
  const isList = Array.isArray(content) || typeof content !== 'object' || content === null;
  return !isList && 'schedule' in content ? content.schedule : content;
}

function parseFile(file: string): unknown {
  if (!existsSync(file)) throw new UsageError(`--schedule: there is no file ${file}`);
  try {
    return JSON.parse(textOf(readFileSync(file)));
  } catch (error) {
    throw invalidSchedule(file, [messageOf(error)]);
  }
}

function repeatedIds(entries: readonly ScheduleEntry[]): string[] {
  const ids = entries.map(({ id }) => id);
  const repeated = new Set(ids.filter((id, at) => ids.indexOf(id) !== at));
  return [...repeated].map((id) => `two entries have the id ${id}`);
}

/** Checks that the fault could start, using an arbitrary leader. */
function problemsOf(
  { id, fault: name, params, seed }: ScheduleEntry,
  nodes: readonly NodeId[],
  known: readonly Fault[],
): string[] {
  const fault = known.find((one) => one.name === name);
  if (fault === undefined) {
    return [`entry ${id}: unknown fault '${name}'. Choose from: ${known.map((one) => one.name).join(', ')}`];
  }
  try {
    // Assume the initial membership: later changes are known only at run time.
    const { view: membership } = new MembershipTracker(nodes, false);
    const view = { nodes, leader: nodes[0] ?? null, ...(membership && { membership }) };
    const effect = fault.effect(params, view, createPrng(seed));
    return 'unavailable' in effect ? [`entry ${id}: ${effect.unavailable}`] : [];
  } catch (error) {
    if (error instanceof MalformedEntry) return [`entry ${id}: ${error.message}`];
    throw error;
  }
}

function invalidSchedule(file: string, problems: readonly string[]): UsageError {
  return new UsageError(
    `--schedule ${file} is not a valid schedule: ${problems.join('; ')}. An entry looks like ` +
      '{"fault": "kill", "atMs": 1000, "durationMs": 500, "params": {"target": "leader"}}',
  );
}
