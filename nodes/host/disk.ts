/**
 * The file operations that a journal needs. They are an interface, so that tests can substitute a disk that loses
 * unsynced data, fails, or stops in the middle of a write.
 */
import {
  closeSync,
  constants,
  fdatasync,
  fsync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';

export interface DiskFile {
  /** Writes all of `bytes` at this offset. They are visible immediately, but durable only after `sync`. */
  write(bytes: Uint8Array, at: number): void;
  truncate(lengthBytes: number): void;
  /** Resolves when everything written before is durable (fdatasync: data and length). */
  sync(): Promise<void>;
  close(): void;
}

/** One folder. Names are plain file names. */
export interface Disk {
  /** The whole file, or null when there is none. */
  read(name: string): Buffer | null;
  /** Opens a file for writing, and creates it if it is missing. `fresh` truncates it. */
  open(name: string, fresh: boolean): DiskFile;
  /** Atomically renames `from` to `to`. Durable only after `syncFolder`. */
  rename(from: string, to: string): void;
  syncFolder(): Promise<void>;
}

/** A folder of the real file system, created if it is missing. */
export function folderDisk(folder: string): Disk {
  mkdirSync(folder, { recursive: true });
  return {
    read: (name) => readOrNull(join(folder, name)),
    open: (name, fresh) => openFile(join(folder, name), fresh),
    rename: (from, to) => renameSync(join(folder, from), join(folder, to)),
    syncFolder: () => syncPath(folder),
  };
}

function readOrNull(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}

function openFile(path: string, fresh: boolean): DiskFile {
  // No string flag fits: `a` ignores write offsets on Linux, and `r+` does not create a missing file.
  const flags = constants.O_RDWR | constants.O_CREAT | (fresh ? constants.O_TRUNC : 0);
  const file = openSync(path, flags, 0o644);
  return {
    write(bytes, at) {
      for (let done = 0; done < bytes.length;) {
        done += writeSync(file, bytes, done, bytes.length - done, at + done);
      }
    },
    truncate: (lengthBytes) => ftruncateSync(file, lengthBytes),
    sync: () => promisified((done) => fdatasync(file, done)),
    close: () => closeSync(file),
  };
}

async function syncPath(path: string): Promise<void> {
  const folder = openSync(path, 'r');
  try {
    await promisified((done) => fsync(folder, done));
  } finally {
    closeSync(folder);
  }
}

function promisified(call: (done: (error: Error | null) => void) => void): Promise<void> {
  return new Promise((resolve, reject) => call((error) => (error ? reject(error) : resolve())));
}
