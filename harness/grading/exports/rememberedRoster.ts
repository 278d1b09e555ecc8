/** The class list, grade column and scale of the last grading into a folder. They apply wherever a flag is left out. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import type { Gradebook } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { addedColumn, gradeColumns, type ColumnChoice, type GradeColumns } from './gradeColumns.ts';
import type { ClassRoster } from './roster.ts';

/** An output folder, and the gradebook that it has. */
export interface StoredGrades {
  readonly out: string;
  readonly stored: Gradebook | undefined;
}

/** The absolute path of the class list that the gradebook was made with, if it says. */
export function rosterFileOf({ out, stored }: StoredGrades): string | undefined {
  return stored?.rosterFile === undefined ? undefined : resolve(out, stored.rosterFile);
}

/** Throws UsageError if the list is gone, since grades.csv would silently lose its layout and scale. */
export function rememberedRosterFile(grades: StoredGrades): string | undefined {
  const file = rosterFileOf(grades);
  if (file !== undefined && !existsSync(file)) throw new UsageError(message('roster-gone', { file }));
  return file;
}

/**
 * The grade column and its maximum. Another list gets the earlier column if it has one of that name, as a newer export does, and
 * `--out-of` stays with that column. Throws UsageError.
 */
export function rememberedColumns(
  roster: ClassRoster,
  { column: chosen, outOf }: ColumnChoice,
  { stored, isSameFile }: Pick<StoredGrades, 'stored'> & { readonly isSameFile: boolean },
): GradeColumns {
  const before = stored?.reconciliation.roster?.scale;
  if (before === undefined) return gradeColumns(roster, { column: chosen, outOf });

  const namesakes = roster.columns.filter((name) => name.trim() === before.column).length;
  if (chosen === undefined && isSameFile && namesakes === 0 && before.column !== addedColumn)
    throw new UsageError(message('column-gone', { column: before.column }));
  const column = chosen ?? (namesakes === 1 ? before.column : undefined);
  const found = gradeColumns(roster, { column, outOf });
  if (outOf !== undefined || before.source !== 'out-of' || found.scale.column !== before.column) return found;

  const [earlierMax] = before.maxima;
  // Either the other list's own maximum or the earlier flag may be the one that is meant.
  if (!isSameFile && found.scale.maxima.some((max) => max !== earlierMax))
    throw new UsageError(message('decisions.repeat-flag', { flag: '--out-of' }));
  return gradeColumns(roster, { column, outOf: earlierMax });
}
