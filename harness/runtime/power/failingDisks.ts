/** The troubles of real nodes' disks (contract/diskTrouble.ts). The watcher makes calls fail, and files are corrupted from here. */
import { readdirSync, readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { nodeNumber, type NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';
import type { Prng } from '../../base/prng.ts';
import type { EffectCounter } from '../../contract/effects.ts';
import type { DiskFailure, DiskTrouble } from '../../contract/diskTrouble.ts';
import { Corruption, type SyncedFile } from './corruption.ts';
import type { Disks } from './disks.ts';

export interface FailingDisksParts {
  readonly disks: Disks;
  /** Holds a folder for each node. */
  readonly folder: string;
  readonly prng: Prng;
  readonly applied: EffectCounter;
  readonly report: (node: NodeId, failure: DiskFailure) => void;
}

export class FailingDisks {
  private readonly parts: FailingDisksParts;
  private readonly troubles = new Map<NodeId, DiskTrouble>();
  /** Those that have not been repaired. Such a node is never blamed for stopping. */
  private readonly corruptions = new Map<NodeId, Corruption[]>();

  constructor(parts: FailingDisksParts) {
    this.parts = parts;
  }

  mayStop(node: NodeId): boolean {
    return this.troubles.has(node) || (this.corruptions.get(node)?.length ?? 0) > 0;
  }

  /** The node must be down for a corruption, and for the end of a trouble. */
  async set(node: NodeId, trouble: DiskTrouble | null): Promise<void> {
    const { disks, prng } = this.parts;
    const calls = trouble?.kind === 'error' ? trouble.call : trouble?.kind === 'full' ? 'growth' : 'none';
    await this.reportCall(node, calls);
    disks.mayFailReads = [...this.troubles.values(), trouble].some(
      (one) => one?.kind === 'error' && one.call === 'read',
    );
    if (trouble === null) this.troubles.delete(node);
    else this.troubles.set(node, trouble);
    const corruptions = this.corruptions.get(node) ?? [];
    this.corruptions.set(node, corruptions);
    if (trouble === null && corruptions.at(-1)?.repair() === true) corruptions.pop();
    if (trouble?.kind !== 'corrupt') return;
    const folder = join(realpathSync(this.parts.folder), node);
    const files = syncedFilesIn(folder, await disks.lastWrites(nodeNumber(node)));
    const corruption = Corruption.among(files, trouble, prng);
    if (corruption === undefined) return;
    corruptions.push(corruption);
    this.onFailure(node, corruption.failure);
  }

  /** For a node that has exited or did not start, and was allowed to. */
  async onStopped(node: NodeId, why: string): Promise<void> {
    await this.reportCall(node, 'same');
    this.parts.report(node, { stopped: why.split('\n', 1)[0]! });
  }

  /** Sets which calls fail from now on, and reports the first that has failed so far. */
  private async reportCall(node: NodeId, calls: Parameters<Disks['failCalls']>[1]): Promise<void> {
    const trouble = this.troubles.get(node);
    const failed = await this.parts.disks.failCalls(nodeNumber(node), calls);
    if (failed !== undefined)
      this.onFailure(node, { call: trouble?.kind === 'error' ? trouble.call : 'write', ...failed }, trouble);
  }

  private onFailure(node: NodeId, failure: DiskFailure, trouble = this.troubles.get(node)): void {
    this.parts.applied.add({ kind: 'disk', node, trouble: trouble ?? null });
    this.parts.report(node, failure);
  }
}

/** `lastWrites` is by inode. A program is untrusted, so no link is followed, not even one that it makes before the repair. */
function syncedFilesIn(folder: string, lastWrites: ReadonlyMap<string, number>): readonly SyncedFile[] {
  return filesBelow(folder).flatMap((path) => {
    const inodeAt = (): string =>
      orElse(() => (realpathSync(path) === path ? String(statSync(path, { bigint: true }).ino) : ''), '');
    const inode = inodeAt();
    const lastWriteAt = lastWrites.get(inode);
    if (lastWriteAt === undefined) return [];
    const read = (): Buffer | undefined => (inodeAt() === inode ? readFileSync(path) : undefined);
    const write = (content: Buffer): void => writeFileSync(path, content);
    return [{ name: basename(path), lastWriteAt, read, write }];
  });
}

/** A recursive `readdirSync` would enter linked folders. */
function filesBelow(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return filesBelow(path);
    return entry.isFile() ? [path] : [];
  });
}
