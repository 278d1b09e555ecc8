/** The header compression of HTTP/2 (RFC 7541). Names and values have one character per byte. Pure. */
import { decodeHuffman } from './huffman.ts';

export type Header = readonly [name: string, value: string];

/** Appendix A. */
const staticTable: readonly Header[] =
  `:authority|:method=GET|:method=POST|:path=/|:path=/index.html|:scheme=http
  :scheme=https|:status=200|:status=204|:status=206|:status=304|:status=400|:status=404|:status=500|accept-charset
  accept-encoding=gzip, deflate|accept-language|accept-ranges|accept|access-control-allow-origin|age|allow
  authorization|cache-control|content-disposition|content-encoding|content-language|content-length|content-location
  content-range|content-type|cookie|date|etag|expect|expires|from|host|if-match|if-modified-since|if-none-match
  if-range|if-unmodified-since|last-modified|link|location|max-forwards|proxy-authenticate|proxy-authorization|range
  referer|refresh|retry-after|server|set-cookie|strict-transport-security|transfer-encoding|user-agent|vary|via
  www-authenticate`
    .split(/\||\n */)
    .map((entry) => {
      const [name = '', value = ''] = entry.split('=');
      return [name, value];
    });

/** What an entry counts for besides its text (§4.1). */
const entryOverhead = 32;

/** Writes literals only, so that the encoder has no state. */
export function encodeHeaders(headers: readonly Header[]): Buffer {
  return Buffer.from(
    headers.map(([name, value]) => `\0${literal(name)}${literal(value)}`).join(''),
    'latin1',
  );
}

function literal(text: string): string {
  if (text.length < 127) return String.fromCharCode(text.length) + text;
  const bytes = [127];
  let rest = text.length - 127;
  for (; rest >= 128; rest >>= 7) bytes.push(128 | (rest & 127));
  return String.fromCharCode(...bytes, rest) + text;
}

/** Decodes the header blocks of one direction of a connection, in order. */
export class HeaderDecoder {
  /** The newest first. */
  private readonly table: Header[] = [];
  private size = 0;
  private capacity = 4096;

  /** Throws RangeError if the block is malformed. */
  decode(bytes: Buffer): Header[] {
    const block = new Block(bytes);
    const headers: Header[] = [];
    while (block.at < bytes.length) {
      const first = bytes.readUInt8(block.at);
      if (first >= 0x80) headers.push(this.entry(block.integer(7)));
      else if (first >> 5 === 1) {
        this.capacity = block.integer(5);
        this.evict();
      } else {
        const isKept = first >= 0x40;
        const index = block.integer(isKept ? 6 : 4);
        const header: Header = [index === 0 ? block.text() : this.entry(index)[0], block.text()];
        headers.push(header);
        if (isKept) this.keep(header);
      }
    }
    return headers;
  }

  private entry(index: number): Header {
    const header = staticTable[index - 1] ?? this.table[index - 1 - staticTable.length];
    if (header === undefined) throw new RangeError(`there is no header with index ${index}`);
    return header;
  }

  private keep(header: Header): void {
    this.table.unshift(header);
    this.size += sizeOf(header);
    this.evict();
  }

  private evict(): void {
    while (this.size > this.capacity) this.size -= sizeOf(this.table.pop() as Header);
  }
}

function sizeOf([name, value]: Header): number {
  return name.length + value.length + entryOverhead;
}

/** Reads the primitive types of §5. */
class Block {
  at = 0;
  private readonly bytes: Buffer;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  integer(prefixBits: number): number {
    const mask = (1 << prefixBits) - 1;
    let value = this.bytes.readUInt8(this.at++) & mask;
    if (value < mask) return value;
    for (let weight = 1; weight < 2 ** 32; weight *= 128) {
      const byte = this.bytes.readUInt8(this.at++);
      value += (byte & 127) * weight;
      if (byte < 128) return value;
    }
    throw new RangeError('a header has an integer that is too large');
  }

  text(): string {
    const isCompressed = this.bytes.readUInt8(this.at) >= 0x80;
    const length = this.integer(7);
    const text = this.bytes.subarray(this.at, (this.at += length));
    if (text.length < length) throw new RangeError('a header is cut short');
    return isCompressed ? decodeHuffman(text) : text.toString('latin1');
  }
}
