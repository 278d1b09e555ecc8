/**
 * Finds the paths in a rubric's commands and variables that its nodes cannot reach. A word need not be a path, and a path
 * may be one that the program creates or can do without. So only some are certainly the teacher's mistake.
 */
import { existsSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import type { ProgramRules, Rubric } from '../../contract/grading.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { isShown } from '../../runtime/sandbox/bubblewrap.ts';
import { contains, type Machine } from '../../runtime/sandbox/toolFolders.ts';
import { isFile } from '../../targets/submission/manifestFile.ts';
import { isCode } from '../submissions/sourceFiles.ts';
import { programsOf } from '../trials/plan.ts';

export interface UnreachablePath {
  /** As the rubric spells it. */
  readonly path: string;
  readonly why: Phrase;
}

export interface Surroundings {
  /** The rubric's folder. */
  readonly source: string;
  /** What sandboxes are made from. Undefined without a sandbox. */
  readonly machine: Machine | undefined;
}

/** Every sandbox has its own, in which a program may create files. */
const ownFolders: readonly string[] = ['/tmp', '/var/tmp', '/dev', '/proc'];

/** Throws UsageError if a command names code outside the submission, and no node can reach it. */
export function requireReachableCode(rubric: Rubric, surroundings: Surroundings): void {
  for (const rules of programsOf(rubric).values()) {
    const words = commandsOf(rules).flat();
    const code = outsidePaths(rules, surroundings).find(({ path }) => words.includes(path) && isCode(path));
    if (code !== undefined) throw new UsageError(code.why);
  }
}

/** What the rules name, and the program in `folder` cannot reach. That folder has the overlay. */
export function unreachablePaths(
  rules: ProgramRules,
  folder: string,
  surroundings: Surroundings,
): readonly UnreachablePath[] {
  const implied = rules.build?.[0] === 'make' ? ['Makefile'] : [];
  const left = [...wordsOf(rules), ...implied]
    .filter((path) => !isAbsolute(path) && !path.startsWith('../'))
    .filter((path) => existsSync(join(surroundings.source, path)) && !existsSync(join(folder, path)))
    .map((path) => ({ path, why: message('rubric.path-not-in-overlay', { path }) }));
  return [...outsidePaths(rules, surroundings), ...left];
}

function outsidePaths(rules: ProgramRules, { source, machine }: Surroundings): readonly UnreachablePath[] {
  const programs = commandsOf(rules).map(([program = '']) => program);
  const whyUnreachable = (path: string): Phrase | undefined => {
    if (path.startsWith('../') && existsSync(resolve(source, path)))
      return message('rubric.path-outside', { path });
    if (!isAbsolute(path) || mayBeCreated(path, source)) return undefined;
    if (!existsSync(path)) {
      // A missing interpreter is reported with the missing packages.
      const isInterpreter = programs.includes(path) && !isCode(path);
      return isInterpreter || mayBeRoute(path) ? undefined : message('rubric.path-missing', { path });
    }
    const isReachable = machine === undefined || programs.some((program) => isShown(path, program, machine));
    return isReachable ? undefined : message('rubric.path-outside', { path });
  };
  return wordsOf(rules).flatMap((path) => {
    const why = whyUnreachable(path);
    return why === undefined ? [] : [{ path, why }];
  });
}

function mayBeCreated(path: string, source: string): boolean {
  const isTeachers = isCode(path) || isFile(path) || (contains(source, path) && existsSync(path));
  return path === '/' || (!isTeachers && ownFolders.some((folder) => contains(folder, path)));
}

/** Such as `/api/kv`. */
function mayBeRoute(path: string): boolean {
  const [, top = ''] = path.split('/');
  return top === '' || (!path.includes('.') && !existsSync(`/${top}`));
}

/** Without `run`, the program is the submission's choice, which the empty command stands for. */
function commandsOf({ run = [], build, leader, proxy }: ProgramRules): readonly (readonly string[])[] {
  return [run, build, leader?.run, proxy?.run].filter((command) => command !== undefined);
}

/** The words that may be paths, including those in `--config=FILE`, in lists and in a shell's command line. */
function wordsOf(rules: ProgramRules): readonly string[] {
  // A PATH often lists folders that only some machines have.
  const { PATH: _, ...variables } = rules.env ?? {};
  // A bare first word is looked up on the PATH.
  const words = commandsOf(rules).flatMap((command) =>
    command.filter((word, at) => at > 0 || word.includes('/')),
  );
  const parts = [...words, ...Object.values(variables)].flatMap(partsOf);
  return [...new Set(parts)].filter((part) => part !== '' && !/[{$*]/.test(part));
}

function partsOf(word: string): readonly string[] {
  const parts = word.split(/[\s=:,;&|<>'"]+/);
  if (!isAbsolute(word)) return [word, ...parts];
  return existsSync(word) ? [word] : parts;
}
