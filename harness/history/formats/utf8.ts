/** Detects a stream's encoding from its first bytes and converts it to UTF-8, which all readers expect. */
import { encodingOf, type Encoding } from '../../text/encoding.ts';
import type { ByteSource } from './byteWindow.ts';
import { sourceOfTexts } from './lines.ts';

const chunkBytes = 1 << 16;
/** If this many bytes contain a carriage return but no line feed, assume that the file has no line feeds. */
const lineBytes = 1 << 16;
const lineFeed = 0x0a;
const carriageReturn = 0x0d;

/** Returns up to `count` bytes from the start of a stream, and a source that replays the whole stream. */
export function peeked(source: ByteSource, count: number): { head: Buffer; source: ByteSource } {
  const head = Buffer.allocUnsafe(count);
  let filled = 0;
  for (let more = -1; more !== 0 && filled < count; filled += more) more = source(head.subarray(filled));
  return { head: head.subarray(0, filled), source: sourceOf(head.subarray(0, filled), source) };
}

/** A stream of these bytes, and then those of `source`. */
export function sourceOf(bytes: Buffer, source: ByteSource = () => 0): ByteSource {
  let rest = bytes;
  return (into) => {
    if (rest.length === 0) return source(into);
    const count = rest.copy(into);
    rest = rest.subarray(count);
    // Fill the rest of the buffer too, because readers treat the first chunk as the head of the file.
    return count + (rest.length === 0 && count < into.length ? source(into.subarray(count)) : 0);
  };
}

/** Converts a stream to UTF-8, with no byte order mark and with lines ending in line feeds. */
export function asUtf8(given: ByteSource): ByteSource {
  const { head, source } = peeked(decoded(given), lineBytes);
  // Old spreadsheets end lines with a carriage return alone.
  if (!head.includes(carriageReturn) || head.includes(lineFeed)) return source;
  return (into) => {
    const count = source(into);
    for (let at = 0; at < count; at++) if (into[at] === carriageReturn) into[at] = lineFeed;
    return count;
  };
}

function decoded(given: ByteSource): ByteSource {
  const { head, source } = peeked(given, 4);
  const { name, markBytes } = encodingOf(head);
  if (name === 'utf-8' && markBytes === 0) return source;
  source(head.subarray(0, markBytes));
  return name === 'utf-8' ? source : transcoded(source, name);
}

function transcoded(source: ByteSource, encoding: Encoding['name']): ByteSource {
  const decoder = new TextDecoder(encoding, { ignoreBOM: true });
  const chunk = Buffer.alloc(chunkBytes);
  let isAtEnd = false;
  return sourceOfTexts(() => {
    let text = '';
    while (text === '' && !isAtEnd) {
      const count = source(chunk);
      isAtEnd = count === 0;
      text = decoder.decode(chunk.subarray(0, count), { stream: !isAtEnd });
    }
    return text;
  });
}
