/**
 * An in-memory disk that tracks what is durable. A crash can be scheduled at any operation, and may keep any part of
 * the unsynced state: bytes written since a file's last sync, and renames since the folder's last sync.
 */
import type { Disk, DiskFile } from '../../../nodes/host/disk.ts';

/** Thrown by the operation at which the power fails. */
export class PowerFailure extends Error {}

interface Inode {
  bytes: Buffer;
  /** What survives any crash. */
  durable: Buffer;
}

/** How much unsynced state survives a crash: a fraction of the bytes, and whether renames do. */
export interface CrashSurvival {
  readonly bytesRatio: number;
  readonly keepsRenames: boolean;
}

export class MemoryDisk implements Disk {
  /** The number of disk operations so far. */
  operations = 0;
  private failsAt = Infinity;
  private names = new Map<string, Inode>();
  private durableNames = new Map<string, Inode>();

  /** Fails the power just before the given operation, counted from 1 starting now. */
  failAt(operation: number): void {
    this.operations = 0;
    this.failsAt = operation;
  }

  /** Restores power. Whatever survived is now durable. */
  restart({ bytesRatio, keepsRenames }: CrashSurvival): void {
    this.failsAt = Infinity;
    const names = keepsRenames ? this.names : this.durableNames;
    for (const inode of names.values()) {
      // A prefix of appended bytes survives. A truncated or overwritten file survives in its old or new form.
      const isAppended = inode.bytes.subarray(0, inode.durable.length).equals(inode.durable);
      const unsyncedBytes = Math.max(0, inode.bytes.length - inode.durable.length);
      const keptBytes = inode.durable.length + Math.floor(unsyncedBytes * bytesRatio);
      const kept = isAppended
        ? inode.bytes.subarray(0, keptBytes)
        : bytesRatio > 0.5
          ? inode.bytes
          : inode.durable;
      inode.bytes = Buffer.from(kept);
      inode.durable = Buffer.from(kept);
    }
    this.names = new Map(names);
    this.durableNames = new Map(names);
  }

  read(name: string): Buffer | null {
    const inode = this.names.get(name);
    return inode === undefined ? null : Buffer.from(inode.bytes);
  }

  /** Changes a file behind the journal's back. */
  damage(name: string, change: (bytes: Buffer) => Buffer): void {
    const bytes = change(this.read(name) ?? Buffer.alloc(0));
    const inode: Inode = { bytes, durable: bytes };
    this.names.set(name, inode);
    this.durableNames.set(name, inode);
  }

  open(name: string, fresh: boolean): DiskFile {
    let inode = this.names.get(name);
    if (inode === undefined || fresh) {
      this.touch();
      // A fresh file gets a new inode. The old one keeps its durable name until the folder is synced.
      inode = { bytes: Buffer.alloc(0), durable: Buffer.alloc(0) };
      this.names.set(name, inode);
    }
    return this.fileOf(inode);
  }

  rename(from: string, to: string): void {
    this.touch();
    const inode = this.names.get(from);
    if (inode === undefined) throw new Error(`there is no ${from}`);
    this.names.delete(from);
    this.names.set(to, inode);
  }

  syncFolder(): Promise<void> {
    this.touch();
    this.durableNames = new Map(this.names);
    return Promise.resolve();
  }

  private fileOf(inode: Inode): DiskFile {
    return {
      write: (bytes, at) => {
        this.touch();
        const whole = Buffer.alloc(Math.max(inode.bytes.length, at + bytes.length));
        inode.bytes.copy(whole);
        whole.set(bytes, at);
        inode.bytes = whole;
      },
      truncate: (lengthBytes) => {
        this.touch();
        inode.bytes = inode.bytes.subarray(0, lengthBytes);
      },
      sync: () => {
        this.touch();
        inode.durable = inode.bytes;
        return Promise.resolve();
      },
      close: () => undefined,
    };
  }

  private touch(): void {
    this.operations += 1;
    if (this.operations >= this.failsAt) throw new PowerFailure(`at operation ${this.operations}`);
  }
}
