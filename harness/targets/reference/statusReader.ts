/** Merges the files in which real nodes record their statuses (nodes/host/statusLog.ts). The nodes may still be writing. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { intactMark, type StatusLine } from '../../../nodes/host/statusLog.ts';
import type { NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';

export interface NodeLine {
  readonly node: NodeId;
  readonly line: StatusLine;
}

interface ParsedLine {
  readonly line: StatusLine;
  /** The offset in its file at which it ends. */
  readonly end: number;
}

export class StatusReader {
  private readonly folder: string;
  /** By node: the end of the last line that was returned. */
  private readonly offsets = new Map<NodeId, number>();

  constructor(folder: string) {
    this.folder = folder;
  }

  /** The lines that no earlier call has returned, in order of time. */
  *newLines(): Generator<NodeLine, undefined> {
    // The files are read one after another, so only their lines up to this moment are all there.
    const endNs = Number(process.hrtime.bigint());
    const cursors = orElse(() => filesIn(this.folder), []).map(({ node, bytes }) => {
      const next = lineFrom(bytes, this.offsets.get(node) ?? 0);
      return { node, bytes, next };
    });
    const timeOf = ({ next }: (typeof cursors)[number]): number => next?.line.atNs ?? Infinity;
    while (cursors.some((cursor) => timeOf(cursor) <= endNs)) {
      const first = cursors.reduce((one, other) => (timeOf(other) < timeOf(one) ? other : one));
      const { line, end } = first.next!;
      this.offsets.set(first.node, end);
      yield { node: first.node, line };
      first.next = lineFrom(first.bytes, end);
    }
  }
}

/** None if some node could not write a line. */
function filesIn(folder: string): readonly { readonly node: NodeId; readonly bytes: Buffer }[] {
  if (!existsSync(join(folder, intactMark))) return [];
  const nodes = readdirSync(folder).filter((name) => name !== intactMark) as NodeId[];
  return nodes.map((node) => ({ node, bytes: readFileSync(join(folder, node)) }));
}

/** Each line starts with its line break. Skips one that a kill has cut short: the output of its step never left the node. */
function lineFrom(bytes: Buffer, offset: number): ParsedLine | undefined {
  let start = offset;
  while (start < bytes.length) {
    const lineBreak = bytes.indexOf('\n', start + 1);
    const end = lineBreak === -1 ? bytes.length : lineBreak;
    const json = bytes.toString('utf8', start, end);
    const line = orElse(() => JSON.parse(json) as StatusLine, undefined);
    if (line !== undefined) return { line, end };
    start = end;
  }
  return undefined;
}
