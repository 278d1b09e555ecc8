/** The exceptions in a node's output, read from what the runtimes of Python, JavaScript, Java, Rust and Go print. */
import { distinct, message, type Phrase } from '../contract/messages/index.ts';
import { withoutGroupFrames } from './exceptionGroups.ts';

export interface Uncaught {
  /** The exception's type, without its module. */
  readonly error: string;
  /** Such as `node.py:12`. Empty if it is unknown. */
  readonly place: string;
}

export interface Thrown extends Uncaught {
  /** Its first line; may be empty. */
  readonly message: string;
  /** Absent if it ended the node, or the program printed it after catching it. The output does not tell which. */
  readonly ended?: 'thread' | 'request';
}

interface Report {
  readonly title: RegExp;
  readonly ended?: Thrown['ended'];
  /** Takes the lines from the title on, and the few before it. */
  read(lines: readonly string[], before: readonly string[]): Thrown | undefined;
}

const listedMax = 8;
/** The output is untrusted. */
const limits = { reports: 2000, linesOfReport: 300, lineLength: 400, nameLength: 80 };

/** A client has given up on its request. */
const hangUps = ['BrokenPipeError', 'ConnectionResetError', 'ConnectionAbortedError'];

const pythonThread =
  /^Exception (in thread (?!")|ignored in thread)|Task exception was never retrieved|Exception in callback /;
const pythonHandler =
  /Exception (\w+ during processing of request|on \/\S* \[[A-Z]+\]|calling application|in ASGI application)|Error handling request/;
const pythonChain = /^(During handling of the above|The above exception was)/;

/** The first whose title matches reads the report. */
const reports: readonly Report[] = [
  { title: pythonThread, ended: 'thread', read: pythonException },
  {
    title: pythonHandler,
    ended: 'request',
    read(lines) {
      const found = pythonException(lines);
      return found && hangUps.includes(found.error) ? undefined : found;
    },
  },
  {
    title: /^Traceback \(most recent/,
    read(lines, before) {
      const starts = [pythonThread, pythonHandler, pythonChain, /ExceptionGroup/];
      const isPart = before.some((line) => starts.some((start) => start.test(line)));
      return isPart ? undefined : pythonException(lines);
    },
  },
  { title: /^Exception in thread "(?!main")/, ended: 'thread', read: stackException },
  { title: /^thread '(?!main')[^']*'.* panicked at /, ended: 'thread', read: rustPanic },
  { title: /^thread 'main'.* panicked at /, read: rustPanic },
  { title: /http: panic serving /, ended: 'request', read: goPanic },
  { title: /^(panic|fatal error): /, read: goPanic },
  { title: /^(?!Caused by|\s).*(Error|Exception)\b/, read: stackException },
];

/** One for each type and line. They name no node or time, so that those of many runs can be merged. */
export function uncaughtWarnings(all: readonly Uncaught[]): readonly Phrase[] {
  const warnings = all.map(({ error, place }) =>
    message('uncaught-exception', {
      error: error.slice(0, limits.nameLength),
      place: place.slice(-limits.lineLength),
    }),
  );
  return distinct(warnings).slice(0, listedMax);
}

/** Those that ended a thread or a callback, but not their node. */
export function uncaughtIn(output: string): readonly Thrown[] {
  return exceptionsIn(output).filter(({ ended }) => ended !== undefined);
}

const networkErrors =
  /Connect|Timeout|^timeout$|BrokenPipe|URLError|Disconnected|IncompleteRead|RpcError|AbortError|ClientOSError|^Socket/;
const networkMessages =
  /fetch failed|socket hang up|\bE(CONN[A-Z]+|PIPE|TIMEDOUT|HOSTUNREACH)\b|connection (refused|reset)|timed out|broken pipe|i\/o timeout|deadline.exceeded|\bunavailable\b/i;

/** Whether it is what a call to a peer that is down or cut off ends with. */
export function isNetworkError({ error, message }: Pick<Thrown, 'error' | 'message'>): boolean {
  return networkErrors.test(error) || networkMessages.test(message);
}

/** Every exception that was printed with its stack. */
export function exceptionsIn(output: string): readonly Thrown[] {
  const lines = withoutGroupFrames(output)
    .split(/\r?\n/)
    .map((line) => line.slice(0, limits.lineLength));
  const found: Thrown[] = [];
  // Each kind has its own limit, so that exceptions which a program logs cannot hide an uncaught one.
  const counts = new Map<Report, number>();
  for (const [at, line] of lines.entries()) {
    const report = reports.find(({ title }) => title.test(line));
    if (report === undefined || counts.get(report) === limits.reports) continue;
    counts.set(report, (counts.get(report) ?? 0) + 1);
    const thrown = report.read(
      lines.slice(at, at + limits.linesOfReport),
      lines.slice(Math.max(0, at - 3), at),
    );
    if (thrown !== undefined) found.push({ ...thrown, ...(report.ended && { ended: report.ended }) });
  }
  return found;
}

/** The last exception of a chain, or the first of a group, at the innermost line that is not a library's. */
function pythonException(lines: readonly string[]): Thrown | undefined {
  let frames: (readonly [path: string, line: string])[] = [];
  for (const [at, line] of lines.entries()) {
    // Another thread is printing at the same time.
    if (frames.length > 0 && line.startsWith('Traceback ')) return undefined;
    const frame = /^ +File "(.*)", line (\d+)/.exec(line);
    if (frame !== null) frames.push([frame[1]!, frame[2]!]);
    const [, error, said = ''] = /^(?:[\w.]+\.)?(\w*[a-z]\w*)(?:: ?(.*)|$)/.exec(line) ?? [];
    if (error === undefined || frames.length === 0 || !lines[at - 1]!.startsWith(' ')) continue;
    const isGroup = error.endsWith('ExceptionGroup') && lines[at + 1]?.startsWith('Traceback ') === true;
    if (isGroup || pythonChain.test(lines[at + 2] ?? '')) {
      frames = [];
      continue;
    }
    const [path, number] =
      frames.findLast(([one]) => !/\/lib\/python|-packages\/|^</.test(one)) ??
      frames.findLast(([one]) => one.includes('-packages/')) ??
      frames.at(-1)!;
    return { error, message: said, place: `${path.split('/').at(-1)}:${number}` };
  }
  return undefined;
}

/** Java's or JavaScript's: a line with the exception, and then one for each call. */
function stackException([title, ...rest]: readonly string[]): Thrown | undefined {
  const named = /^Exception in thread ".*?" (?:[\w$.]+\.)?([\w$]+)(?:: (.*))?/.exec(title!);
  const [, error, said = ''] =
    named ?? /([\w$]*(?:Error|Exception))\]?(?: \[(?:[A-Z_]+)\])?(?:: (.*)|$)/.exec(title!) ?? [];
  const end = rest.findIndex((line) => !/^\s+at /.test(line));
  const stack = end === -1 ? rest : rest.slice(0, end);
  if (error === undefined || (stack.length === 0 && named === null)) return undefined;
  const frame = stack.find(
    (line) => !/^\s+at (java|jdk|sun)\.|\bnode:|node_modules|<anonymous>\)?$/.test(line),
  );
  return {
    error,
    message: said,
    place: /([\w$.-]+\.\w+:\d+)(?::\d+)?\)?(?: \{)?$/.exec(frame ?? '')?.[1] ?? '',
  };
}

function rustPanic([title, said = '']: readonly string[]): Thrown {
  const place = /([\w-]+\.rs:\d+):\d+:?$/.exec(title!)?.[1] ?? '';
  return { error: 'panic', message: title!.endsWith(':') ? said : '', place };
}

/** The stack of a handler starts with the server's own recovery. */
function goPanic(lines: readonly string[]): Thrown {
  const [, fatal, said = ''] = /(?:(fatal error)|panic(?: serving \S+)?): (.*)/.exec(lines[0]!) ?? [];
  const isOfHandler = lines[0]!.includes('panic serving');
  const stack = isOfHandler ? lines.slice(lines.findIndex((line) => line.startsWith('panic('))) : lines;
  const frame = stack.find(
    (line) => /^\t.*\.go:\d+/.test(line) && !/runtime\/|\/src\/(internal|sync)\//.test(line),
  );
  return { error: fatal ?? 'panic', message: said, place: /([\w-]+\.go:\d+)/.exec(frame ?? '')?.[1] ?? '' };
}
