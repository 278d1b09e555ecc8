/** Finds the cause of a crash in a program's last output. */
import { withoutGroupFrames } from './exceptionGroups.ts';

const complaintLines = 5;

/** A call in one of Go's stacks takes two lines. Its name may well be `panic` or `fatal`. */
const goCall = /^(?:\S.*\)|created by .*)\n\t.*\.(?:go|s):\d+(?: .*)?$/gm;
const goCrash = /^(panic|fatal error|SIG[A-Z]+): /;
/** The last line of a dump is the place of a call, a register, or what `go run` adds. */
const goDumpEnd = /^(?:\t.*\.(?:go|s):\d+(?: .*)?|\w+ +0x[\da-f]+|exit status 2)$/;

/** The end of the output. Go follows the cause of a crash with the stacks of all goroutines, so there the cause is in the middle. */
export function lastLinesIn(printed: string, count: number): string {
  const lines = printed.trimEnd().split('\n');
  const cause = lines.findLastIndex((line) => goCrash.test(line));
  if (cause < 0 || !goDumpEnd.test(lines.at(-1)!)) return lines.slice(-count).join('\n');
  // A call stays with its place.
  const end = lines.findIndex((line, at) => at >= cause + count / 2 && !line.startsWith('\t'));
  return (end < 0 ? lines : lines.slice(0, end)).slice(-count).join('\n');
}

/** Finds the line that contains the error message. Interpreters print a stack trace and their version after it. */
export function errorLineIn(printed: string): string {
  const lines = withoutGroupFrames(printed)
    .replaceAll(goCall, '')
    .split('\n')
    .filter((line) => /^[^\s}]/.test(line) && !/^Node\.js v/.test(line));
  const line = lines.findLast(mentionsError) ?? lines.at(-1) ?? '';
  // A line without words ends a banner or a table, whose other lines are routine too.
  return /[\p{L}\p{N}]/u.test(line) ? line : (lastComplaintIn(lines.join('\n')) ?? '');
}

export function mentionsError(text: string): boolean {
  return /error|exception|panic|fatal/i.test(text);
}

/** The system's words for a lack of space, memory, descriptors or threads, and for a failing disk. */
const shortages = [
  /No space left on device|database or disk is full|Dis[ck] quota exceeded|File too large|Input\/output error/i,
  /Too many open files|Cannot allocate memory|out of memory|can't start new thread|pthread_create|create new OS thread/i,
  /\b(ENOSPC|EDQUOT|EFBIG|EIO|EMFILE|ENFILE|ENOMEM|(OutOf)?MemoryError|bad_alloc)\b/,
];

export function mentionsShortage(text: string): boolean {
  return shortages.some((pattern) => pattern.test(text));
}

/** A log is mostly routine, so only its last lines count, and only if they report a failure. */
export function lastComplaintIn(log: string): string | undefined {
  const failure = /\b(bad|corrupt\w*|cannot|can't|could not|unable|failed|invalid)\b/i;
  const lines = log.split('\n').slice(-complaintLines);
  return lines.findLast((line) => mentionsError(line) || failure.test(line));
}
