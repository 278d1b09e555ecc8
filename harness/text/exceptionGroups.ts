/** Python prints a group of exceptions, such as a task group's, inside a frame, which hides its lines from other patterns. */

const border = /^ +\+(-\+)?-{14,}.*\n?/gm;
const margin = /^ +[|+] ?/gm;

/** The output with the group and each of its members as plain tracebacks, one after the other. */
export function withoutGroupFrames(output: string): string {
  const unbordered = output.replaceAll(border, '');
  // Compilers draw the same margin.
  if (unbordered === output) return output;
  return unbordered.replaceAll(margin, '').replaceAll('Exception Group Traceback', 'Traceback');
}
