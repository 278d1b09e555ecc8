/**
 * What nodes had printed by a moment of the run. Their output has no times, so this notes now and then how long the files
 * are. A line may be noted late by the time that it takes to be written, some milliseconds.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { PrintedLines } from '../../reports/data/view.ts';
import { orElse } from '../contract/orElse.ts';
import { textBefore } from '../runtime/process/tailOf.ts';

const streams = ['stdout', 'stderr'] as const;
/** What follows so soon belongs to the moment. */
const afterNs = 250e6;
/** Of the lines before a moment so many are shown, and so many bytes are read for them. */
const linesMax = 20;
const bytesMax = 8 * 1024;

interface Length {
  readonly timeNs: number;
  readonly bytes: number;
}

export class NodeOutput {
  private readonly folder: string;
  private readonly lengths = new Map<string, Length[]>();

  /** `folder` holds a folder for each node. */
  constructor(folder: string) {
    this.folder = folder;
  }

  /** Notes how long the files are now. An aid, not a result: where they cannot be looked at, nothing is noted. */
  note(timeNs: number): void {
    for (const node of foldersIn(this.folder))
      for (const stream of streams) {
        const file = this.fileOf(node, stream);
        const bytes = orElse(() => statSync(file).size, 0);
        const noted = this.lengths.get(file) ?? [];
        if (bytes === (noted.at(-1)?.bytes ?? 0)) continue;
        noted.push({ timeNs, bytes });
        this.lengths.set(file, noted);
      }
  }

  /** The last lines until then; undefined if there were none. */
  readonly by = (node: string, timeNs: number): PrintedLines | undefined => {
    const [stdout, stderr] = streams.map((stream) => this.lastLines(this.fileOf(node, stream), timeNs));
    return stdout?.length || stderr?.length ? { stdout: stdout ?? [], stderr: stderr ?? [] } : undefined;
  };

  private fileOf(node: string, stream: string): string {
    return join(this.folder, node, `${stream}.log`);
  }

  private lastLines(file: string, timeNs: number): readonly string[] {
    const end = this.lengths.get(file)?.findLast((length) => length.timeNs <= timeNs + afterNs)?.bytes ?? 0;
    const lines = textBefore(file, end, bytesMax).split('\n');
    // The first one may lack its beginning, and after the last there is nothing.
    return lines.slice(end <= bytesMax ? 0 : 1, lines.at(-1) === '' ? -1 : undefined).slice(-linesMax);
  }
}

function foldersIn(folder: string): readonly string[] {
  const entries = orElse(() => readdirSync(folder, { withFileTypes: true }), []);
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}
