/**
 * Keeps machine code between processes. It runs outside any sandbox, so an entry counts only if it is intact and no other user but
 * root can have written it. If the folder is read-only, entries last as long as the process, and a kill leaves nothing behind.
 */
import { createHash, randomUUID } from 'node:crypto';
import {
  closeSync,
  fstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';

/** A file starts with the checksum of its key and its content. */
const checksumBytes = 32;
const writableByOthers = 0o022;

export class BinaryCache {
  private readonly folder: string;
  private readonly entries = new Map<string, Promise<Buffer>>();

  constructor(folder: string) {
    this.folder = folder;
  }

  /** `key` is a file name. A failure of `make` is not kept. */
  get(key: string, make: () => Promise<Buffer>): Promise<Buffer> {
    const entry = this.entries.get(key) ?? this.readOrMake(key, make);
    this.entries.set(key, entry);
    entry.catch(() => this.entries.delete(key));
    return entry;
  }

  private async readOrMake(key: string, make: () => Promise<Buffer>): Promise<Buffer> {
    const kept = orElse(() => this.read(key), undefined);
    if (kept !== undefined) return kept;
    const content = await make();
    orElse(() => this.write(key, content), undefined);
    return content;
  }

  private read(key: string): Buffer | undefined {
    const descriptor = openSync(join(this.folder, key), 'r');
    try {
      const { uid, mode } = fstatSync(descriptor);
      const isOwnerTrusted = uid === 0 || uid === process.geteuid?.();
      if (!isOwnerTrusted || (mode & writableByOthers) !== 0) return undefined;
      const bytes = readFileSync(descriptor);
      const content = bytes.subarray(checksumBytes);
      return checksumOf(key, content).equals(bytes.subarray(0, checksumBytes)) ? content : undefined;
    } finally {
      closeSync(descriptor);
    }
  }

  /** Atomic, since several processes may write the same entry. */
  private write(key: string, content: Buffer): void {
    mkdirSync(this.folder, { recursive: true });
    const unfinished = join(this.folder, randomUUID());
    try {
      writeFileSync(unfinished, Buffer.concat([checksumOf(key, content), content]), { mode: 0o644 });
      renameSync(unfinished, join(this.folder, key));
    } finally {
      rmSync(unfinished, { force: true });
    }
  }
}

function checksumOf(key: string, content: Buffer): Buffer {
  return createHash('sha256').update(key).update(content).digest();
}
