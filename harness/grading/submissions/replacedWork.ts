/** Finds what the overlay takes away from a submission. If that is all its source, a mark would be the overlay's. */
import { lstatSync, readFileSync, realpathSync } from 'node:fs';
import { extname, join, relative, sep } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import type { FileCopies, FileCopy } from '../../targets/submission/overlay.ts';
import { textOf } from '../../text/encoding.ts';
import { visible } from '../../../reports/data/text.ts';
import type { RubricFiles } from '../rubrics/rubricFiles.ts';
import { programsOf } from '../trials/plan.ts';
import { isTestFile } from './namedPackages.ts';
import { overlayFor, type LocatedSubmission } from './overlaid.ts';
import { ownFilesIn } from './ownFiles.ts';
import { pathsIn } from './program.ts';
import { isCode, isSource } from './sourceFiles.ts';

/** What the overlay does to one program of a submission. */
export interface Replacement {
  /** Its name in the rubric. */
  readonly program: string | undefined;
  /** The files whose content changes, relative to the submission. */
  readonly files: readonly string[];
  /** `replaced`: none of the student's source is left. `none`: the student wrote none. */
  readonly source: 'kept' | 'replaced' | 'none';
}

/** Code that a course's launcher may load, although it does not mark a folder as a program. */
const otherSourceEndings: readonly string[] =
  '.cts .cxx .dart .fs .groovy .h .hpp .jar .jl .lua .mts .nim .pl .rkt .sql .swift .tcl .wasm .zig'.split(
    ' ',
  );

/** Takes the submission as it was handed in. */
export function replacementsIn(
  submission: LocatedSubmission,
  rubric: Rubric,
  { overlay, starter, published }: RubricFiles,
): readonly Replacement[] {
  if (overlay.size === 0) return [];
  return [...submission.programFolders].map(([program, folder]) => {
    const supplied = overlayFor(overlay, rubric, program);
    const rules = programsOf(rubric).get(program)!;
    const named = pathsIn(rules);
    const isProgramText = (path: string): boolean =>
      named.includes(path) || isSource(path) || otherSourceEndings.includes(extname(path));
    const replaced = [...supplied.keys()].filter((path) => differs(folder, path, supplied.get(path)));
    const entry = rules.build === undefined ? named.find((path) => replaced.includes(path)) : undefined;
    const mayRun = (path: string): boolean =>
      !published.files.has(path) && !isTestFile(path) && !isCutOff(path, entry, [supplied, starter]);
    const keepsSource = ownFilesIn(folder)
      .filter((path) => isProgramText(path) && !supplied.has(path))
      .filter((path) => named.includes(path) || mayRun(path))
      .some((path) => differs(folder, path, starter.get(join(program ?? '', path))));
    const files = replaced.map((path) => relative(submission.folder, join(folder, path)));
    if (keepsSource) return { program, files, source: 'kept' };
    const losesSource = replaced.some((path) => isProgramText(path) || isCode(path));
    return { program, files, source: losesSource ? 'replaced' : 'none' };
  });
}

/** How Python and JavaScript load code whose name they do not spell out. */
const loadsAnyFile =
  /runpy|importlib|pkgutil|__import__|subprocess|child_process|worker_threads|os\.system|\b(?:exec|eval|spawn)|\b(?:import|require)\((?!['"][^'"]*['"]\))/;

/** Whether a student's module can no longer be loaded, once the teacher's code has replaced the `entry` script. */
function isCutOff(path: string, entry: string | undefined, given: readonly FileCopies[]): boolean {
  const isScript = (file: string): boolean => /\.(?:py|[cm]?js)$/.test(file);
  if (entry === undefined || !isScript(entry) || !isScript(path)) return false;
  const names = path.slice(0, -extname(path).length).split(sep);
  const mention = new RegExp(
    `(?<!\\w)(?:${names.map((name) => name.replaceAll(/\W/g, '.')).join('|')})(?!\\w)`,
  );
  return given
    .flatMap((files) => [...files.values()].map(({ content }) => textOf(content)))
    .every((text) => !loadsAnyFile.test(text) && !mention.test(text));
}

/** Whether the student has the file, with other text than the teacher's copy. Without a copy, any text differs. */
function differs(folder: string, path: string, copy: FileCopy | undefined): boolean {
  const lines = (content: Buffer): string => textOf(content).replaceAll('\r\n', '\n').trimEnd();
  return orElse(() => {
    const file = realpathSync(join(folder, path));
    const found = lstatSync(file);
    if (!found.isFile() || !contains(realpathSync(folder), file)) return false;
    // No encoding or line ending makes a text this much larger, so a huge file is never read.
    if (copy === undefined || found.size > 4 * copy.content.length) return found.size > 0;
    return lines(readFileSync(file)) !== lines(copy.content);
  }, false);
}

/** Takes the replacements of a whole class. Throws UsageError if, for some program, nobody's source is left. */
export function requireSourceLeft(all: readonly Replacement[]): void {
  const isKept = (program: string | undefined): boolean =>
    all.some((one) => one.program === program && one.source === 'kept');
  const lost = all.find(({ program, source }) => source === 'replaced' && !isKept(program));
  if (lost !== undefined) throw new UsageError(message('rubric.replaces-class', { files: filesOf(lost) }));
}

/** For a message. Students choose the names of their folders. */
export function filesOf({ files }: Replacement): string {
  return visible(files.join(', '), 200);
}
