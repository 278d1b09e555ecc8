/** Turns a container into a process that runs in a working copy of the project, with this machine's interpreters. */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { fieldsOf, type Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { parseCommand } from '../../text/commandText.ts';
import { shellCommand, shellQuote } from '../../text/shellQuote.ts';
import { message } from '../../contract/messages/index.ts';
import { locate, neededCopies, projectFolderOf, type Image } from './dockerfile.ts';
import type { Launch } from '../layout.ts';
import { isWithin, type Project } from '../project.ts';
import type { Service } from './services.ts';
import { interpolate, lookupIn, wordsOf, type Variables } from './variables.ts';

/** Variables that describe the image's own installation. */
const ofImage =
  /^(PATH|HOME|VIRTUAL_ENV|DEBIAN_FRONTEND|PYTHON(UNBUFFERED|DONTWRITEBYTECODE)|(PIP|UV|POETRY|CGO)_\w+|GO(OS|ARCH|PATH|PROXY|111MODULE))$/;
/** Absolute paths that a container has to itself, unlike a process. */
const privateRoot = /^\/(data|var|tmp|mnt|srv|storage|logs?|db)(\/|$)/;
/** An absolute path at the start of a word or a value, but not the end of `"$DIR"/data`. */
const absolutePath = /(?<=^|[\s=,]|(?<![\w})])['"]|[\w.]:(?!\/\/)|sqlite:\/\/\/)\/[\w.@/-]*/g;

/** Throws UsageError. */
export function launchOf(project: Project, { name, contexts }: Service, image: Image): Launch {
  const { words, env } = commandOf(project, image);
  if (words.length === 0) throw new UsageError(message('compose.no-command', { name }));
  const copies = neededCopies(image).filter(({ to }) => !image.volumes.includes(to));
  const script = shellScriptOf(project, image, words);
  const executable = script === undefined ? (words[0] ?? '') : executableIn(script.text, image);
  const compiled = goProgram(project, image, executable);
  const kept = {
    ...image,
    copies: copies.filter(({ from }) => compiled === undefined || project.kindOf(from) !== undefined),
  };
  // Without `COPY`, a `RUN` step must have fetched the files.
  const uncopied = image.copies.length === 0 && compiled === undefined ? (contexts[0] ?? '.') : '.';
  const inPlace = kept.copies.some(({ to }) => isWithin(to, image.workdir) || isWithin(image.workdir, to))
    ? projectFolderOf(project, kept)
    : uncopied;
  // Services with the same files share one arrangement.
  const root = `.ordeal/${createHash('sha256').update(JSON.stringify(kept.copies)).digest('hex').slice(0, 6)}`;
  const folder = inPlace ?? posix.join(root, image.workdir);
  const fromFolder = (path: string): string => posix.relative(`/${folder}`, `/${path}`) || '.';
  const moved = (path: string): string => {
    const volume = image.volumes.find((each) => isWithin(path, each));
    if (volume !== undefined && !isWithin(volume, image.workdir === '/' ? '//' : image.workdir))
      return dataPath(path, image);
    if (image.workdir !== '/' && isWithin(path, image.workdir))
      return posix.relative(image.workdir, path) || '.';
    const found = locate(project, kept, path);
    if (found !== undefined && path !== '/' && project.kindOf(found) !== undefined) return fromFolder(found);
    return privateRoot.test(path) ? dataPath(path, image) : path;
  };
  const rewrite = (text: string): string =>
    text.replace(absolutePath, (path) => moved(posix.resolve(path)) + (/.\/$/.test(path) ? '/' : ''));
  const [program = '', ...args] = withInterpreter(project, image, words).map(rewrite);
  const binary = compiled && `./${fromFolder(compiled.output)}`;
  const command =
    script === undefined
      ? [binary ?? program, ...args]
      : (inlined(script, rewrite, binary === undefined ? undefined : [executable, binary]) ?? [
          program,
          ...args,
        ]);
  const ownVolumes = image.volumes.filter(
    (volume) => isWithin(volume, image.workdir) && image.workdir !== '/',
  );
  const variables = Object.entries(env).filter(
    ([each]) => /^[A-Za-z_]\w*$/.test(each) && !ofImage.test(each),
  );
  return {
    run: folder === '.' ? command : ['env', '-C', folder, ...command],
    env: Object.fromEntries(variables.map(([each, value]) => [each, rewrite(value)])),
    compile: compiled === undefined ? [] : [compiled.script],
    arrange: [
      ...(inPlace === undefined
        ? kept.copies.map(({ from, to }) => copyScript(project, from, posix.join(root, to)))
        : []),
      ...ownVolumes.map((volume) => shellCommand(['mkdir', '-p', posix.join(folder, moved(volume))])),
    ],
  };
}

interface ShellScript {
  readonly shell: 'sh' | 'bash';
  readonly text: string;
  /** Its path, then its arguments. */
  readonly words: readonly string[];
}

/** The project's shell script that the command runs. */
function shellScriptOf(project: Project, image: Image, command: readonly string[]): ShellScript | undefined {
  const [program = '', ...words] = withInterpreter(project, image, command);
  const name = posix.basename(program);
  if (!/^(ba|a)?sh$/.test(name) || !/^[^-]/.test(words[0] ?? '')) return undefined;
  const file = locate(project, image, posix.resolve(image.workdir, words[0] ?? '')) ?? '';
  const text = orElse(() => project.read(file), undefined);
  return text === undefined ? undefined : { shell: name === 'bash' ? 'bash' : 'sh', text, words };
}

/** The last program that a script starts, if a `RUN` step names it. */
function executableIn(text: string, image: Image): string {
  const path = [...text.matchAll(/^[ \t]*(?:exec +)?(\.?\/[\w./-]+)(?=\s|$)|\bexec +(\w[\w.-]*)(?=\s|$)/gm)]
    .map(([, withFolder, bare]) => withFolder ?? bare ?? '')
    .at(-1);
  const isBuilt = image.steps.some((step) => path !== undefined && step.text.includes(posix.basename(path)));
  return isBuilt ? (path ?? '') : '';
}

/**
 * The script as a command, with the container's paths and executable replaced. Undefined if it names none, and so can
 * run as it is.
 */
function inlined(
  { shell, text, words }: ShellScript,
  rewrite: (text: string) => string,
  replacement: readonly [executable: string, binary: string] | undefined,
): readonly string[] | undefined {
  // Without comments, and with a space between a redirection and its path.
  const code = withoutPlaceholders(text.replaceAll(/^[ \t]*#.*\n/gm, '').replaceAll(/(?<=[<>])(?=\/)/g, ' '));
  const [executable, binary = ''] = replacement ?? [];
  const withBinary = code.replaceAll(/(?<=^[ \t]*(?=[./])|\bexec +)\S+/gm, (word) =>
    word === executable ? binary : word,
  );
  const changed = rewrite(withBinary);
  return changed === code ? undefined : [shell, '-c', changed, ...words.map(rewrite)];
}

/** In a manifest, `{NAME}` would be a placeholder. */
function withoutPlaceholders(script: string): string {
  return script.replaceAll(/\$\{(\w+)\}/g, '${$1:-}');
}

/** `{dataDir}` exists, as a volume does, so it stands for the folder that contains the path. */
function dataPath(path: string, { volumes }: Image): string {
  const volume = volumes.find((each) => isWithin(path, each));
  return posix.join(
    '{dataDir}',
    volume === undefined
      ? path.lastIndexOf('/') > 0
        ? posix.basename(path)
        : ''
      : posix.relative(volume, path),
  );
}

function copyScript(project: Project, from: string, to: string): string {
  const isFolder = project.kindOf(from) === 'folder';
  // A wildcard skips hidden files, and so the folder that is being filled.
  const source = from === '.' ? './*' : shellQuote(`./${from}${isFolder ? '/.' : ''}`);
  return `mkdir -p ${shellQuote(isFolder ? to : posix.dirname(to))} && cp -R ${source} ${shellQuote(to)}`;
}

interface Command {
  readonly words: readonly string[];
  readonly env: Variables;
}

/** Steps of a command that install packages. Like `RUN` steps, they are left to the user. */
const installStep =
  /(?<=^|&&|[;\n])\s*(?:(?:python3? -m )?pip3?|npm|yarn|apk|apt-get|apt) (?:install|ci|i|add|update)\b[^&;\n]*(?:&&|[;\n])/g;

/** Without the shells and launchers that only pass the command on. */
function commandOf(project: Project, image: Image): Command {
  let command: Command = { words: [...image.entrypoint, ...image.command], env: image.env };
  for (let depth = 0; depth < 5; depth++) command = unwrapped(project, image, command) ?? command;
  return command;
}

function unwrapped(project: Project, image: Image, { words, env }: Command): Command | undefined {
  const [path = '', second = '', third] = words;
  const program = posix.basename(path);
  if (/^(tini|dumb-init)$/.test(program)) return { words: words.slice(second === '--' ? 2 : 1), env };
  if (/^(uv|poetry|pipenv)$/.test(program) && second === 'run') return { words: words.slice(2), env };
  if (/^(npm|yarn)$/.test(program)) {
    const script = packageScript(project, image, second === 'run' ? third : second);
    const isPlain = /^node(mon)? /.test(script) && words.length === (second === 'run' ? 3 : 2);
    return isPlain ? { words: ['sh', '-c', script.replace(/^nodemon/, 'node')], env } : undefined;
  }
  if (!/^(ba|a)?sh$/.test(program) || !/^-\w*c$/.test(second) || third === undefined) return undefined;
  const script = third.replace(installStep, '').trim();
  const lookup = lookupIn(env);
  const isSafe =
    !script.includes("'") &&
    [...script.matchAll(/\$\{?(\w*)/g)].every(
      ([, name = '']) =>
        /^[A-Za-z_]/.test(name) && name !== 'HOSTNAME' && /^[\w.,:=/@+-]*$/.test(lookup(name) ?? ''),
    );
  const parsed = orElse(
    () => parseCommand((isSafe ? interpolate(script, lookup, '\\$') : script).replace(/^exec /, '')),
    undefined,
  );
  if (parsed !== undefined && parsed.command[0] !== 'sh' && !/[\n#]/.test(script))
    return { words: parsed.command, env: { ...env, ...parsed.env } };
  const kept = withoutPlaceholders(script).replaceAll(/(?<=^|[\s;&])python(?= )/g, 'python3');
  return { words: [program === 'bash' ? 'bash' : 'sh', second, kept, ...words.slice(3)], env };
}

function packageScript(project: Project, image: Image, name = ''): string {
  const file = locate(project, image, posix.join(image.workdir, 'package.json')) ?? '';
  const script = fieldsOf(fieldsOf(orElse(() => JSON.parse(project.read(file)) as Json, null))['scripts'])[
    name
  ];
  return typeof script === 'string' ? script : '';
}

function withInterpreter(project: Project, image: Image, words: readonly string[]): readonly string[] {
  const [path = '', ...args] = words;
  const program = posix.basename(path);
  const file = locate(project, image, posix.resolve(image.workdir, path)) ?? '';
  // A `RUN` step often makes the script executable.
  const interpreter = /^#!.*?\b(bash|sh|python|node)/.exec(orElse(() => project.read(file), ''))?.[1];
  if (interpreter !== undefined) return [interpreter.replace('python', 'python3'), path, ...args];
  if (/^python[\d.]*$/.test(program)) return ['python3', ...args];
  return /^(flask|uvicorn|gunicorn|hypercorn)$/.test(program) ? ['python3', '-m', program, ...args] : words;
}

/** The image's executable is built from Go sources. Only the name of its package is taken from the `RUN` step. */
function goProgram(
  project: Project,
  image: Image,
  path: string,
): { readonly output: string; readonly script: string } | undefined {
  const builds = image.steps.flatMap(({ text, folder }) =>
    [...text.matchAll(/(?:\bcd ([\w./-]+) *&&[^&]*?)?\bgo (?:build|install)\b([^&;|]*)/g)].flatMap(
      ([, inner = '.', flags = '']) => {
        const words = wordsOf(flags);
        const isValue = (at: number): boolean =>
          /^--?(o|ldflags|gcflags|tags|mod|installsuffix)$/.test(words[at - 1] ?? '');
        const packages = words.filter((word, at) => !isValue(at) && /^[\w.*][\w.*/-]*$/.test(word));
        const output = posix.basename(
          words.find((_, at) => words[at - 1] === '-o') ?? packages[0] ?? '',
          '.go',
        );
        const directory = project.inside(folder, inner);
        return directory === undefined || flags.includes('@') ? [] : [{ directory, packages, output }];
      },
    ),
  );
  const name = posix.basename(path);
  const isOwn = !/^(sh|bash|go|node|python[\d.]*)$|\.(sh|py|js)$/.test(name) && /^\w[\w.-]*$/.test(name);
  const only = isOwn && builds.length === 1 ? builds[0] : undefined;
  const build = builds.find(({ output }) => output === name && (isOwn || name === 'node')) ?? only;
  if (build === undefined) return undefined;
  const { directory, packages } = build;
  const output = posix.join('.ordeal', directory, packages[0]?.replaceAll(/[.*]/g, '') ?? '', `${name}.bin`);
  const command = [
    'go build -o',
    shellQuote(posix.relative(`/${directory}`, `/${output}`)),
    ...packages,
  ].join(' ');
  return {
    output,
    script: directory === '.' ? command : `(cd ${shellQuote(`./${directory}`)} && ${command})`,
  };
}
