/** A slow, obvious model of a disk: every file remembers each content that it has had since its last sync. */
import assert from 'node:assert/strict';
import type { Prng } from '../../../../harness/base/prng.ts';
import type { Damage } from '../../../../harness/contract/runtime.ts';

const names = ['a', 'b', 'c', 'd'];
const appends = ['write', 'writev', 'pwrite', 'pwritev'];
const writes = [...appends, 'pwritev-dsync', 'sendfile', 'copy', 'splice'];
const syncs = ['fsync', 'fdatasync'];
const others = [
  'mmap',
  'msync',
  'ftruncate',
  'truncate',
  'fallocate',
  'rename',
  'link',
  'unlink',
  'sync-range',
];

/** As operations.py reads it. */
export interface Operation {
  readonly call: string;
  readonly name: string;
  readonly to: string;
  readonly flag: string;
  readonly via: string;
  readonly at: number;
  readonly length: number;
  readonly byte: number;
}

interface File {
  now: Buffer;
  /** The first is the synced content. */
  versions: Buffer[];
  /** Whether a `cut` must undo everything. Otherwise some change may survive. */
  isExact: boolean;
}

export class Model {
  readonly files = new Map<string, File>();

  /** Picks an operation that will succeed, and applies it to the model. */
  next(prng: Prng): Operation {
    const [name, to] = prng.shuffle(names) as [string, string];
    const call = prng.pick(prng.pick([writes, writes, writes, others, others, syncs]));
    const flags = [
      'O_TRUNC',
      'O_SYNC',
      'O_DSYNC',
      ...(appends.includes(call) ? ['O_APPEND', 'O_APPEND'] : []),
    ];
    const operation = {
      ...{ call, name, to, flag: prng.chance(0.3) ? prng.pick(flags) : 'O_RDWR' },
      ...{ via: prng.pick(['fd', 'fd', 'fd', 'dup', 'fork']), byte: prng.int(1, 256) },
      ...{ at: prng.int(0, 10_000), length: prng.int(1, prng.pick([20, 6_000])) },
    };
    if (!this.allows(operation)) return this.next(prng);
    this.apply(operation);
    return operation;
  }

  /** Checks what a power loss left of a file. */
  check(name: string, found: Buffer, damage: Damage): void {
    const { versions, isExact } = this.fileNamed(name);
    const sizes = versions.map(({ length }) => length);
    assert.ok(
      found.length >= Math.min(...sizes) && found.length <= Math.max(...sizes),
      `the size of ${name}`,
    );
    const wrongAt = found.findIndex((byte, at) => {
      const isUnsynced = versions.some((version) => version[at] !== versions[0]?.[at]);
      return !versions.some((version) => (version[at] ?? 0) === byte) && !(damage === 'flip' && isUnsynced);
    });
    assert.equal(wrongAt, -1, `${name} has a byte that it has not had since its last sync`);
    if (damage === 'cut' && isExact)
      assert.ok(versions[0]?.subarray(0, Math.min(...sizes)).equals(found), `${name} kept an unsynced write`);
  }

  /** Makes this the synced content. */
  settle(name: string, content: Buffer): void {
    Object.assign(this.fileNamed(name), { now: content, versions: [content], isExact: true });
  }

  private allows({ call, name, to, flag, at, length }: Operation): boolean {
    const file = this.files.get(name);
    if (call === 'mmap' || call === 'msync')
      return flag === 'O_RDWR' && at + length <= (file?.now.length ?? 0);
    if (call === 'link') return file !== undefined && !this.files.has(to);
    if (call === 'rename') return file !== undefined && file !== this.files.get(to);
    return call !== 'unlink' || file !== undefined;
  }

  private apply({ call, name, to, flag, at, length, byte }: Operation): void {
    const file = this.fileNamed(name);
    if (call === 'rename' || call === 'link') this.files.set(to, file);
    if (call === 'rename' || call === 'unlink') this.files.delete(name);
    if (['rename', 'link', 'unlink'].includes(call)) return;
    if (flag === 'O_TRUNC') resize(file, 0);
    if (call === 'sync-range') return;
    if (call.endsWith('truncate')) resize(file, at);
    else if (!syncs.includes(call)) {
      const from = flag === 'O_APPEND' ? file.now.length : at;
      resize(file, Math.max(file.now.length, from + length));
      if (call !== 'fallocate') file.now.fill(byte, from, from + length);
    }
    if (call === 'mmap' || call === 'truncate') file.isExact = false;
    if (call === 'msync') for (const other of this.files.values()) other.isExact = false;
    const isSynchronous = flag.endsWith('SYNC') && call !== 'truncate';
    if (isSynchronous || [...syncs, 'msync', 'pwritev-dsync'].includes(call)) this.settle(name, file.now);
  }

  private fileNamed(name: string): File {
    const file = this.files.get(name) ?? { now: Buffer.alloc(0), versions: [Buffer.alloc(0)], isExact: true };
    this.files.set(name, file);
    return file;
  }
}

/** Adds a version. */
function resize(file: File, size: number): void {
  file.now = Buffer.concat([file.now, Buffer.alloc(size)], size);
  file.versions.push(file.now);
}
