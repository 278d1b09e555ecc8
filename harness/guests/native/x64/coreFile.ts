/** The smallest ELF core file from which gdb unwinds a stack: one thread's registers, and some memory. See elf(5). */
import { ints, longs, padded } from '../bytes.ts';

export interface Region {
  readonly address: number;
  readonly bytes: Buffer;
}

const headerBytes = 64;
const segmentHeaderBytes = 56;
const [ET_CORE, EM_X86_64, EV_CURRENT, NT_PRSTATUS, PF_R] = [4, 62, 1, 1, 4];
const PT = { LOAD: 1, NOTE: 4 } as const;
/** Offsets in `struct elf_prstatus`, and its size. */
const prstatus = { pid: 32, registers: 112, bytes: 336 } as const;

/** `registers` is a `struct user_regs_struct`. */
export function coreFile(registers: Buffer, regions: readonly Region[]): Buffer {
  const segments = [
    { type: PT.NOTE, address: 0, bytes: statusNote(registers) },
    ...regions.map((region) => ({ type: PT.LOAD, ...region })),
  ];
  const headers = [fileHeader(segments.length)];
  let offset = headerBytes + segments.length * segmentHeaderBytes;
  for (const { type, address, bytes } of segments) {
    headers.push(ints(type, PF_R), longs(offset, address, 0, bytes.length, bytes.length, 1));
    offset += bytes.length;
  }
  return Buffer.concat([...headers, ...segments.map(({ bytes }) => bytes)]);
}

function fileHeader(segmentCount: number): Buffer {
  // 64 bits, little-endian, version 1, Linux.
  const identity = padded(Buffer.from('\x7fELF\x02\x01\x01\x03'), 16);
  return Buffer.concat([
    identity,
    shorts(ET_CORE, EM_X86_64),
    ints(EV_CURRENT),
    longs(0, headerBytes, 0),
    ints(0),
    shorts(headerBytes, segmentHeaderBytes, segmentCount, 0, 0, 0),
  ]);
}

function statusNote(registers: Buffer): Buffer {
  const owner = Buffer.from('CORE\0');
  const status = Buffer.alloc(prstatus.bytes);
  status.writeInt32LE(1, prstatus.pid);
  registers.copy(status, prstatus.registers);
  return Buffer.concat([ints(owner.length, status.length, NT_PRSTATUS), padded(owner, 8), status]);
}

function shorts(...values: readonly number[]): Buffer {
  return Buffer.from(Uint16Array.from(values).buffer);
}
