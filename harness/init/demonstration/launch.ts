/** Turns a process that was seen listening into a command that starts it again, in any copy of the program's folder. */
import { existsSync, readdirSync, statSync, type Stats } from 'node:fs';
import { basename, delimiter, dirname, join, relative, resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import {
  startErrorMs,
  type DemonstrationRequest,
  type Invocation,
  type Server,
} from '../../contract/demonstration.ts';
import { UsageError } from '../../contract/exit.ts';
import { isExecutable } from '../../runtime/netns/systemPath.ts';
import { shellCommand, shellQuote } from '../../text/shellQuote.ts';
import type { Launch } from '../layout.ts';
import { isWithin } from '../project.ts';
import { message } from '../../contract/messages/index.ts';

/** Where a demonstration took place. */
export interface Stage extends Pick<DemonstrationRequest, 'folder' | 'copy' | 'env'> {
  /** What `copy` was like before it. */
  readonly built: string;
  readonly startedMs: number;
}

/** Variables that shells, version managers and script runners set for themselves. */
const incidental =
  /^(_|PATH|(OLD)?PWD|SHLVL|PS1|LC_CTYPE|COLOR|EDITOR|NODE|INIT_CWD|MFLAGS|MAKE(FLAGS|LEVEL)|VIRTUAL_ENV\w*|(npm|_?PYENV|ASDF|RBENV|CARGO|RUSTUP|UV)_\w+|TMUX\w*)$/;
/** An absolute path at the start of a word or a value, but not in a URL. */
const absolutePath = /(?<=^|[=,]|:(?!\/\/)|sqlite:\/\/\/)\/[^:,]*/g;
/** The variables and options in which runtimes look for code. Their folders hold no data, wherever they are. */
const searchPath =
  /^(PYTHON(PATH|HOME|USERBASE)|NODE_PATH|CLASSPATH|JAVA_HOME|LD_LIBRARY_PATH|RUBYLIB|GEM_(HOME|PATH)|PERL5LIB|-cp|-classpath|--class-path)$/;
const temporary = /^\/(tmp|var\/tmp|dev\/shm)\//;

/** Throws UsageError if the process hides its command, or needs a file that the start commands made. */
export function launchOf(server: Server, stage: Stage): Launch {
  const directory = directoryOf(server, stage);
  const subfolder = relative(stage.folder, directory);
  const compiled = goProgram(server, stage.folder, directory);
  const [program = '', ...args] = withoutConsoleScript(server.words);
  const executable = compiled?.output ?? executableOf(program, server, stage);
  const variables = ownVariables(compiled?.parent ?? server, stage);
  const named = [executable, ...args, ...variables.map(([, value]) => value)].map((word) =>
    resolve(directory, word.replace(/^-[\w.-]+=/, '')),
  );
  const folders = preparedFolders([directory, ...named], server, stage);
  const moved = (text: string, name = ''): string =>
    text.replace(absolutePath, (path) => {
      if (isWithin(path, stage.folder)) return relative(directory, path) || '.';
      return searchPath.test(name) ? path : movedPath(path, stage);
    });
  const command = [
    isWithin(executable, stage.folder) ? `./${relative(directory, executable)}` : executable,
    ...args.map((word, at) => moved(word, args[at - 1])),
  ];
  return {
    run: subfolder === '' ? command : ['env', '-C', subfolder, ...command],
    env: Object.fromEntries(variables.map(([name, value]) => [name, moved(value, name)])),
    compile: compiled === undefined ? [] : [compiled.script],
    arrange: folders.map((folder) => `mkdir -p ${shellQuote(`./${folder}`)}`),
  };
}

function ownVariables({ env }: Invocation, stage: Stage): readonly (readonly [string, string])[] {
  return Object.entries(env).filter(([name, value]) => !incidental.test(name) && stage.env[name] !== value);
}

/** The path as the demonstration saw it. */
function outside(path: string, { folder, copy }: Stage): string {
  return isWithin(path, folder) ? join(copy, relative(folder, path)) : path;
}

function statOf(path: string, stage: Stage): Stats | undefined {
  return orElse(() => statSync(outside(path, stage)), undefined);
}

/** Where it was started. It may have moved since, while `PWD` is stale if its launcher was not a shell. */
function directoryOf({ directory, env, words }: Server, stage: Stage): string {
  const places = [directory, env['PWD'] ?? directory].filter((place) => isWithin(place, stage.folder));
  const found = places.find((place) => words.some((word) => statOf(join(place, word), stage)?.isFile()));
  return found ?? places[0] ?? stage.folder;
}

/** `python3 /usr/bin/uvicorn` would work only on this machine. */
function withoutConsoleScript(words: readonly string[]): readonly string[] {
  const [program = '', script = '', ...args] = words;
  const isInstalled = /\/bin\/(flask|uvicorn|gunicorn|hypercorn|fastapi)$/.test(script);
  return isInstalled ? [program, '-m', basename(script), ...args] : words;
}

/** A bare name if the user's PATH leads to the same program, perhaps through a version manager's shim. */
function executableOf(program: string, { env, words }: Server, stage: Stage): string {
  const name = basename(program);
  const foundOn = (path = ''): string | undefined =>
    path
      .split(delimiter)
      .map((folder) => join(folder, name))
      .find((file) => isExecutable(outside(file, stage)));
  const actual = program.includes('/') ? program : (foundOn(env['PATH']) ?? program);
  const usual = foundOn(stage.env['PATH']);
  // A title, such as Node's `process.title`, overwrites the arguments in /proc.
  if (usual === undefined && !actual.includes('/') && words.join('') === program)
    throw new UsageError(message('demo.renamed', { name: shellQuote(program) }));
  if (usual === undefined || isWithin(actual, stage.folder)) return actual;
  const isShimmed = basename(dirname(usual)) === 'shims' && isWithin(actual, dirname(dirname(usual)));
  return usual === actual || isShimmed ? name : actual;
}

interface GoProgram {
  readonly parent: Invocation;
  readonly output: string;
  readonly script: string;
}

/** `go run` leaves no executable, and would compile at every restart. */
function goProgram({ parent, words }: Server, folder: string, directory: string): GoProgram | undefined {
  const subfolder = relative(folder, directory);
  const [tool = '', verb, ...rest] = parent?.words ?? [];
  if (parent === undefined || basename(tool) !== 'go' || verb !== 'run') return undefined;
  const local = (word: string): string => (word.startsWith(folder) ? `./${relative(directory, word)}` : word);
  const sources = rest.slice(0, rest.length - (words.length - 1)).map(local);
  const output = `./.ordeal/${sources.join(' ').match(/\w+/g)?.join('-') ?? 'main'}.bin`;
  const command = shellCommand(['go', 'build', '-o', output, ...sources]);
  return {
    parent,
    output,
    script: subfolder === '' ? command : `(cd ${shellQuote(`./${subfolder}`)} && ${command})`,
  };
}

/** Data outside the folder would be shared by all runs, so it goes to the node's own. */
function movedPath(path: string, stage: Stage): string {
  const found = statOf(path, stage);
  const isChanged =
    found !== undefined && found.mtimeMs >= stage.startedMs && !/^\/($|dev\/|proc\/)/.test(path);
  if (!isChanged && (!temporary.test(path) || found?.isFile() === true)) return path;
  return found?.isDirectory() === true ? '{dataDir}' : `{dataDir}/${basename(path)}`;
}

/** The folders that the start commands made before this process began, relative to the program's. Throws UsageError. */
function preparedFolders(named: readonly string[], server: Server, stage: Stage): readonly string[] {
  const { folder, copy, built, startedMs } = stage;
  const isNew = (path: string): boolean =>
    !isWithin(path, folder) || !existsSync(join(built, relative(folder, path)));
  const isBefore = (ms: number): boolean => ms >= startedMs && ms <= server.startedMs + startErrorMs;
  for (const path of named.filter(isNew)) {
    const found = statOf(path, stage);
    if (found?.isFile() !== true || found.size === 0 || server.files.includes(path)) continue;
    // After `exec`, a process is as old as the script that compiled it.
    const isCompiled = found.mtimeMs >= startedMs && path === resolve(server.directory, server.words[0]!);
    if (isCompiled || isBefore(found.mtimeMs))
      throw new UsageError(
        message('demo.made-file', { file: isWithin(path, folder) ? relative(folder, path) : path }),
      );
  }
  const top = readdirSync(copy).filter((name) => !/^(\.|__pycache__$)/.test(name));
  return [...top.map((name) => join(folder, name)), ...named.map((path) => dirname(path)), ...named]
    .filter((path) => isWithin(path, folder) && isNew(path))
    .filter((path) => {
      const found = statOf(path, stage);
      return found?.isDirectory() === true && isBefore(found.birthtimeMs);
    })
    .map((path) => relative(folder, path));
}

/** The files outside its folder that a process writes to, although its command does not name them. */
export function fixedFilesOf(server: Server, stage: Stage): readonly string[] {
  const values = ownVariables(server, stage).map(([, value]) => value);
  const named = [...server.words, ...values].flatMap((text) => text.match(absolutePath) ?? []);
  // A node's home is its data folder.
  const moved = [stage.folder, stage.env['HOME'] ?? stage.folder, ...named];
  return server.files
    .filter((file) => !/^\/(dev|proc|sys)\/|\/hsperfdata_| \(deleted\)$/.test(file))
    .filter((file) => !moved.some((path) => file.startsWith(path)));
}
