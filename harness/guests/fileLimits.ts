/** The sandbox's limits on files. They hold for every simulated node, because its files are in memory. */
import { lstatSync, readdirSync, readlinkSync, statSync, type Stats } from 'node:fs';
import { basename, join } from 'node:path';
import { orElse } from '../base/orElse.ts';
import { message } from '../contract/messages/index.ts';
import { nodeLimits } from '../runtime/sandbox/bubblewrap.ts';

export interface FileUse {
  readonly path: string;
  readonly size: number;
  /** Less than its size if it has holes. */
  readonly usedBytes: number;
}

const { fileMiB, diskMiB } = nodeLimits;
export const fileLimits = { fileBytes: fileMiB * 2 ** 20, diskBytes: diskMiB * 2 ** 20 } as const;

/** A measurement visits every file, so a node may exceed a limit by this much. */
const unmeasuredBytesMax = 2 ** 24;
const blockBytes = 512;

export class FileMeter {
  private unmeasuredBytes = 0;

  /** Counts a change that may add this much. Returns what to refuse, if the files are then beyond a limit. */
  excessAfter(bytes: number, measure: () => readonly FileUse[]): string | undefined {
    this.unmeasuredBytes += bytes;
    if (this.unmeasuredBytes < unmeasuredBytesMax) return undefined;
    this.unmeasuredBytes = 0;
    const files = measure();
    const total = files.reduce((sum, { usedBytes }) => sum + usedBytes, 0);
    const isBeyond = total > fileLimits.diskBytes || files.some(({ size }) => size > fileLimits.fileBytes);
    return isBeyond ? describeExcess(files) : undefined;
  }
}

export function describeExcess(files: readonly FileUse[]): string {
  const [largest] = files.toSorted((a, b) => b.size - a.size);
  return message('files-over-limit', { fileMiB, diskMiB, largest: basename(largest?.path ?? '') }).text;
}

/** Links are not followed. */
export function filesBelow(path: string): readonly FileUse[] {
  return orElse(() => {
    const stats = lstatSync(path);
    if (!stats.isDirectory()) return [useOf(path, stats)];
    return readdirSync(path).flatMap((name) => filesBelow(join(path, name)));
  }, []);
}

/** The deleted files below `root` that a process still has open. */
export function deletedFilesOf(pid: number, root: string): readonly FileUse[] {
  const folder = `/proc/${pid}/fd`;
  return orElse(() => readdirSync(folder), []).flatMap((fd) => {
    const path = readlinkSync(join(folder, fd));
    const stats = statSync(join(folder, fd));
    return stats.nlink === 0 && path.startsWith(root) ? [useOf(path, stats)] : [];
  });
}

function useOf(path: string, { size, blocks }: Stats): FileUse {
  return { path, size, usedBytes: blocks * blockBytes };
}
