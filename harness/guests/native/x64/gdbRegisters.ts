/** A thread's registers in the order that gdb expects without a list of its own: see `maint print remote-registers`. */
import { padded } from '../bytes.ts';
import type { Tracee } from './tracee.ts';

export const targetDescription =
  '<target><architecture>i386:x86-64</architecture><osabi>GNU/Linux</osabi></target>';

/** Positions in `struct user_regs_struct`: rax to r15, and rip. */
const integers = [10, 5, 11, 12, 13, 14, 4, 19, 9, 8, 7, 6, 3, 2, 1, 0, 16];
/** eflags, cs, ss, ds, es, fs and gs. */
const flagsAndSegments = [18, 17, 20, 23, 24, 25, 26];
/** orig_rax, fs_base and gs_base. */
const ofLinux = [15, 21, 22];
/** By gdb's numbers. */
const frameRegisters = { rbp: 6, rsp: 7, rip: 16 } as const;
/** Offsets in `struct user_fpregs_struct`. */
const floatField = { control: 0, status: 2, mxcsr: 24, stack: 32, vectors: 160 } as const;
/** The x87's tags and its last instruction, which are reported as unavailable. */
const omittedBytes = 24;

/** The reply to a `g` packet. */
export function encodeRegisters({ generalRegisters, floatRegisters }: Tracee): string {
  const general = (at: number, length: number): string =>
    generalRegisters.toString('hex', 8 * at, 8 * at + length);
  const float = (offset: number, length: number, widened = length): string =>
    padded(floatRegisters.subarray(offset, offset + length), widened).toString('hex');
  return [
    ...integers.map((at) => general(at, 8)),
    ...flagsAndSegments.map((at) => general(at, 4)),
    ...Array.from({ length: 8 }, (_, at) => float(floatField.stack + 16 * at, 10)),
    float(floatField.control, 2, 4),
    float(floatField.status, 2, 4),
    'xx'.repeat(omittedBytes),
    float(floatField.vectors, 16 * 16),
    float(floatField.mxcsr, 4),
    ...ofLinux.map((at) => general(at, 8)),
  ].join('');
}

/** Replaces a register in such a reply. Undefined unless it is one of those that select a stack frame. */
export function withFrameRegister(encoded: string, number: number, value: string): string | undefined {
  if (!Object.values<number>(frameRegisters).includes(number)) return undefined;
  return encoded.slice(0, 16 * number) + value + encoded.slice(16 * (number + 1));
}
