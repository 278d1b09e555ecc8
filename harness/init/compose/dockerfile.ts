/**
 * Reads what a Dockerfile says about its image: the command, the environment, and which of the project's files are
 * where. `RUN` steps are only noted. https://docs.docker.com/reference/dockerfile/
 */
import { posix } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { isWithin, type Project } from '../project.ts';
import { message } from '../../contract/messages/index.ts';
import { interpolate, lookupIn, wordsOf, type Variables } from './variables.ts';

/** A file or folder of the project, and its absolute path in the container. */
export interface Copy {
  readonly from: string;
  readonly to: string;
}

export interface Image {
  readonly workdir: string;
  readonly env: Variables;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  /** TCP ports. */
  readonly exposed: readonly number[];
  readonly volumes: readonly string[];
  /** Later copies hide earlier ones. */
  readonly copies: readonly Copy[];
  /** The `RUN` steps of this stage and of those that it copies from, with the project's folder that each would run in. */
  readonly steps: readonly { readonly text: string; readonly folder: string }[];
}

export interface Build {
  readonly context: string;
  readonly dockerfile: string;
  readonly args: Variables;
  readonly target: string | undefined;
}

export const emptyImage: Image = {
  ...{ workdir: '/', env: {}, entrypoint: [], command: [] },
  ...{ exposed: [], volumes: [], copies: [], steps: [] },
};

interface Stage {
  readonly name: string | undefined;
  image: Image;
  args: Variables;
  /** An `ENTRYPOINT` removes only a `CMD` of the base image. */
  hasCommand: boolean;
}

const entriesMax = 500;

/** `build.dockerfile` is the text. Throws UsageError. */
export function imageOf(project: Project, build: Build): Image {
  const global: Stage = { name: undefined, image: emptyImage, args: {}, hasCommand: false };
  const stages: Stage[] = [];
  const named = (name: string): Stage | undefined =>
    stages.find((stage, at) => stage.name === name.toLowerCase() || String(at) === name);
  for (const [instruction, text] of instructionsIn(build.dockerfile)) {
    const stage = instruction === 'FROM' ? global : (stages.at(-1) ?? global);
    const lookup = lookupIn({ ...stage.args, ...stage.image.env });
    const fill = (part: string): string => interpolate(part, lookup, '\\$');
    if (instruction === 'FROM') {
      const [base = '', , name] = wordsOf(text, fill).filter((word) => !word.startsWith('--'));
      const image = named(base)?.image ?? { ...emptyImage, workdir: /^golang\b/.test(base) ? '/go' : '/' };
      stages.push({ name: name?.toLowerCase(), image, args: named(base)?.args ?? {}, hasCommand: false });
    } else if (instruction === 'ARG')
      for (const [name, fallback] of wordsOf(text, fill).map(assignmentIn)) {
        const value = lookupIn(build.args)(name) ?? fallback ?? lookupIn(global.args)(name);
        if (value !== undefined) stage.args = { ...stage.args, [name]: value };
      }
    else
      stage.image = {
        ...stage.image,
        ...changeBy(instruction, text, { project, build, stage, fill, named }),
      };
    stage.hasCommand ||= instruction === 'CMD';
    if (stage.image.copies.length + stage.image.steps.length > entriesMax)
      throw new UsageError(message('compose.many-steps', { max: entriesMax }));
  }
  const last = build.target === undefined ? stages.at(-1) : named(build.target);
  if (last === undefined)
    throw new UsageError(
      build.target === undefined
        ? message('compose.no-stages')
        : message('compose.no-stage', { stage: build.target }),
    );
  return last.image;
}

function instructionsIn(dockerfile: string): readonly (readonly [instruction: string, text: string])[] {
  const lines = dockerfile.split('\n').filter((line) => !/^\s*(#|$)/.test(line));
  const joined = lines
    .map((line) => line.trimEnd())
    .join('\n')
    .replaceAll('\\\n', '')
    .split('\n');
  const found: [string, string][] = [];
  let heredoc: string | undefined;
  for (const line of joined) {
    if (heredoc !== undefined) {
      if (line.trim() === heredoc) heredoc = undefined;
      continue;
    }
    const [, word = '', text = ''] = /^\s*(\S+)\s*(.*)$/.exec(line) ?? [];
    if (/^(RUN|COPY|ADD)$/i.test(word)) heredoc = /(?:^|\s)<<-?["']?([A-Za-z_]\w*)/.exec(text)?.[1];
    found.push([word.toUpperCase(), text]);
  }
  return found;
}

export function assignmentIn(word: string): readonly [name: string, value: string | undefined] {
  const at = word.indexOf('=');
  return at < 0 ? [word, undefined] : [word.slice(0, at), word.slice(at + 1)];
}

interface Step {
  readonly project: Project;
  readonly build: Build;
  readonly stage: Stage;
  readonly fill: (text: string) => string;
  readonly named: (name: string) => Stage | undefined;
}

function changeBy(instruction: string, text: string, step: Step): Partial<Image> {
  const { project, stage, fill } = step;
  const { image } = stage;
  const words = (): readonly string[] => listIn(text)?.map(fill) ?? wordsOf(text, fill);
  switch (instruction) {
    case 'WORKDIR':
      return { workdir: posix.resolve(image.workdir, words().join(' ')) };
    case 'ENV': {
      const [first = '', ...rest] = words();
      const pairs = first.includes('=') ? words().map(assignmentIn) : [[first, rest.join(' ')] as const];
      return {
        env: { ...image.env, ...Object.fromEntries(pairs.map(([name, value = '']) => [name, value])) },
      };
    }
    case 'EXPOSE':
      return { exposed: [...image.exposed, ...words().flatMap(tcpPort)] };
    case 'VOLUME':
      return { volumes: [...image.volumes, ...words().map((path) => posix.resolve(image.workdir, path))] };
    case 'CMD':
      return { command: listIn(text) ?? ['sh', '-c', text] };
    case 'ENTRYPOINT':
      return { entrypoint: listIn(text) ?? ['sh', '-c', text], ...(!stage.hasCommand && { command: [] }) };
    case 'RUN': {
      const folder = projectFolderOf(project, image) ?? step.build.context;
      return {
        steps: [...image.steps, { text: listIn(text)?.join(' ') ?? orElse(() => fill(text), text), folder }],
      };
    }
    case 'COPY':
    case 'ADD':
      return copied(text, step);
    default:
      return {};
  }
}

/** The exec form. Text that is not a JSON list of strings is in the shell form. */
function listIn(text: string): readonly string[] | undefined {
  const list: unknown = orElse(() => JSON.parse(text) as unknown, undefined);
  return Array.isArray(list) && list.every((word) => typeof word === 'string') ? list : undefined;
}

/** The container's port in `8080`, `8080/tcp` or `127.0.0.1:80:8080`; the first of a range. */
export function tcpPort(text: string): readonly number[] {
  const port = /(?:^|:)(\d{1,5})(?:-\d+)?(?:\/tcp)?$/i.exec(text)?.[1];
  return port === undefined ? [] : [Number(port)];
}

function copied(text: string, { project, build, stage: { image }, fill, named }: Step): Partial<Image> {
  const [flags = ''] = /^(?:--\S+\s+)*/.exec(text) ?? [];
  const rest = text.slice(flags.length);
  const words = listIn(rest)?.map(fill) ?? wordsOf(rest, fill);
  const [sources, target = ''] = [words.slice(0, -1), words.at(-1)];
  const origin = /--from=(\S+)/.exec(flags)?.[1];
  const stage = origin === undefined ? undefined : named(fill(origin))?.image;
  if ((origin !== undefined && stage === undefined) || /^(<<|\w+:\/\/)/.test(rest)) return {};
  const to = posix.resolve(image.workdir, target);
  const isToFolder =
    /(^|\/)\.?$/.test(target) ||
    to === image.workdir ||
    image.copies.some((copy) => copy.to.startsWith(`${to}/`));
  const place = (from: string, name: string): Copy => {
    // What a step would have made does not exist here, so its name must tell whether it is a folder.
    const isFolder =
      (project.kindOf(from) ?? (/^(dist|build|out|node_modules)$/.test(name) && 'folder')) === 'folder';
    return { from, to: isToFolder && !isFolder ? posix.join(to, name) : to };
  };
  const copies = sources.flatMap((source): readonly Copy[] => {
    if (stage === undefined)
      return matching(project, project.pathOf(build.context, `./${source}`)).map((from) =>
        place(from, posix.basename(from)),
      );
    const path = posix.resolve('/', source);
    const within = stage.copies.filter((copy) => isWithin(copy.to, path) && copy.to !== path);
    const whole = locate(project, stage, path);
    return [
      ...(whole === undefined
        ? []
        : matching(project, whole).map((from) => place(from, posix.basename(from === whole ? path : from)))),
      ...within.map((copy) => ({ from: copy.from, to: posix.join(to, posix.relative(path, copy.to)) })),
    ];
  });
  return {
    copies: [...image.copies, ...copies],
    steps: [...new Set([...(stage?.steps ?? []), ...image.steps])],
  };
}

/** Expands wildcards in the last part of a path. */
function matching(project: Project, path: string): readonly string[] {
  const [folder, pattern] = [posix.dirname(path), posix.basename(path)];
  if (!/[*?]/.test(pattern)) return [path];
  if (pattern.split('*').length > 4) throw new UsageError(message('compose.wildcards', { path }));
  const source = pattern
    .replaceAll(/[^\w*?]/g, '\\$&')
    .replaceAll('?', '.')
    .replaceAll('*', '.*');
  return project
    .namesIn(folder)
    .filter((name) => new RegExp(`^${source}$`).test(name))
    .flatMap((name) => project.inside(folder, name) ?? []);
}

/** The project's path for a path in the container. If no such file exists, the place where a build would put it. */
export function locate(project: Project, image: Image, path: string): string | undefined {
  const found = image.copies
    .filter(({ to }) => isWithin(path, to))
    .map(({ from, to }) => posix.join(from, posix.relative(to, path)));
  const existing = found.findLast((each) => project.kindOf(each) !== undefined);
  if (existing !== undefined || found.length > 0) return existing ?? found.at(-1);
  const folder = isWithin(path, image.workdir) ? projectFolderOf(project, image) : undefined;
  return folder === undefined || path === image.workdir
    ? undefined
    : posix.join(folder, posix.relative(image.workdir, path));
}

/** Lists of packages, which only the `RUN` steps read. */
const forInstalling =
  /(^|\/)(requirements[^/]*\.txt|[^/]*\.lock|package-lock\.json|go\.(mod|sum)|node_modules|\.?venv|README[^/]*)$/;

/** The copies that the running program may need. */
export function neededCopies({ copies }: Image): readonly Copy[] {
  return copies.filter(({ to }) => !forInstalling.test(to));
}

/** The project's folder that looks like the working directory of the container; undefined if none does. */
export function projectFolderOf(project: Project, image: Image): string | undefined {
  const { workdir } = image;
  const folders = neededCopies(image).flatMap(({ from, to }) => {
    if (isWithin(workdir, to)) return [posix.join(from, posix.relative(to, workdir))];
    if (!isWithin(to, workdir)) return [];
    const tail = `/${posix.relative(workdir, to)}`;
    return [`/${from}`.endsWith(tail) ? posix.join('.', `/${from}`.slice(0, -tail.length)) : undefined];
  });
  const [only, ...others] = new Set(folders);
  return others.length === 0 && only !== undefined && project.kindOf(only) === 'folder' ? only : undefined;
}
