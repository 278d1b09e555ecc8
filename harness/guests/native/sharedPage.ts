/** The memory that the processes of one node share with the simulator: the vDSO, the clock, and substituted arguments. */
import { ftruncateSync } from 'node:fs';
import { errno, fail } from './errors.ts';
import { hostCall, tracer } from './tracer.ts';
import { sharedAddress } from './x64/layouts.ts';

export const sharedLayout = {
  clockAt: 0x4000,
  slotsAt: 0x5000,
  slotBytes: 0x1000,
  bytes: 0x7000,
  /** Each process keeps it open for its next `execve`, just beyond the descriptors that it may use. */
  descriptor: 4095,
} as const;

const closeOnExecAndSealable = 3;
const F_ADD_SEALS = 1033;
/** F_SEAL_SEAL, F_SEAL_SHRINK and F_SEAL_GROW. Reading a page that a program had cut off would kill this process. */
const fixedSize = 7;

/** Pages are never unmapped, so they are reused. */
const unused: SharedPage[] = [];

export class SharedPage {
  readonly descriptor = hostCall('memfd_create', Buffer.from('ordeal\0'), closeOnExecAndSealable);
  /** The `struct clock_page` of x64/vdso.c. */
  readonly clock: Float64Array;
  private readonly bytes: Buffer;

  private constructor() {
    ftruncateSync(this.descriptor, sharedLayout.bytes);
    hostCall('fcntl', this.descriptor, F_ADD_SEALS, fixedSize);
    const memory = tracer.map(this.descriptor, sharedLayout.bytes);
    if (memory === undefined) throw new Error('cannot map the clock page');
    this.bytes = Buffer.from(memory);
    this.clock = new Float64Array(memory, sharedLayout.clockAt, 3);
  }

  static take(vdso: Buffer): SharedPage {
    const page = unused.pop() ?? new SharedPage();
    page.bytes.fill(0).subarray(0, sharedLayout.clockAt).set(vdso);
    return page;
  }

  /** The node's processes must have ended. */
  release(): void {
    unused.push(this);
  }

  /** Returns the address at which the node finds `value`, until the slot is used again. */
  pass(value: Buffer | string, slot: 0 | 1 = 0): number {
    const bytes = typeof value === 'string' ? Buffer.from(`${value}\0`) : value;
    if (bytes.length > sharedLayout.slotBytes) fail(errno.ENAMETOOLONG);
    const at = sharedLayout.slotsAt + slot * sharedLayout.slotBytes;
    this.bytes.set(bytes, at);
    return sharedAddress + at;
  }
}
