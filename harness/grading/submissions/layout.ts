/** Recognises programs and class downloads by the names of their files. */
import { basename, join } from 'node:path';
import { ignoredName, matchesMarker, searchFolder } from '../../targets/submission/programSearch.ts';
import { allNamesIn, archiveExtension, isFolder, namesIn } from './folders.ts';
import { isExport } from './gradescopeExport.ts';
import { platformName, withoutVersion } from './platformNames.ts';

/** The submission layout that a rubric expects. */
export interface Layout {
  /** The subfolders that together form one submission. */
  readonly programs: readonly string[];
  /** Lower-case file names, or endings such as `*.py`. A folder that contains any of them is a program. */
  readonly markers: readonly string[];
}

/** `files` identify a program that has no submission.json. */
export function layoutOf(programs: readonly string[] = [], files: readonly string[] = []): Layout {
  return { programs, markers: ['submission.json', ...markersOf(files)] };
}

/** The names by which a folder is known to have these relative paths. */
export function markersOf(paths: readonly string[]): readonly string[] {
  return paths.map((path) => path.toLowerCase().split('/', 1)[0]!);
}

export function isMarker(name: string, { markers }: Layout): boolean {
  return matchesMarker(name, markers);
}

export function isProgram(folder: string, layout: Layout): boolean {
  return namesIn(folder).some((name) => isMarker(name, layout));
}

/** Whether the folder has a program at any depth, or an archive that may hold one. */
export function holdsWork(folder: string, { markers }: Layout): boolean {
  const { programs, otherFiles } = searchFolder(folder, markers);
  return programs.length > 0 || otherFiles.some((file) => archiveExtension.test(file));
}

/** Whether the folder, or one right below it, is a program. */
export function isNearProgram(folder: string, layout: Layout): boolean {
  return isProgram(folder, layout) || namesIn(folder).some((name) => isProgram(join(folder, name), layout));
}

/** Unlike `ignoredName`, keeps the files of a group such as ".NET fans". */
export function isEntry(name: string): boolean {
  return !ignoredName.test(name) || (!name.startsWith('._') && platformName(name) !== undefined);
}

export function entriesIn(folder: string): readonly string[] {
  return allNamesIn(folder)
    .filter(isEntry)
    .map((name) => join(folder, name));
}

/**
 * Whether these paths come from Moodle, Canvas or Gradescope. One odd name must not hide a download, and a name such as
 * `shot_2024_01_a.png` must not make one of a student's project, so the programs on either side are counted.
 */
export function isDownload(paths: readonly string[], layout: Layout): boolean {
  if (isExport(paths)) return true;
  const others = paths.filter((path) => platformName(basename(path)) === undefined);
  const named = paths.flatMap((path) => platformName(basename(path)) ?? []);
  if (others.length === 0) return named.length > 0;
  const markers = others.filter((path) => isMarker(basename(path), layout));
  const programs = named.filter(
    ({ platform, upload }) => platform === 'moodle' || isMarker(withoutVersion(upload), layout),
  );
  if (programs.length + markers.length > 0) return programs.length > markers.length;
  const archives = named.filter(({ upload }) => archiveExtension.test(upload));
  const rivals = others.filter((path) => archiveExtension.test(path) || path.endsWith('/') || isFolder(path));
  return archives.length > rivals.length;
}
