/**
 * The exceptions that ended a thread or a callback, but not their node. Where no guest can name them, they are read from
 * what the runtimes of Python, Java, Rust and Go print.
 */
import { distinct, message, type Phrase } from '../contract/messages/index.ts';
import { withoutGroupFrames } from './exceptionGroups.ts';

export interface Uncaught {
  /** The exception's type, without its module. */
  readonly error: string;
  /** Such as `node.py:12`. Empty if it is unknown. */
  readonly place: string;
}

interface Report {
  readonly title: RegExp;
  /** Takes the lines from the title on. */
  read(lines: readonly string[]): Uncaught | undefined;
}

const listedMax = 8;
/** The output is untrusted. */
const limits = { reports: 2000, linesOfReport: 300, lineLength: 400, nameLength: 80 };

/** A client has given up on its request. */
const hangUps = ['BrokenPipeError', 'ConnectionResetError', 'ConnectionAbortedError'];

/** The end of the main thread is the end of the node, so its titles are left out. */
const reports: readonly Report[] = [
  {
    title:
      /^Exception (in thread (?!")|ignored in thread)|Task exception was never retrieved|Exception in callback /,
    read: pythonException,
  },
  {
    title: /Exception (\w+ during processing of request|on \/\S* \[[A-Z]+\]|calling application)/,
    read(lines) {
      const found = pythonException(lines);
      return found && hangUps.includes(found.error) ? undefined : found;
    },
  },
  { title: /^Exception in thread "(?!main")/, read: javaException },
  {
    title: /^thread '(?!main')[^']*'.* panicked at /,
    read: ([title]) => panicAt(/([\w-]+\.rs:\d+):\d+:?$/.exec(title!)),
  },
  { title: /http: panic serving /, read: goPanic },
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

/** Finds them in what a node has printed. */
export function uncaughtIn(output: string): readonly Uncaught[] {
  const lines = withoutGroupFrames(output)
    .split(/\r?\n/)
    .map((line) => line.slice(0, limits.lineLength));
  const found: Uncaught[] = [];
  let reportsLeft = limits.reports;
  for (const [at, line] of lines.entries()) {
    const report = reports.find(({ title }) => title.test(line));
    if (report === undefined) continue;
    if (reportsLeft-- === 0) break;
    const uncaught = report.read(lines.slice(at, at + limits.linesOfReport));
    if (uncaught !== undefined) found.push(uncaught);
  }
  return found;
}

/** The last exception of a chain, or the first of a group, at the innermost line that is not a library's. */
function pythonException(lines: readonly string[]): Uncaught | undefined {
  let frames: (readonly [path: string, line: string])[] = [];
  for (const [at, line] of lines.entries()) {
    // Another thread is printing at the same time.
    if (frames.length > 0 && line.startsWith('Traceback ')) return undefined;
    const frame = /^ +File "(.*)", line (\d+)/.exec(line);
    if (frame !== null) frames.push([frame[1]!, frame[2]!]);
    const error = /^(?:[\w.]+\.)?(\w*[a-z]\w*)(?::|$)/.exec(line)?.[1];
    if (error === undefined || frames.length === 0 || !lines[at - 1]!.startsWith(' ')) continue;
    const isGroup = error.endsWith('ExceptionGroup') && lines[at + 1]?.startsWith('Traceback ') === true;
    if (isGroup || /^(During handling of the above|The above exception was)/.test(lines[at + 2] ?? '')) {
      frames = [];
      continue;
    }
    const [path, number] =
      frames.findLast(([one]) => !/\/lib\/python|-packages\/|^</.test(one)) ??
      frames.findLast(([one]) => one.includes('-packages/')) ??
      frames.at(-1)!;
    return { error, place: `${path.split('/').at(-1)}:${number}` };
  }
  return undefined;
}

function javaException([title, ...rest]: readonly string[]): Uncaught | undefined {
  const error = /" (?:[\w$.]+\.)?([\w$]+)/.exec(title!)?.[1];
  const frame = rest.find((line) => /^\tat (?!java\.|jdk\.|sun\.)/.test(line));
  return error === undefined
    ? undefined
    : { error, place: /\(([\w$]+\.\w+:\d+)\)/.exec(frame ?? '')?.[1] ?? '' };
}

/** The stack starts with the server's own recovery. */
function goPanic(lines: readonly string[]): Uncaught {
  const stack = lines.slice(lines.findIndex((line) => line.startsWith('panic(')));
  const frame = stack.find((line) => /^\t.*\.go:\d+/.test(line) && !line.includes('runtime/'));
  return panicAt(/([\w-]+\.go:\d+)/.exec(frame ?? ''));
}

function panicAt(place: RegExpExecArray | null): Uncaught {
  return { error: 'panic', place: place?.[1] ?? '' };
}
