/**
 * Finds the output that a node had printed by a given time. Output has no timestamps, so the sizes of the log files
 * are sampled periodically. A line may be dated late by the few milliseconds that it takes to be written.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeFiles, PrintedLines } from '../../reports/data/view.ts';
import { orElse } from '../base/orElse.ts';
import type { Phrase } from '../contract/messages/index.ts';
import { textBefore } from '../runtime/process/tailOf.ts';
import { uncaughtIn, uncaughtWarnings } from '../text/uncaught.ts';

const streams = ['stdout', 'stderr'] as const;
/** Output up to this long after the requested time is included. */
const slackNs = 250e6;
/** Limits on the lines shown, and on the bytes read to find them. */
const linesMax = 20;
const bytesMax = 8 * 1024;
/** How much of a node's log is searched for exceptions. */
const searchedBytesMax = 4 * 2 ** 20;

interface SizeSample {
  readonly timeNs: number;
  readonly bytes: number;
}

export class NodeOutput {
  private readonly folder: string;
  private readonly samples = new Map<string, SizeSample[]>();

  /** `folder` has one subfolder per node. */
  constructor(folder: string) {
    this.folder = folder;
  }

  /** Samples the file sizes. Best effort: unreadable files are skipped. */
  note(timeNs: number): void {
    for (const node of foldersIn(this.folder))
      for (const stream of streams) {
        const file = this.fileOf(node, stream);
        const bytes = orElse(() => statSync(file).size, 0);
        const fileSamples = this.samples.get(file) ?? [];
        if (bytes === (fileSamples.at(-1)?.bytes ?? 0)) continue;
        fileSamples.push({ timeNs, bytes });
        this.samples.set(file, fileSamples);
      }
  }

  /** The node's last lines up to that time; undefined if there are none. */
  readonly by = (node: string, timeNs: number): PrintedLines | undefined => {
    const [stdout, stderr] = streams.map((stream) => this.lastLines(this.fileOf(node, stream), timeNs));
    return stdout?.length || stderr?.length ? { stdout: stdout ?? [], stderr: stderr ?? [] } : undefined;
  };

  /** Lists the exceptions that ended a thread or a callback of some node. */
  exceptionWarnings(): readonly Phrase[] {
    const printed = foldersIn(this.folder).map((node) =>
      textBefore(this.fileOf(node, 'stderr'), searchedBytesMax, searchedBytesMax),
    );
    return uncaughtWarnings(printed.flatMap(uncaughtIn));
  }

  private fileOf(node: string, stream: string): string {
    return join(this.folder, node, `${stream}.log`);
  }

  private lastLines(file: string, timeNs: number): readonly string[] {
    const end = this.samples.get(file)?.findLast((sample) => sample.timeNs <= timeNs + slackNs)?.bytes ?? 0;
    const lines = textBefore(file, end, bytesMax).split('\n');
    // Drop the first line if it may be partial, and the empty string after the final newline.
    return lines.slice(end <= bytesMax ? 0 : 1, lines.at(-1) === '' ? -1 : undefined).slice(-linesMax);
  }
}

/** Reads the end of a node's logs in `folder`. A stored history may name any node, so only real subfolders count. */
export function outputIn(folder: string): (node: string) => string {
  return (node) => {
    if (!foldersIn(folder).includes(node)) return '';
    return streams
      .map((stream) => textBefore(join(folder, node, `${stream}.log`), Infinity, searchedBytesMax))
      .join('\n');
  };
}

/** The logs in each node's subfolder of `folder`, in node order. */
export function nodeFilesIn(folder: string): readonly NodeFiles[] {
  const nodes = foldersIn(folder).filter((name) => /^n\d+$/.test(name));
  return nodes
    .sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)))
    .map((node) => ({
      node,
      files: [...streams, 'prepare']
        .map((name) => `${name}.log`)
        .filter((name) => orElse(() => statSync(join(folder, node, name)).size > 0, false)),
    }));
}

function foldersIn(folder: string): readonly string[] {
  const entries = orElse(() => readdirSync(folder, { withFileTypes: true }), []);
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}
