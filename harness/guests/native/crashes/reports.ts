/** Reads the cause and the place of a crash from what a sanitizer, Go, Rust or `assert` has printed. */
import { basename } from 'node:path';
import type { CrashFrame } from '../../../contract/crash.ts';
import { firstOwnFrame } from './frames.ts';

export interface Report {
  readonly cause: string;
  readonly frame: CrashFrame | undefined;
}

/** An exit code, or the name of a signal. */
export type Ending = number | string;

interface Format {
  readonly title: RegExp;
  /** For a report after which a program may go on: the endings that it can cause. */
  readonly endings?: readonly Ending[];
  /** Takes the groups of the title, and the lines after it. Undefined if they are no such report after all. */
  read(title: readonly string[], rest: readonly string[]): Report | undefined;
}

const formats: readonly Format[] = [
  { title: /^==\d+== ?(?:ERROR|WARNING): (\w+Sanitizer: .*)/, read: sanitizerReport },
  { title: /^WARNING: (ThreadSanitizer: .*)/, endings: [66, 'SIGABRT'], read: sanitizerReport },
  { title: /^(.+?):(\d+):(?:\d+:)? (runtime error: .*)/, endings: [1, 'SIGABRT'], read: undefinedBehaviour },
  { title: /^((?:panic|fatal error|SIG[A-Z]+): .*)/, endings: [2, 'SIGABRT'], read: goReport },
  { title: /^WARNING: (DATA RACE)$/, endings: [66], read: goReport },
  { title: /^thread '.*?'(?: \(\d+\))? panicked at (.*)/, endings: [101, 'SIGABRT'], read: rustPanic },
  {
    title: /^[^:]*: ([^:]+):(\d+): (.+?): (Assertion `.*' failed)\.$/,
    endings: ['SIGABRT'],
    read: assertion,
  },
];

/** The output is untrusted, and these bound the time that the patterns take. */
const limits = { lineLength: 1000, linesOfReport: 200 } as const;

/** The last report that explains the ending. `stderr` has no empty lines. */
export function reportIn(stderr: readonly string[], ending: Ending): Report | undefined {
  const lines = stderr.map((line) => line.slice(0, limits.lineLength));
  const possible = formats.filter(({ endings }) => endings?.includes(ending) ?? true);
  for (let at = lines.length - 1; at >= 0; at--) {
    for (const format of possible) {
      const title = format.title.exec(lines[at]!);
      const report = title && format.read(title.slice(1), lines.slice(at + 1, at + limits.linesOfReport));
      if (report) return report;
    }
  }
  return undefined;
}

/** The title goes on with addresses and threads. */
function sanitizerReport([title]: readonly string[], rest: readonly string[]): Report {
  const cause = title!.replace(/( on (unknown )?address| on 0x| \(pid=| \(pc |: memory ranges).*/, '');
  const stack = rest.flatMap((line) => sanitizerFrame(line) ?? []);
  return { cause, frame: firstOwnFrame(stack) };
}

/** `#1 0x4011f6 in append log.c:13:5`, or `#1 append log.c:13 (node+0x11f6)`. Any part may be missing. */
function sanitizerFrame(text: string): CrashFrame | undefined {
  const found = /^ +#\d+ (?:0x\w+ (?:in )?)?(.*?)(?: \(([^()]+)\+(0x\w+)\).*)?$/.exec(text);
  if (found === null) return undefined;
  const [, call = '', binary, address] = found;
  // A function may contain spaces, and so may an absolute path.
  const [, name = call.replaceAll(/ ?<null>/g, ''), file, line] =
    /^(.+?) (\/.+?|\S+?):(\d+)(?::\d+)?$/.exec(call) ?? [];
  return {
    ...(name !== '' && { name }),
    ...(file !== undefined && { file, line: Number(line) }),
    ...(binary !== undefined && { binary: basename(binary), address: Number(address) }),
  };
}

/** By default the program goes on after it, so it counts only as the last output. */
function undefinedBehaviour(
  [file, line, cause]: readonly string[],
  rest: readonly string[],
): Report | undefined {
  if (!rest.every((one) => /^( |SUMMARY: |<memory )|: note: /.test(one))) return undefined;
  return { cause: cause!, frame: { file: file!, line: Number(line) } };
}

/** Each call takes two lines: the function with its arguments, and its place. The guilty goroutine comes first. */
function goReport([cause]: readonly string[], rest: readonly string[]): Report | undefined {
  const stack = rest.slice(1).flatMap((text, before) => {
    const [, file, line] = /^\s+(.+\.go):(\d+)(?: |$)/.exec(text) ?? [];
    if (file === undefined) return [];
    const name = rest[before]!.trim().replaceAll(/^created by |\([^()]*\)$| in goroutine \d+$/g, '');
    return [{ name, file, line: Number(line) }];
  });
  return stack.length === 0 ? undefined : { cause: cause!, frame: firstOwnFrame(stack) };
}

/** `src/log.rs:7:5:` with the message on the next line, or before Rust 1.73, `'message', src/log.rs:7:5`. */
function rustPanic([title]: readonly string[], rest: readonly string[]): Report | undefined {
  const [, file, line] = /^([^'].*):(\d+):\d+:$/.exec(title!) ?? [];
  if (file === undefined) return oldRustPanic([title, ...rest].join('\n'));
  const [text = ''] = rest;
  // This follows the real panic.
  if (text === 'panic in a function that cannot unwind') return undefined;
  return { cause: `panic: ${text}`, frame: { file, line: Number(line) } };
}

/** The message may have several lines. */
function oldRustPanic(report: string): Report | undefined {
  const [, text, file, line] = /^'([^]*?)', ([^'\n]+):(\d+):\d+(?:\n|$)/.exec(report) ?? [];
  if (text === undefined) return undefined;
  return { cause: `panic: ${text.split('\n', 1)[0]}`, frame: { file: file!, line: Number(line) } };
}

function assertion([file, line, name, cause]: readonly string[]): Report {
  return { cause: cause!, frame: { name: name!, file: file!, line: Number(line) } };
}
