/** Chooses the lines of a failed build's output that are shown and judged. Pure. */

const tailLines = 20;
/** Later errors often follow from the first ones. */
const errorsMax = 3;
/** Python names the file three lines above an error, and Rust on the line below it. */
const context = { before: 3, after: 2 };
const lineLengthMax = 1000;
/** A colour can come between a file and its line number. Other escape sequences are shown as text. */
const colour = /(?!\s)\p{Cc}\[[\d;]*[mK]/gu;

/** `error:`, `error TS2304:`, `error[E0425]:`, `SyntaxError:`, Maven's `[ERROR]`, or Go's `main.go:3:5:`. */
const errorLine = /(?:\berror|Error)(?: \w+|\[\w+\])?:|^\[ERROR\]|\.go:\d+:\d+: /;

/**
 * The first errors, the end of stderr and the end of the `log`, which holds both streams. Compilers use either stream,
 * and the tools around them may print a great deal more. `…` stands for the lines in between.
 */
export function excerptOf(log: string, stderrTail: string): string {
  const lines = linesOf(log);
  const kept = new Set<number>();
  const keep = (first: number, last: number): void => {
    for (let at = first; at <= last; at++) kept.add(at);
  };
  const errors = lines.flatMap((line, at) => (errorLine.test(line) ? [at] : []));
  for (const at of errors.slice(0, errorsMax)) keep(at - context.before, at + context.after);
  keep(lines.length - tailLines, lines.length);
  const stderr = linesOf(stderrTail);
  for (const line of stderr) kept.add(lines.lastIndexOf(line));
  const excerpt = lines.flatMap((line, at) => {
    if (kept.has(at)) return [line];
    return at > 0 && kept.has(at - 1) ? ['…'] : [];
  });
  // A log ends early if it is too long, or the disk is full.
  return [...excerpt, ...stderr.filter((line) => !lines.includes(line))].join('\n');
}

function linesOf(output: string): readonly string[] {
  const text = output.replaceAll(colour, '').trimEnd();
  return text === '' ? [] : text.split(/\r?\n/).map((line) => line.slice(0, lineLengthMax));
}
