/** Finds the exception behind a failed request in what its node printed. */
import type { SimTrace } from '../../harness/contract/trace.ts';
import { withoutGroupFrames } from '../../harness/text/exceptionGroups.ts';
import type { Observation } from './witness.ts';

export interface Printed {
  readonly trace?: Partial<Pick<SimTrace, 'logs'>> | undefined;
  /** The end of a node's output, for a run whose output has no times. */
  readonly outputOf?: ((node: string) => string) | undefined;
}

const lineLengthMax = 200;
/** How Python, JavaScript, Java, Go and Rust name an exception. */
const exceptionLine =
  /^(?:[\w.$]*(?:\w(?:Error|Exception)|\.\w*[tT]imeout)\b|Error[: ])|panic(?::| serving|ked at)/;
/** Python's report of a thread that died: a title, a traceback and the exception. A server's handlers report otherwise. */
const ofOtherThread = /^Exception in thread .*:\n(?:(?:Traceback .*\n(?: .*\n)+.*\n?)(?:\n.*:\n\n)?)+/gm;

export function exceptionAt(
  { node, operation }: Observation,
  { trace, outputOf }: Printed,
): string | undefined {
  if (node === undefined) return undefined;
  const during = trace?.logs?.filter(
    (log) => log.node === node && log.timeNs >= operation.startNs && log.timeNs <= operation.endNs,
  );
  const output = during?.map(({ text }) => text).join('') ?? outputOf?.(node) ?? '';
  return withoutGroupFrames(output)
    .replaceAll(ofOtherThread, '')
    .split('\n')
    .map((line) => line.slice(0, lineLengthMax))
    // A handler gets this one when its client has given up.
    .filter((line) => !line.startsWith('BrokenPipeError'))
    .findLast((line) => exceptionLine.test(line));
}
