/** A stream of text in any encoding that its first bytes tell of, as UTF-8: what every reader works on. */
import { encodingOf, type Encoding } from '../../contract/encoding.ts';
import type { ByteSource } from './byteWindow.ts';

const pieceBytes = 1 << 16;
/** Where no line feed is in so many bytes, but a carriage return, there will be none. */
const lineBytes = 1 << 16;
const lineFeed = 0x0a;
const carriageReturn = 0x0d;

/** The first bytes of a stream, as many as there are up to `count`, and the stream from its beginning. */
export function peeked(source: ByteSource, count: number): { head: Buffer; source: ByteSource } {
  const head = Buffer.allocUnsafe(count);
  let filled = 0;
  for (let more = -1; more !== 0 && filled < count; filled += more) more = source(head.subarray(filled));
  return { head: head.subarray(0, filled), source: following(head.subarray(0, filled), source) };
}

/** Some bytes, then a stream. */
function following(bytes: Buffer, source: ByteSource): ByteSource {
  let rest = bytes;
  return (into) => {
    if (rest.length === 0) return source(into);
    const count = rest.copy(into);
    rest = rest.subarray(count);
    // Readers take the first piece of a stream for its head.
    return count + (rest.length === 0 && count < into.length ? source(into.subarray(count)) : 0);
  };
}

/** The same text as UTF-8, without a byte order mark, its lines ended by line feeds. */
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
  const piece = Buffer.alloc(pieceBytes);
  let rest = Buffer.alloc(0);
  let isAtEnd = false;
  return (into) => {
    while (rest.length === 0 && !isAtEnd) {
      const count = source(piece);
      isAtEnd = count === 0;
      rest = Buffer.from(decoder.decode(piece.subarray(0, count), { stream: !isAtEnd }));
    }
    const count = rest.copy(into);
    rest = rest.subarray(count);
    return count;
  };
}
