/** Prints text for people. On a terminal it is wrapped, above one line of progress. Files and pipes get it unchanged. */
import { clipped, wrapped } from './wrap.ts';

export interface Screen {
  readonly isTTY?: boolean;
  readonly columns?: number;
}

export const eraseLine = '\r\x1b[K';
const defaultColumns = 80;
/** Ctrl-C echoes two characters. A line that wraps cannot be erased. */
const statusMargin = 3;

let hasStatus = false;

/** Infinity unless the stream is a terminal. A terminal of unknown width reports 0. */
export function columnsOf({ isTTY, columns = 0 }: Screen): number {
  if (isTTY !== true) return Infinity;
  return columns > 0 ? columns : defaultColumns;
}

export function canRepaint({ isTTY }: Screen = process.stderr): boolean {
  return isTTY === true && process.env['TERM'] !== 'dumb';
}

export function fitted(text: string, screen: Screen): string {
  return screen.isTTY === true ? wrapped(text, columnsOf(screen)) : text;
}

/** Prints a result on stdout, and ends its last line. Not for JSON, which must not be wrapped. */
export function print(text: string): void {
  write(process.stdout, text);
}

/** Prints a notice, warning or error on stderr, and ends its last line. */
export function printNote(text: string): void {
  write(process.stderr, text);
}

function write(stream: NodeJS.WriteStream, text: string): void {
  clearStatus();
  stream.write(fitted(text.endsWith('\n') ? text : `${text}\n`, stream));
}

/** What to write to replace the line of progress. If it is too long, `text` is cut and `ending` is kept. */
export function statusLine(text: string, ending = ''): string {
  const columns = columnsOf(process.stderr) - statusMargin;
  return eraseLine + clipped(clipped(text, columns - ending.length) + ending, columns);
}

/** Shows progress until something else is printed. Does nothing where it could not be erased. */
export function showStatus(text: string, ending = ''): void {
  if (!canRepaint()) return;
  process.stderr.write(statusLine(text, ending));
  hasStatus = true;
}

export function clearStatus(): void {
  if (hasStatus) process.stderr.write(eraseLine);
  hasStatus = false;
}
