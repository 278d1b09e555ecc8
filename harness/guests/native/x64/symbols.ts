/** Finds a function in a 64-bit ELF file. See elf(5). The file is the user's, so no size in it is trusted. */
import { closeSync, openSync, readSync } from 'node:fs';
import { longAt } from '../bytes.ts';

/** A place in the file. */
export interface Extent {
  readonly offset: number;
  readonly size: number;
}

interface Section extends Extent {
  readonly type: number;
  readonly address: number;
  /** For a table of symbols: the section with their names. */
  readonly link: number;
}

const SHT = { SYMTAB: 2, DYNSYM: 11 } as const;
const SHN_UNDEF = 0;
const [headerBytes, sectionBytes, symbolBytes] = [64, 64, 24];
const tableBytesMax = 2 ** 26;

/** Undefined if the file does not define it, or has been stripped of its name. Throws if it is unreadable or malformed. */
export function functionIn(path: string, name: string): Extent | undefined {
  const file = openSync(path, 'r');
  try {
    const sections = sectionsOf(file);
    for (const table of sections.filter(({ type }) => type === SHT.DYNSYM || type === SHT.SYMTAB)) {
      const nameAt = read(file, sections[table.link]!).indexOf(`${name}\0`);
      const symbol = nameAt < 0 ? undefined : symbolIn(read(file, table), nameAt);
      if (symbol === undefined) continue;
      const { offset, address } = sections[symbol.readUInt16LE(6)]!;
      return { offset: offset + longAt(symbol, 8) - address, size: longAt(symbol, 16) };
    }
    return undefined;
  } finally {
    closeSync(file);
  }
}

function sectionsOf(file: number): readonly Section[] {
  const header = read(file, { offset: 0, size: headerBytes });
  if (header.toString('latin1', 0, 5) !== '\x7fELF\x02') return [];
  const count = header.readUInt16LE(60);
  const table = read(file, { offset: longAt(header, 40), size: count * sectionBytes });
  return Array.from({ length: count }, (_, index) => {
    const entry = table.subarray(index * sectionBytes);
    return {
      type: entry.readUInt32LE(4),
      address: longAt(entry, 16),
      offset: longAt(entry, 24),
      size: longAt(entry, 32),
      link: entry.readUInt32LE(40),
    };
  });
}

/** The entry that defines the name at this offset. */
function symbolIn(table: Buffer, nameAt: number): Buffer | undefined {
  for (let at = 0; at + symbolBytes <= table.length; at += symbolBytes)
    if (table.readUInt32LE(at) === nameAt && table.readUInt16LE(at + 6) !== SHN_UNDEF)
      return table.subarray(at, at + symbolBytes);
  return undefined;
}

function read(file: number, { offset, size }: Extent): Buffer {
  const bytes = Buffer.allocUnsafe(Math.min(size, tableBytesMax));
  return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, offset));
}
