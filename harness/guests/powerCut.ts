/** A power loss at one simulated node, for files in memory (files.ts) and for real ones (durableFiles.ts). */
import { createPrng } from '../base/prng.ts';
import type { Damage } from '../contract/runtime.ts';
import { remainsOf, type Remains, type UnsyncedFile } from '../runtime/power/survival.ts';
import type { DiskLoss } from '../simulator/virtualCluster.ts';
import { unnamedFile } from '../contract/brokenFile.ts';
import type { Corrupt } from '../contract/diskTrouble.ts';
import { Corruption, type SyncedFile } from '../runtime/power/corruption.ts';
import type { SyncHistory } from './syncHistory.ts';

/** It is JSON, so that it can be sent to a host. */
export interface PowerCut {
  /** `revert` is for old scenarios, in which each file returns to its content at its last sync. */
  readonly damage: Damage | 'revert';
  readonly seed: string;
  /** What happens to synced data afterwards. */
  readonly next?: Corrupt | 'repair';
}

export interface FileAtRisk extends UnsyncedFile {
  /** Its base name. */
  readonly name: string;
  /** Whether the program has ever synced this very file. */
  readonly isSyncedByProgram: boolean;
  /** Gives the file its content after the power loss, which is durable. */
  settle(content: Buffer): void;
}

export function holdsUnsyncedData(files: Iterable<UnsyncedFile>): boolean {
  for (const { synced, current } of files) if (!synced.equals(current)) return true;
  return false;
}

/** `unnamed` are the names that it has undone already. The files must come in the same order in equal runs. */
export function cutPower(
  files: Iterable<FileAtRisk>,
  { damage, seed }: PowerCut,
  unnamed: readonly string[] = [],
): DiskLoss {
  const prng = createPrng(seed);
  let count = unnamed.length;
  let broken = unnamedFile(unnamed);
  for (const file of files) {
    const remains: Remains = damage === 'revert' ? { content: file.synced } : remainsOf(file, damage, prng);
    if (!remains.content.equals(file.current)) count++;
    if (remains.broken !== undefined && file.isSyncedByProgram)
      broken ??= { file: file.name, how: remains.broken };
    file.settle(remains.content);
  }
  return { count, broken };
}

export interface FileWithHistory extends SyncedFile {
  readonly history: SyncHistory;
}

/** What a failing disk does to the files that one node has synced. It follows `cutPower`. */
export class SyncedDamage {
  /** Those that have not been repaired. */
  private readonly corruptions: Corruption[] = [];

  apply(
    files: readonly FileWithHistory[],
    { next, seed }: PowerCut,
  ): Pick<DiskLoss, 'corrupted' | 'isDamaged'> {
    const { corruptions } = this;
    for (const file of files)
      if (file.history.hasLostWrites) file.write(file.history.withoutLostWrites(file.read()!));
    if (next === undefined) return {};
    if (next === 'repair' && corruptions.at(-1)?.repair() === true) corruptions.pop();
    const corruption = next === 'repair' ? undefined : Corruption.among(files, next, createPrng(seed));
    if (corruption !== undefined) corruptions.push(corruption);
    return { corrupted: corruption?.failure, isDamaged: corruptions.length > 0 };
  }
}
