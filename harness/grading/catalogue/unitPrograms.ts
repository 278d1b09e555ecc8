/** A unit's programs: its starter, its solution, and the solution with each typical mistake. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import { orElse } from '../../base/orElse.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { Text } from '../../contract/grading.ts';
import { joined, message } from '../../contract/messages/index.ts';
import { schemaMessages } from '../../contract/schemas/validate.ts';
import { textOf } from '../../text/encoding.ts';
import type { Losses } from '../calibration/expectedLosses.ts';
import type { MeasuredMark } from '../calibration/measuredMark.ts';
import { writeFiles } from '../rubrics/teacherFiles.ts';
import { unitFiles } from '../units/index.ts';
import { replace, type Sources } from './edits.ts';

/** `subject`: it leaves out what the unit teaches. `nodes`: it keeps the data in its proxy. */
type Skipped = 'subject' | 'nodes';

/** As in harness/contract/schemas/mistakes.schema.json. */
interface MistakeRow extends Partial<Losses>, Partial<MeasuredMark> {
  readonly name: string;
  readonly description: Text;
  readonly skips?: Skipped;
  readonly edits: readonly { readonly replace: string; readonly with: string }[];
}

export interface UnitProgram {
  readonly name: string;
  /** The files that go on top of the starter's. */
  readonly sources: Sources;
  /** Only a mistake has one. */
  readonly description?: Text;
  /** What turns the solution into a mistake. */
  readonly edits?: MistakeRow['edits'];
  /** Absent for the starter. */
  readonly losses?: Losses;
  /** Only if the mistake's row has a mark. */
  readonly measured?: MeasuredMark;
  /** Absent for the solution, and for a single mistake. */
  readonly skips?: Skipped | undefined;
}

/** `items` are the ids in the unit's rubric. Throws UsageError. */
export function unitPrograms(unit: string, items: readonly string[]): readonly UnitProgram[] {
  const solution = unitSources(unit, 'solution');
  const programs: UnitProgram[] = [
    { name: 'solution', sources: solution, losses: { must: [], may: [] } },
    { name: 'starter', sources: {}, skips: 'subject' },
  ];
  const file = join(unit, 'mistakes.yaml');
  for (const { name, description, must = [], may = [], mark, loses = {}, skips, edits } of rowsIn(file)) {
    const where = `${file}: ${name}`;
    const id = [...must, ...may].find((each) => !items.includes(each));
    if (id !== undefined) throw new UsageError(message('unit.no-item', { where, id }));
    if (programs.some((other) => other.name === name))
      throw new UsageError(message('unit.name-taken', { where }));
    const sources = edited(solution, edits, where);
    // A mark may be older than the rubric, so `loses` may name items that are gone.
    const measured = mark === undefined ? {} : { measured: { mark, loses } };
    programs.push({ name, description, sources, edits, losses: { must, may }, skips, ...measured });
  }
  return programs;
}

/** Throws UsageError. */
export function unitSources(unit: string, part: 'starter' | 'solution'): Sources {
  return Object.fromEntries([...unitFiles(unit, part)].map(([path, content]) => [path, textOf(content)]));
}

function rowsIn(file: string): readonly MistakeRow[] {
  if (!existsSync(file)) return [];
  let rows: unknown;
  try {
    rows = parse(textOf(readFileSync(file))) ?? [];
  } catch (error) {
    throw new UsageError(`${file}: ${messageOf(error)}`);
  }
  const problems = schemaMessages('mistakes', rows);
  if (problems.length > 0) throw new UsageError(joined([`${file}:`, ...problems], '\n  '));
  return rows as readonly MistakeRow[];
}

/** Throws UsageError. */
export function edited(solution: Sources, edits: MistakeRow['edits'], where: string): Sources {
  return edits.reduce((sources, edit) => {
    try {
      return replace(edit.replace, edit.with)(sources);
    } catch {
      throw new UsageError(message('unit.edit-misses', { where, text: edit.replace }));
    }
  }, solution);
}

/** The solution with both mistakes. Undefined if one changes the text that the other needs. */
export function withBothMistakes(first: UnitProgram, second: UnitProgram): UnitProgram | undefined {
  const name = `${first.name}+${second.name}`;
  return orElse(() => {
    const sources = edited(first.sources, second.edits ?? [], name);
    return isDeepStrictEqual(sources, edited(second.sources, first.edits ?? [], name))
      ? { name, sources }
      : undefined;
  }, undefined);
}

/** Writes the submission into a folder of `parent` that has its name, and returns that folder. */
export function writeUnitProgram(unit: string, { name, sources }: UnitProgram, parent: string): string {
  const folder = join(parent, name);
  rmSync(folder, { recursive: true, force: true });
  writeFiles(folder, { ...Object.fromEntries(unitFiles(unit, 'starter')), ...sources });
  return folder;
}
