/** Finds the packages and tools that a program needs and this machine lacks. Runs none of the student's code. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join, resolve } from 'node:path';
import type { Command, Manifest } from '../../contract/submission.ts';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import { interpretedLanguage } from '../simulation/language.ts';
import {
  declaredForNode,
  declaredForPython,
  importedByNode,
  importedByPython,
  packageFoldersOf,
  type NamedPackage,
} from './namedPackages.ts';
import { ownText } from './ownFiles.ts';

export interface MissingPackage {
  /** `tool`: an interpreter, compiler or other command. */
  readonly kind: 'tool' | 'python' | 'npm';
  readonly name: string;
  /** The file that declares or imports it, relative to the program's folder. Absent for a tool. */
  readonly file?: string;
}

export type Commands = Pick<Manifest, 'build' | 'run' | 'leader' | 'proxy' | 'processes' | 'env'>;

/** Packages are left out if the build may install them, or the program brings its own interpreter. */
export function missingPackages(folder: string, manifest: Commands): readonly MissingPackage[] {
  const tools = [...missingTools(manifest), ...missingInterpreters(folder, manifest)].map((name) => ({
    kind: 'tool' as const,
    name,
  }));
  if (manifest.build !== undefined || tools.length > 0) return tools;
  const language = interpretedLanguage(manifest.run);
  if (language === undefined) return [];
  const missing = language === 'Python' ? missingForPython(folder, manifest) : missingForNode(folder);
  // Distributions spell with hyphens and capitals what their modules spell with underscores.
  const keys = missing.map(({ name }) => name.toLowerCase().replaceAll('_', '-'));
  return missing.filter((_, at) => keys.indexOf(keys[at]!) === at);
}

/** The interpreters and compilers that the manifest's commands start with, and that are not on the PATH. */
export function missingTools(manifest: Commands): readonly string[] {
  if (Object.hasOwn(manifest.env ?? {}, 'PATH')) return [];
  return programsOf(manifest).filter(
    (program) => /^[\w.+-]+$/.test(program) && findProgram(program) === null,
  );
}

/** False only if the interpreter finds this top-level module. One that the program brings is not asked. */
export function lacksModule({ run }: Commands, name: string): boolean {
  const interpreter = interpreterOf(run);
  return interpreter === undefined || lackedBy(interpreter, [`module:${name}`])?.length !== 0;
}

/** The absolute paths that commands start with, or that their scripts name after `#!`, and that lead nowhere. */
function missingInterpreters(folder: string, manifest: Commands): readonly string[] {
  const interpreterIn = (script: string): string => /^#! *(\S+)/.exec(ownText(folder, script))?.[1] ?? '';
  return programsOf(manifest)
    .filter((program) => program.includes('/') && !program.includes('..') && !program.includes('{'))
    .map((program) => (isAbsolute(program) ? program : interpreterIn(program)))
    .filter((path) => isAbsolute(path) && !existsSync(path));
}

function programsOf({ build, run, leader, proxy, processes = [] }: Commands): readonly string[] {
  const commands = [build, run, leader?.run, proxy?.run, ...processes.map((own) => own.run)];
  return [...new Set(commands.flatMap((command) => command?.slice(0, 1) ?? []))];
}

function missingForNode(folder: string): readonly MissingPackage[] {
  const global = (process.env['NODE_PATH'] ?? '').split(delimiter).filter((path) => path !== '');
  const isInstalled = ({ name, file }: NamedPackage): boolean =>
    [...packageFoldersOf(resolve(folder, file)), ...global].some((packages) =>
      existsSync(join(packages, name)),
    );
  return [...declaredForNode(folder), ...importedByNode(folder)]
    .filter((named) => !isInstalled(named))
    .map((named) => ({ kind: 'npm', ...named }));
}

function missingForPython(folder: string, { run, env = {} }: Commands): readonly MissingPackage[] {
  const interpreter = interpreterOf(run);
  if (interpreter === undefined || Object.hasOwn(env, 'PYTHONPATH')) return [];
  const queries = [
    ...declaredForPython(folder)
      .filter(({ isConditional }) => isConditional !== true)
      .map((named) => ({ named, query: `distribution:${named.name}` })),
    ...importedByPython(folder).map((named) => ({ named, query: `module:${named.name}` })),
  ];
  const lacked = lackedBy(
    interpreter,
    queries.map(({ query }) => query),
  );
  return queries
    .filter(({ query }) => lacked?.includes(query) === true)
    .map(({ named }) => ({ kind: 'python', ...named }));
}

/** A name on the PATH. Undefined for an interpreter that is given by its path, which may be the student's own file. */
export function interpreterOf([program = '']: Command): string | undefined {
  const isInterpreter = /^(python|pypy)[\d.]*t?$/.test(basename(program));
  if (!isInterpreter) return 'python3';
  return program.includes('/') ? undefined : program;
}

/** Prints the arguments that it cannot find. Looking up a top-level module does not import it. */
const lookUp = `
import sys
sys.path[:] = [path for path in sys.path if path]
from importlib import metadata, util
for query in sys.argv[1:]:
    kind, name = query.split(":")
    try:
        found = name in sys.modules or util.find_spec(name) if kind == "module" else metadata.distribution(name)
    except ImportError:
        found = None
    if not found:
        print(query)
`;

const lookUpTimeoutMs = 20_000;

/** By interpreter and query, whether it was lacking. A class asks for the same few packages again and again. */
const answers = new Map<string, boolean>();

/** Undefined if the interpreter does not answer. */
function lackedBy(interpreter: string, queries: readonly string[]): readonly string[] | undefined {
  const keyOf = (query: string): string => `${interpreter} ${query}`;
  const unasked = [...new Set(queries)].filter((query) => !answers.has(keyOf(query)));
  if (unasked.length > 0) {
    const options = { cwd: '/', encoding: 'utf8', timeout: lookUpTimeoutMs } as const;
    const { status, stdout } = spawnSync(interpreter, ['-c', lookUp, ...unasked], options);
    if (status !== 0) return undefined;
    const lacked = stdout.split('\n');
    for (const query of unasked) answers.set(keyOf(query), lacked.includes(query));
  }
  return queries.filter((query) => answers.get(keyOf(query)) === true);
}
