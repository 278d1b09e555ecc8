/**
 * Fits text to the width of a terminal, which would otherwise break lines inside words. Prose breaks at spaces. A command
 * breaks between its arguments, with backslashes, so that it can still be pasted into a shell.
 */
import { sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { orElse } from '../base/orElse.ts';
import { typedWords } from '../text/shellQuote.ts';

/** A command starts its line or follows a label or a colon, and takes the rest of the line. */
export const commandStart: RegExp =
  /(?<=^| {2}|: )(?:npm (?:run|install)|npx|ordeal|curl|grpcurl|sudo|apt(?:-get)?|brew|pip3?) /;
const proseWord = / *[^ ]+/g;
const continuation = ' \\';

/** East Asian characters and emoji take two columns. Accents and colours take none. */
export function widthOf(text: string): number {
  const wide = /[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}\p{Emoji_Presentation}\uff01-\uff60]/gu;
  return unstyled(text).replace(wide, '--').replace(/\p{M}/gu, '').length;
}

/** Without colours and the targets of hyperlinks. */
export function unstyled(text: string): string {
  return text.replace(/\p{Cc}(?:\[[\d;]*m|\]8;;\P{Cc}*\p{Cc})/gu, '');
}

/** Cuts plain text to this width, marking the cut with `…`. */
export function clipped(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text;
  let kept = '';
  for (const character of text) {
    if (widthOf(kept + character) >= columns) break;
    kept += character;
  }
  return `${kept}…`;
}

/** Lines that fit are unchanged. A word that is wider than the terminal stays whole, since it may have to be copied. */
export function wrapped(text: string, columns: number): string {
  return text
    .split('\n')
    .flatMap((line) => (widthOf(line) <= columns ? [line] : wrapLine(withShortPaths(line), columns)))
    .join('\n');
}

function wrapLine(line: string, columns: number): readonly string[] {
  if (widthOf(line) <= columns) return [line];
  const indent = hangingIndent(line, columns);
  const start = line.search(commandStart);
  if (start < 0) return fill(line.match(proseWord) ?? [], indent, columns);
  const [before, command] = [line.slice(0, start), line.slice(start)];
  const [, bare, comment] = /^(.*\S) {2,}(# .*)$/.exec(command) ?? [];
  // A shell would run the second line of a comment.
  if (comment !== undefined && before.trim() === '')
    return [
      ...fill((before + comment).match(proseWord)!, `${before}# `, columns),
      ...commandLines(before, bare!, columns),
    ];
  if (!before.endsWith(': ')) return commandLines(before, command, columns);
  return [...fill(before.match(proseWord) ?? [], indent, columns), ...commandLines(indent, command, columns)];
}

/** Later lines start under the last column of a table row, or else a little further in than the first. */
function hangingIndent(line: string, columns: number): string {
  const start = unstyled(line).slice(0, columns / 2);
  const [cells] = /^.*\S {2,}(?=\S)/.exec(start) ?? [];
  return ' '.repeat(cells === undefined ? Math.max(0, start.search(/\S/)) + 2 : widthOf(cells));
}

function commandLines(label: string, command: string, columns: number): readonly string[] {
  // The shells of Windows have no continuation character in common.
  if (process.platform === 'win32' || widthOf(label + command) <= columns) return [label + command];
  const indent = ' '.repeat(widthOf(label) + 2);
  const width = columns - continuation.length;
  const [program = '', ...args] = typedWords(command);
  const pieces = [label + program];
  for (const word of args) {
    const last = pieces.at(-1)!;
    const isValue = /^ --[\w-]+$/.test(last) && !word.startsWith(' -');
    if (isValue && widthOf(indent + last + word) <= width) pieces[pieces.length - 1] = last + word;
    else pieces.push(word);
  }
  const lines = fill(pieces, indent, width);
  return lines.map((line, at) => (at === lines.length - 1 ? line : line + continuation));
}

/** Each word comes with the spaces before it. A long word gives up as much of the indent as it needs. */
function fill([first = '', ...words]: readonly string[], indent: string, columns: number): readonly string[] {
  const lines: string[] = [];
  let line = first;
  for (const word of words) {
    if (widthOf(line + word) <= columns) {
      line += word;
      continue;
    }
    lines.push(line);
    const bare = word.replace(/^ +/, '');
    line = indent.slice(0, Math.max(0, columns - widthOf(bare))) + bare;
  }
  return [...lines, line];
}

/** A path cannot be broken, so those in the working directory become relative. */
function withShortPaths(line: string): string {
  const folder = orElse(() => process.cwd(), sep);
  if (folder.endsWith(sep)) return line;
  const folderUrl = `${pathToFileURL(folder).href}/`;
  return line
    .replaceAll(` ${folder}${sep}`, ` .${sep}`)
    .replaceAll(` '${folder}${sep}`, ` '.${sep}`)
    .replace(/file:\/\/\S+$/, (url) => {
      const isPlain = url.startsWith(folderUrl) && !url.includes('%', folderUrl.length);
      return isPlain ? hyperlink(url, `.${fileURLToPath(url).slice(folder.length)}`) : url;
    });
}

/** OSC 8. A terminal that does not know it shows only the text. */
function hyperlink(url: string, text: string): string {
  return `\x1b]8;;${url}\x07${text}\x1b]8;;\x07`;
}
