/** Finds functions in a 64-bit ELF file. See elf(5). The file is the user's, so no size in it is trusted. */
import { closeSync, openSync, readSync } from 'node:fs';
import { longAt } from '../bytes.ts';

/** A place in the file. */
interface Extent {
  readonly offset: number;
  readonly size: number;
}

interface Loaded extends Extent {
  /** Unless the file is position-independent, this is where it lies in memory. */
  readonly address: number;
}

interface Section extends Loaded {
  readonly type: number;
  /** For a table of symbols: the section with their names. */
  readonly link: number;
}

const SHT = { SYMTAB: 2, DYNSYM: 11 } as const;
const SHN_UNDEF = 0;
const STT_FUNC = 2;
const [headerBytes, sectionBytes, symbolBytes] = [64, 64, 24];
const tableBytesMax = 2 ** 26;

/**
 * Those whose names start with one of the prefixes, which may end in a null byte. A stripped file has only the names that it exports.
 * Throws if it is unreadable or malformed.
 */
export function functionsIn(path: string, prefixes: readonly string[]): readonly Loaded[] {
  const file = openSync(path, 'r');
  try {
    const sections = sectionsOf(file);
    return sections
      .filter(({ type }) => type === SHT.DYNSYM || type === SHT.SYMTAB)
      .flatMap((table) => symbolsIn(read(file, table), read(file, sections[table.link]!), prefixes))
      .map((symbol) => {
        const section = sections[symbol.readUInt16LE(6)]!;
        const address = longAt(symbol, 8);
        return { address, offset: section.offset + address - section.address, size: longAt(symbol, 16) };
      });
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

/** The entries that define functions with such names. */
function symbolsIn(table: Buffer, nameBytes: Buffer, prefixes: readonly string[]): readonly Buffer[] {
  if (!prefixes.some((prefix) => nameBytes.includes(prefix))) return [];
  const names = nameBytes.toString('latin1');
  const symbols = [];
  for (let at = 0; at + symbolBytes <= table.length; at += symbolBytes) {
    const isFunction = (table[at + 4]! & 0xf) === STT_FUNC && table.readUInt16LE(at + 6) !== SHN_UNDEF;
    if (isFunction && prefixes.some((prefix) => names.startsWith(prefix, table.readUInt32LE(at))))
      symbols.push(table.subarray(at, at + symbolBytes));
  }
  return symbols;
}

function read(file: number, { offset, size }: Extent): Buffer {
  const bytes = Buffer.allocUnsafe(Math.min(size, tableBytesMax));
  return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, offset));
}
