/**
 * The breakpoints and watchpoints that gdb has asked for. A breakpoint is in the program's code only while a thread runs, so
 * gdb, the simulator and a forked child all see the original bytes.
 */
import { closeSync, openSync } from 'node:fs';
import { hostCall } from '../tracer.ts';
import { breakpointsMax, watchpointsFor, type HardwareBreakpoint } from '../x64/debugRegisters.ts';
import { trapInstruction, type Tracee } from '../x64/tracee.ts';

export class Breakpoints {
  readonly addresses = new Set<number>();
  private readonly watchedRanges = new Map<string, readonly HardwareBreakpoint[]>();

  get watchpoints(): readonly HardwareBreakpoint[] {
    return [...this.watchedRanges.values()].flat();
  }

  /** Returns false if the processor has too few registers left. */
  watch(address: number, length: number): boolean {
    const pieces = watchpointsFor(address, length);
    if (this.watchpoints.length + pieces.length > breakpointsMax) return false;
    this.watchedRanges.set(`${address}+${length}`, pieces);
    return true;
  }

  unwatch(address: number, length: number): void {
    this.watchedRanges.delete(`${address}+${length}`);
  }

  clear(): void {
    this.addresses.clear();
    this.watchedRanges.clear();
  }

  whileInserted<T>({ pid, memory }: Tracee, run: () => T): T {
    const { length } = trapInstruction;
    const originals = [...this.addresses].map((address) => ({
      address,
      code: memory.readUpTo(address, length),
    }));
    // Unlike `Memory`, this file can write to pages that are read-only.
    const file = openSync(`/proc/${pid}/mem`, 'r+');
    try {
      for (const { address, code } of originals)
        hostCall('pwrite64', file, trapInstruction, code.length, address);
      return run();
    } finally {
      // The thread may have mapped something else there.
      for (const { address, code } of originals)
        if (memory.readUpTo(address, length).equals(trapInstruction))
          hostCall('pwrite64', file, code, code.length, address);
      closeSync(file);
    }
  }
}
