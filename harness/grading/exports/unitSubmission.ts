/** The starter and the solution that come with a rubric, as the files of a submission. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { RubricSource } from '../rubrics/select.ts';
import { builtInUnitFolder, courseUnits, isUnit, unitFiles } from '../units/index.ts';

/** By relative path. Undefined unless the rubric is the course or a unit, and has that part. */
export function unitSubmission(
  source: RubricSource,
  part: 'starter' | 'solution',
): Readonly<Record<string, Buffer>> | undefined {
  const units = unitsOf(source);
  if (units.length === 0 || units.some(({ unit }) => !existsSync(join(unit, part)))) return undefined;
  const files: Record<string, Buffer> = {};
  for (const { program, unit } of units)
    for (const [path, content] of [...unitFiles(unit, 'starter'), ...unitFiles(unit, part)])
      files[join(program, path)] = content;
  return files;
}

/** Each unit's folder, and that of its program in a submission. */
function unitsOf(source: RubricSource): readonly Readonly<Record<'program' | 'unit', string>>[] {
  if (source.kind === 'course')
    return Object.entries(courseUnits).map(([program, name]) => ({ program, unit: builtInUnitFolder(name) }));
  const isRubricOfUnit = 'file' in source && basename(source.file) === 'rubric.yaml' && isUnit(source.folder);
  return isRubricOfUnit ? [{ program: '.', unit: source.folder }] : [];
}
