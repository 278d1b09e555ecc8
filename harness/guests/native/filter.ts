/** The seccomp filter, which stops a thread at every system call that the table does not mark as unobserved. */
import { ints } from './bytes.ts';
import { processor } from './x64/layouts.ts';

const BPF = { LOAD: 0x20, JUMP_IF_EQUAL: 0x15, RETURN: 0x06 } as const;
const SECCOMP_RET = { KILL_PROCESS: 0x80000000, TRACE: 0x7ff00000, ALLOW: 0x7fff0000 } as const;
/** Offsets in `struct seccomp_data`. */
const field = { number: 0, processor: 4 } as const;

export const instructionBytes = 8;

export function filterAllowing(numbers: readonly number[]): Buffer {
  return Buffer.concat([
    instruction(BPF.LOAD, field.processor),
    instruction(BPF.JUMP_IF_EQUAL, processor.audit, 1),
    instruction(BPF.RETURN, SECCOMP_RET.KILL_PROCESS),
    instruction(BPF.LOAD, field.number),
    ...numbers.map((number, at) => instruction(BPF.JUMP_IF_EQUAL, number, numbers.length - at)),
    instruction(BPF.RETURN, SECCOMP_RET.TRACE),
    instruction(BPF.RETURN, SECCOMP_RET.ALLOW),
  ]);
}

function instruction(code: number, operand: number, skipped = 0): Buffer {
  return ints(code | (skipped << 16), operand);
}
