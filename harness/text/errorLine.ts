/** Finds the cause of a crash in a program's last output. */

/** Finds the line that contains the error message. Interpreters print a stack trace and their version after it. */
export function errorLineIn(printed: string): string {
  const lines = printed.split('\n').filter((line) => /^[^\s}]/.test(line) && !/^Node\.js v/.test(line));
  return lines.findLast((line) => /error|exception|panic|fatal/i.test(line)) ?? lines.at(-1) ?? '';
}
