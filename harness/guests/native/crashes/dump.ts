/** Copies what a stack trace needs from a thread that a signal is about to end. It only reads, so the run stays the same. */
import type { Thread } from '../kernel/tasks.ts';
import type { Mapping, Memory } from '../memory.ts';
import { coreFile, type Region } from '../x64/coreFile.ts';

/** An executable or library in memory. */
export interface Binary {
  /** A real path. */
  readonly path: string;
  readonly start: number;
  readonly end: number;
  /** What the loader added to the addresses in the file. */
  readonly bias: number;
}

export interface Dump {
  readonly core: Buffer;
  readonly binaries: readonly Binary[];
  /** The thread may be in the handler of an earlier fault. */
  readonly hasHandledFault: boolean;
}

const stackBytesMax = 8 * 2 ** 20;
const binariesMax = 200;
/** A function may keep this much below the stack pointer. */
const redZoneBytes = 128;
const elf = { magic: '\x7fELF', typeAt: 16, fixedAddressType: 2 } as const;

export function dumpOf({ tracee, faultStackAddress }: Thread): Dump {
  const { memory } = tracee;
  const mappings = memory.mappings();
  const hasHandledFault = faultStackAddress !== undefined;
  const stacks = [tracee.stackAddress, ...(hasHandledFault ? [faultStackAddress] : [])];
  const regions = stacks.flatMap((address) => stackFrom(address, memory, mappings) ?? []);
  return {
    core: coreFile(tracee.generalRegisters, regions),
    binaries: binariesIn(memory, mappings),
    hasHandledFault,
  };
}

/** After an overflow, the pointer is below its stack. */
function stackFrom(pointer: number, memory: Memory, mappings: readonly Mapping[]): Region | undefined {
  const stack = mappings.find(({ end, permissions }) => end > pointer && permissions.startsWith('rw'));
  if (stack === undefined) return undefined;
  const address = Math.max(stack.start, pointer - redZoneBytes);
  return { address, bytes: memory.readUpTo(address, Math.min(stack.end - address, stackBytesMax)) };
}

function binariesIn(memory: Memory, mappings: readonly Mapping[]): readonly Binary[] {
  const code = mappings.filter(({ name, permissions }) => name.startsWith('/') && permissions.includes('x'));
  return code.slice(0, binariesMax).flatMap(({ name: path, file, start, end }) => {
    const first = mappings.findLast((one) => one.file === file && one.offset === 0 && one.start <= start);
    if (first === undefined) return [];
    const header = memory.readUpTo(first.start, elf.typeAt + 1);
    if (!header.toString('latin1').startsWith(elf.magic)) return [];
    return [{ path, start, end, bias: header[elf.typeAt] === elf.fixedAddressType ? 0 : first.start }];
  });
}
