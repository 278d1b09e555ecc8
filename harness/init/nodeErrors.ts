/** Finds the errors that the nodes of a failed trial printed. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../base/ids.ts';
import { orElse } from '../base/orElse.ts';
import { printedBy } from '../targets/submission/sources.ts';

export interface NodeError {
  readonly node: string;
  readonly line: string;
}

const exception = /\b\w+(Error|Exception)\b|\bpanic(ked)?\b/;
const complaint = /\b(error|fatal|failed)\b/i;
/** Frames of a stack trace, and what nodes say while their peers start. */
const noise = /^\s+(at|File|raise|except) |refused/i;
const peerStopped = /ECONNRESET|ConnectionReset|BrokenPipe/i;
const errorsMax = 3;
const lineLengthMax = 300;

/** The last exception in the output of nodes of which none has been stopped. */
export function lastExceptionIn(output: string): string | undefined {
  const line = output.split('\n').findLast((each) => exception.test(each) && !noise.test(each));
  return line?.trim().slice(0, lineLengthMax);
}

/** The last error of each node. `folder` is that of the trial. */
export function nodeErrorsIn(folder: string): readonly NodeError[] {
  const nodes = join(folder, 'nodes');
  const errors = orElse(() => readdirSync(nodes).sort(), []).flatMap((node) => {
    const lines = printedBy(nodes, node as NodeId)
      .split('\n')
      .filter((line) => !noise.test(line) && !peerStopped.test(line));
    const line =
      lines.findLast((each) => exception.test(each)) ?? lines.findLast((each) => complaint.test(each));
    return line === undefined ? [] : [{ node, line: line.trim().slice(0, lineLengthMax) }];
  });
  return errors.slice(0, errorsMax);
}
