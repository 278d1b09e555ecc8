/**
 * System V shared memory, as far as PostgreSQL uses it: one process attaches a segment, and its children inherit it. No real
 * segment is made, so none can outlive the node's incarnation or be seen by another node.
 */
import { has } from '../bytes.ts';
import { errno, refuseCall, requireFlags } from '../errors.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { call, int, long, pointer, type Calls } from './call.ts';

const IPC = { PRIVATE: 0, RMID: 0, CREAT: 0o1000, EXCL: 0o2000 } as const;
const permissionBits = 0o777;
const PROT_READ_WRITE = 3;
const MAP_SHARED_ANONYMOUS = 0x21;

interface Segment {
  /** Undefined once it has been removed. */
  key: number | undefined;
  readonly size: number;
  address?: number;
}

/** The index of a segment is its id. */
const segmentsOfNodes = new WeakMap<Kernel, Segment[]>();

function segmentsOf(kernel: Kernel): Segment[] {
  if (!segmentsOfNodes.has(kernel)) segmentsOfNodes.set(kernel, []);
  return segmentsOfNodes.get(kernel)!;
}

export const segmentCalls: Calls = {
  shmget: call([int, long, int], ({ kernel }, key, size, flags) => {
    requireFlags('shmget', flags, IPC.CREAT | IPC.EXCL | permissionBits);
    const segments = segmentsOf(kernel);
    const id = key === IPC.PRIVATE ? -1 : segments.findIndex((one) => one.key === key);
    if (id >= 0) {
      if (has(flags, IPC.CREAT) && has(flags, IPC.EXCL)) return -errno.EEXIST;
      return size > segments[id]!.size ? -errno.EINVAL : id;
    }
    if (key !== IPC.PRIVATE && !has(flags, IPC.CREAT)) return -errno.ENOENT;
    return size > 0 ? segments.push({ key, size }) - 1 : -errno.EINVAL;
  }),
  shmat: call([int, pointer, int], ({ kernel, tracee }, id, address, flags) => {
    requireFlags('shmat', flags, 0);
    const segment = segmentsOf(kernel)[id];
    if (segment === undefined) return -errno.EINVAL;
    if (address !== 0 || segment.address !== undefined) refuseCall('shmat');
    segment.address = tracee.perform([0, segment.size, PROT_READ_WRITE, MAP_SHARED_ANONYMOUS, -1, 0], 'mmap');
    return segment.address;
  }),
  shmdt: call([pointer], ({ kernel, tracee }, address) => {
    const segment = segmentsOf(kernel).findLast((one) => one.address === address);
    return segment ? tracee.perform([address, segment.size], 'munmap') : -errno.EINVAL;
  }),
  shmctl: call([int, int], ({ kernel }, id, command) => {
    const segment = segmentsOf(kernel)[id];
    if (segment?.key === undefined) return -errno.EINVAL;
    if (command !== IPC.RMID) refuseCall('shmctl', command);
    segment.key = undefined;
    return 0;
  }),
};
