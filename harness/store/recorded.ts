/**
 * Stores what a run recorded, and reads it back for the judge. A run whose record is damaged counts as abandoned: nobody
 * knows how it ended, so its history can show a violation, but not the absence of one.
 */
import { basename } from 'node:path';
import type { Op } from '../contract/event.ts';
import { message, phraseOf, type Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { Results } from '../contract/results.ts';
import { schemas } from '../contract/schemas/validate.ts';
import { readResults, runPaths, writeAtomically } from './runFolder.ts';
import { storedJson, storedPath } from './storedFile.ts';

/** The content of recorded.json. */
interface RecordedFile extends Omit<Recorded, 'history'> {
  readonly events: number;
  readonly marksAssumed?: true;
}

/** The schema selects what is stored. A field of `Recorded` that recorded.schema.json lacks is a type error here. */
const storedFields: Readonly<Record<keyof RecordedFile, object>> = schemas.recorded.properties;

/** Throws HarnessError. */
export function writeRecorded(folder: string, recorded: Recorded): void {
  const { history, sampled } = recorded;
  // The states have a file of their own.
  const all = {
    ...recorded,
    events: history.length,
    marksAssumed: true,
    sampled: sampled && { ...sampled, states: undefined },
  };
  const fields = Object.entries(all).filter(([name]) => Object.hasOwn(storedFields, name));
  writeAtomically(runPaths(folder).recorded, `${JSON.stringify(Object.fromEntries(fields), null, 2)}\n`);
}

/** `history` is what the folder's history file holds. */
export function readRecorded(folder: string, history: readonly Op[]): Recorded {
  const { recorded: file } = runPaths(folder);
  if (storedPath(file) === undefined) return fromResults(folder, history);
  const stored = storedJson(file, 'recorded') as RecordedFile | undefined;
  if (stored === undefined)
    return { ...fromResults(folder, history), abandoned: unreadable(file), warnings: [] };
  const { events, marksAssumed: _, ...facts } = stored;
  if (history.length < events) return { ...facts, history, abandoned: message('check.history-cut-short') };
  return { ...facts, history };
}

/** Whether the run is known to have marked the refusals that it only assumed. */
export function marksAssumed(folder: string): boolean {
  const { recorded: file } = runPaths(folder);
  if (storedPath(file) === undefined) return false;
  return (storedJson(file, 'recorded') as RecordedFile | undefined)?.marksAssumed === true;
}

/** If the folder has no record: a gap in its results, which may rest on what only the record showed. */
export function unrecordedGap(folder: string): Phrase | undefined {
  if (storedPath(runPaths(folder).recorded) !== undefined) return undefined;
  const [gap] = readResults(folder)?.gaps ?? [];
  return gap && phraseOf(gap, gap.text);
}

function unreadable(file: string): Phrase {
  return message('check.unreadable-record', { file: basename(file) });
}

/** Folders of earlier releases have no recorded.json. Their results repeat the facts that their verdicts needed. */
function fromResults(folder: string, history: readonly Op[]): Recorded {
  const { results: file } = runPaths(folder);
  if (storedPath(file) === undefined)
    return { history, failure: null, warnings: [message('check.no-record')] };
  const results = readResults(folder);
  if (results === undefined) return { history, failure: null, abandoned: unreadable(file) };
  const { problem, internalFailure = null, warnings } = results;
  const abandoned = whyUnfinished(results, history);
  return {
    history,
    failure: internalFailure,
    interrupted: warnings.includes(releasedInterruption),
    ...(problem && { problem }),
    ...(abandoned !== undefined && { abandoned }),
  };
}

/** Those releases marked an interrupted run only by this warning. It is stored data, so it does not follow the catalogue. */
const releasedInterruption = 'interrupted: the run ended early, and only the history so far was checked';

function whyUnfinished({ gaps, operations }: Results, history: readonly Op[]): Phrase | undefined {
  const end = gaps.find(({ code }) => code === 'no-end');
  if (end !== undefined) return phraseOf(end, end.text);
  const invoked = history.filter(({ type }) => type === 'invoke').length;
  const isWhole = invoked >= operations.ok + operations.fail + operations.info;
  return isWhole ? undefined : message('check.history-cut-short');
}
