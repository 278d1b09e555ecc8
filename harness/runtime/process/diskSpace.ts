/** Watches the free space of the disks that a run writes to. */
import { statfsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { orElse } from '../../base/orElse.ts';

/** With less, a disk counts as full: the next build or run folder may not fit. */
export const freeBytesMin = 16 * 2 ** 20;
/** More than a program can write between two polls. */
const plentyBytes = 256 * 2 ** 20;
const freeFilesMin = 100;
const pollMs = 100;
const waitMsMax = 15_000;

/** Zero if no more files can be created. Infinity if the system does not say. */
export function freeBytesIn(folder: string): number {
  const disk = orElse(() => statfsSync(folder), undefined);
  if (disk === undefined || disk.blocks === 0) return Infinity;
  return disk.files > 0 && disk.ffree < freeFilesMin ? 0 : disk.bavail * disk.bsize;
}

export function isFull(folder: string): boolean {
  return freeBytesIn(folder) < freeBytesMin;
}

/** A disk is often full only until another program ends. Gives up after a while, so that the next write reports it. */
export async function waitForSpace(folder: string, signal?: AbortSignal): Promise<void> {
  const endMs = performance.now() + waitMsMax;
  while (isFull(folder) && performance.now() < endMs && signal?.aborted !== true) await sleep(pollMs);
}

export interface SpaceSeen {
  /** A folder whose disk was full at some moment. */
  readonly fullFolder: string | undefined;
  /** Whether all had plenty throughout. */
  readonly hadSpace: boolean;
}

/** Watches until the returned function is called. */
export function watchSpace(folders: readonly string[]): () => SpaceSeen {
  let fullFolder: string | undefined;
  let hadSpace = true;
  const poll = (): void => {
    for (const folder of folders) {
      const freeBytes = freeBytesIn(folder);
      if (freeBytes < freeBytesMin) fullFolder ??= folder;
      if (freeBytes < plentyBytes) hadSpace = false;
    }
  };
  poll();
  const timer = setInterval(poll, pollMs).unref();
  return () => {
    clearInterval(timer);
    poll();
    return { fullFolder, hadSpace };
  };
}
