/** The processor's four debug registers, in one thread. Each raises SIGTRAP before an instruction, or after a write. */
import { hostCall } from '../tracer.ts';

const PTRACE = { PEEKUSER: 3, POKEUSER: 6 } as const;
/** Offsets in `struct user`. */
const offset = { address: 848, status: 896, control: 904 } as const;
/** A register's four bits in the control register, by the number of bytes whose writes it watches. */
const writeConditions: Readonly<Record<number, number>> = { 1: 0b0001, 2: 0b0101, 4: 0b1101, 8: 0b1001 };

export const breakpointsMax = 4;

export interface HardwareBreakpoint {
  readonly address: number;
  /** Makes it a watchpoint. */
  readonly watchedBytes?: number;
}

export class DebugRegisters {
  private readonly tid: number;
  /** What the registers hold, whether or not they are enabled. */
  private readonly addresses: number[] = [];
  private control = 0;

  constructor(tid: number) {
    this.tid = tid;
  }

  set(places: readonly HardwareBreakpoint[]): void {
    let control = 0;
    for (const [at, { address, watchedBytes }] of places.entries()) {
      if (this.addresses[at] !== address) {
        // Linux would check the new address against the old length.
        this.setControl(0);
        hostCall('ptrace', PTRACE.POKEUSER, this.tid, offset.address + 8 * at, address);
        this.addresses[at] = address;
      }
      control |= 1 << (2 * at);
      if (watchedBytes !== undefined) control |= writeConditions[watchedBytes]! << (16 + 4 * at);
    }
    this.setControl(control >>> 0);
  }

  /** The addresses behind the latest trap of a debug register or a single step. */
  hits(): readonly number[] {
    const status = Buffer.alloc(8);
    hostCall('ptrace', PTRACE.PEEKUSER, this.tid, offset.status, status);
    return this.addresses.filter((_, at) => (status[0]! & (1 << at)) !== 0);
  }

  private setControl(control: number): void {
    if (control !== this.control) hostCall('ptrace', PTRACE.POKEUSER, this.tid, offset.control, control);
    this.control = control;
  }
}

/** Covers a range with aligned pieces, each of which fits one register. Gives up once there are too many. */
export function watchpointsFor(start: number, length: number): readonly HardwareBreakpoint[] {
  const pieces = [];
  const end = start + length;
  for (let address = start; address < end && pieces.length <= breakpointsMax;) {
    const watchedBytes = [8, 4, 2, 1].find((size) => address % size === 0 && address + size <= end)!;
    pieces.push({ address, watchedBytes });
    address += watchedBytes;
  }
  return pieces;
}
