/** Finds the commands in a project's README that seem to build, start and use it. They are only ever suggested. */
import { posix } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { Project } from '../project.ts';

export interface Suggestion {
  readonly file: string;
  readonly build: string | undefined;
  readonly start: readonly string[];
  readonly client: readonly string[];
}

/** Captures the program, without its variables and arguments. */
const startCommand =
  /^(?:cd \S+ && )?(?:\w+=\S* +)*((?:python[\d.]*(?: -[um])*|node|java|go run|cargo|uvicorn|flask|npm(?: run)?|(?:ba)?sh|make) +\S+|\.?\/?[\w.-]+\/[\w./-]+)/;
const otherPurpose =
  /test|bench|client|\bcli(\.|$)|ctl\b|install|venv|pip|protoc|stop|kill|clean|build|docker|demo/i;
const launcher = /cluster|launch|start|run[-_.]/i;
const buildCommand =
  /^(?:cd \S+ && )?(go build|cargo build|javac|mvn .*(package|compile)|npm run build|make( build| all)?$)/;
const localCurl = /^curl .*\b(localhost|127\.0\.0\.1):\d/;
const otherRequest = /DELETE|\/(internal|admin|join|health|status)/;
const curlWrite = /-X ?(PUT|POST)|\s(-d|--data\S*|--json)\s|\/(set|put)\b/;
/** Placeholders for the reader to fill in, and characters that could hide a part of the command. */
const unfit = /<\w[\w -]*>| \[[a-z_]+\]|\.\.\.|\p{C}/u;

export function suggestionIn(project: Project): Suggestion | undefined {
  const file = project.namesIn('.').find((name) => /^readme(\.(md|markdown|txt))?$/i.test(name));
  if (file === undefined) return undefined;
  const commands = inFolders(commandsIn(orElse(() => project.read(file), '')), project);
  const client = clientAmong(commands);
  const start = startAmong(commands, /:(\d+)/.exec(client[0] ?? '')?.[1] ?? '');
  if (start.length === 0) return undefined;
  const builds = new Set(
    commands.slice(0, commands.indexOf(start[0]!)).filter((command) => buildCommand.test(command)),
  );
  const steps = [...builds].map((step) => (step.startsWith('cd ') ? `(${step})` : step));
  return { file, build: steps.length === 0 ? undefined : steps.join(' && '), start, client };
}

/** Puts a `cd` line before the commands that follow it. One into a fresh clone names no folder of the project. */
function inFolders(lines: readonly string[], project: Project): readonly string[] {
  let folder = '.';
  return lines.flatMap((line) => {
    const target = /^cd ([\w./-]+)$/.exec(line)?.[1];
    if (target === undefined)
      return [folder === '.' || /^(cd|curl) /.test(line) ? line : `cd ${folder} && ${line}`];
    const places = [posix.join(folder, target), target, target.replace(/^[^/]*\/?/, '')];
    folder = places.find((place) => /^(\.\/)?\w/.test(place) && project.namesIn(place).length > 0) ?? '.';
    return [];
  });
}

/** The first write with curl, and the read after it. */
function clientAmong(commands: readonly string[]): readonly string[] {
  const curls = commands.filter((command) => localCurl.test(command) && !otherRequest.test(command));
  const write = curls.findIndex((command) => curlWrite.test(command));
  const read = curls.slice(write + 1).find((command) => !curlWrite.test(command));
  return write < 0 || read === undefined ? [] : [curls[write]!, read];
}

/** The lines of the fenced blocks, without prompts and comments. */
function commandsIn(text: string): readonly string[] {
  return text
    .split(/^[ \t]*```.*$/m)
    .filter((_, at) => at % 2 === 1)
    .flatMap((block) => block.replaceAll(/ ?\\\n\s*/g, ' ').split('\n'))
    .map((line) =>
      line
        .replace(/(^|\s)#(\s.*|$)/, '')
        .trim()
        .replace(/^\$ /, '')
        .replace(/ &$/, ''),
    )
    .filter((line) => line !== '' && !unfit.test(line));
}

/** A run of commands that starts one program several times, preferably on the client's port, or else a launcher. */
function startAmong(commands: readonly string[], port: string): readonly string[] {
  const programOf = (command: string): string => startCommand.exec(command)?.[1] ?? '';
  const runs: string[][] = [[]];
  for (const command of commands) {
    if (programOf(command) === '' || otherPurpose.test(programOf(command))) runs.push([]);
    else if (!runs.at(-1)!.includes(command)) runs.at(-1)!.push(command);
  }
  const clusters = runs.filter((run) => new Set(run.map(programOf)).size < run.length);
  const cluster = clusters.find((run) => run.join().includes(port)) ?? clusters[0];
  if (cluster === undefined)
    return runs
      .flat()
      .filter((command) => launcher.test(programOf(command)))
      .slice(0, 1);
  // An example of a lone node often precedes the cluster, on the same port.
  const starts = cluster.map((command) => /^\S+(?: [\w./]+)? \d{4,5}\b/.exec(command)?.[0] ?? command);
  const isLone = starts[0] === starts[1] && starts[1] !== starts.at(-1);
  return isLone ? cluster.slice(1) : cluster;
}
