/** The calls on a node's files that a failing disk can make fail (simulator/failingDisk.ts). */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { has } from '../bytes.ts';
import { statsOfDescriptor, type DiskFile } from '../disk/disk.ts';
import { errno } from '../errors.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { nameOfCall } from '../x64/callNumbers.ts';
import { O } from '../x64/layouts.ts';
import type { Caller } from './call.ts';
import { unlessFull } from './locations.ts';

const nameOf = ({ location }: DiskFile): string => basename(location.path);

/** The result of a read that fails. */
export function failedRead({ machine, disk }: Kernel, file: DiskFile): number | undefined {
  const isSynced = file.location.origin === 'own' && disk.files.durable?.histories.has(file.inode.realNumber);
  return isSynced && machine.diskErrorOf?.('read', nameOf(file)) ? -errno.EIO : undefined;
}

/** For `DurableFiles.fsync`. */
export function failsSync(
  { machine: { diskErrorOf } }: Kernel,
  file: DiskFile | null,
): (() => boolean) | undefined {
  return file && diskErrorOf ? () => diskErrorOf('sync', nameOf(file)) !== undefined : undefined;
}

/** The result of the current call if it is a write in a run whose calls can fail. Otherwise it has yet to be performed. */
export function performWrite(caller: Caller, file: DiskFile): number | undefined {
  const { kernel, process, tracee, memory } = caller;
  const { diskErrorOf } = kernel.machine;
  const name = diskErrorOf && file.location.origin === 'own' ? nameOfCall(tracee.callNumber) : '';
  if (diskErrorOf === undefined || !/^p?write/.test(name)) return undefined;
  const fd = tracee.intArgument(0);
  const [address, count, offset] = [tracee.longArgument(1), tracee.longArgument(2), tracee.longArgument(3)];
  const isVector = name.includes('writev');
  const lengths = isVector
    ? Array.from({ length: count }, (_, at) => memory.long(address + 16 * at + 8))
    : [count];
  const length = lengths.reduce((sum, one) => sum + one, 0);
  const size = Number(statsOfDescriptor(process.pid, fd).size);
  const info = readFileSync(`/proc/${process.pid}/fdinfo/${fd}`, 'latin1');
  const [, position, flags] = /^pos:\s*(\d+)\s+flags:\s*(\d+)/.exec(info)!;
  const given = name.startsWith('p') && offset >= 0 ? offset : Number(position);
  const at = has(parseInt(flags!, 8), O.APPEND) ? size : given;
  const error = diskErrorOf(at + length > size ? 'growth' : 'write', nameOf(file));
  if (error === 'EIO') return -errno.EIO;
  if (error === 'ENOSPC' || (error === 'short' && (isVector || count < 2))) return -errno.ENOSPC;
  const written = unlessFull(
    caller,
    tracee.perform(error === 'short' ? [undefined, undefined, count >> 1] : []),
  );
  if (written > 0)
    kernel.disk.files.durable?.histories.get(file.inode.realNumber)?.onChange(at, at + written);
  return written;
}
