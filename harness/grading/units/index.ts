/** The built-in units, and the files of any unit. A unit is an assignment as a folder of data: see README.md. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { projectFile } from '../../build/projectFile.ts';
import { UsageError } from '../../contract/exit.ts';
import { languageCodes } from '../../contract/language.ts';
import { message } from '../../contract/messages/index.ts';
import { isFile } from '../../targets/submission/manifestFile.ts';
import { textOf } from '../../text/encoding.ts';

/** The units of the rubric `course`, by the name of their program in it. */
export const courseUnits: Readonly<Record<string, string>> = {
  eventual: 'vector-clocks',
  quorum: 'read-write-quorums',
  counter: 'g-counter',
  leader: 'storage-node',
};

export const unitNames: readonly string[] = [...Object.values(courseUnits), 'election'];

export function builtInUnitFolder(name: string): string {
  return projectFile(`harness/grading/units/${name}`);
}

/** Unlike a hand-out or a submission, which may also hold a rubric. */
export function isUnit(folder: string): boolean {
  return existsSync(join(folder, 'rubric.yaml')) && existsSync(join(folder, 'starter'));
}

export function hasStatement(folder: string): boolean {
  return languageCodes.some((code) => isFile(join(folder, `statement.${code}.md`)));
}

/** Falls back to any language that the unit has. Throws UsageError. */
export function statementOf(unit: string, language: string): string {
  const files = [language, ...languageCodes].map((code) => join(unit, `statement.${code}.md`));
  const found = files.find(isFile);
  if (found === undefined) throw new UsageError(message('unit.lacks', { file: files[0]! }));
  return textOf(readFileSync(found));
}

/** What running or browsing a program leaves in its folder. */
const leftovers: ReadonlySet<string> = new Set(['__pycache__', '.DS_Store', 'runs', 'grades']);

/** By relative path. The files of `solution` go on top of those of `starter`. Throws UsageError. */
export function unitFiles(unit: string, part: 'starter' | 'solution'): ReadonlyMap<string, Buffer> {
  const folder = join(unit, part);
  if (!existsSync(folder)) throw new UsageError(message('unit.lacks', { file: folder }));
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => !path.split(sep).some((name) => leftovers.has(name)))
    .filter((path) => isFile(join(folder, path)));
  return new Map(paths.sort().map((path) => [path, readFileSync(join(folder, path))]));
}
