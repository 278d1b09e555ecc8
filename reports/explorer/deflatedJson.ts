/** Deflates an object's JSON piece by piece, so that neither its long arrays nor its text are ever whole in memory. */
import { constants, deflateRawSync } from 'node:zlib';

/** `T`, with any of its arrays produced on demand. */
export type Streamed<T> = {
  readonly [Field in keyof T]: T[Field] extends readonly (infer Item)[] ? Iterable<Item> : T[Field];
};

/** Deflate looks back 32 KB, so starting afresh this seldom costs little compression. In characters. */
const pieceLength = 1 << 20;
const itemsPerText = 1024;
const level = 4;
/** The zlib header for that level (RFC 1950). */
const header = Buffer.from([0x78, 0x5e]);

/**
 * A zlib stream of the JSON of `fields`, in which iterables are arrays. They are consumed in the order of the fields.
 * Gives up, and returns undefined, as soon as the result exceeds `bytesMax`.
 */
export function deflatedJson(fields: object, bytesMax: number): Uint8Array | undefined {
  const parts = [header];
  const trailer = Buffer.alloc(4);
  let [bytes, checksum, text] = [header.length + trailer.length, 1, ''];
  const flush = (finishFlush: number): void => {
    const piece = Buffer.from(text);
    const part = deflateRawSync(piece, { level, finishFlush });
    parts.push(part);
    [bytes, checksum, text] = [bytes + part.length, adler32(piece, checksum), ''];
  };
  for (const more of textsOf(fields)) {
    text += more;
    // A flush ends on a byte boundary without ending the stream, so the next piece can follow it.
    if (text.length >= pieceLength) flush(constants.Z_SYNC_FLUSH);
    if (bytes > bytesMax) return undefined;
  }
  flush(constants.Z_FINISH);
  trailer.writeUInt32BE(checksum);
  return bytes > bytesMax ? undefined : Buffer.concat([...parts, trailer]);
}

function* textsOf(fields: object): Generator<string> {
  yield '{';
  const entries = Object.entries(fields as Record<string, unknown>).filter(
    ([, value]) => value !== undefined,
  );
  for (const [at, [name, value]] of entries.entries()) {
    yield `${at === 0 ? '' : ','}${JSON.stringify(name)}:`;
    if (typeof value !== 'object' || value === null || !(Symbol.iterator in value)) {
      yield JSON.stringify(value);
      continue;
    }
    yield '[';
    let comma = '';
    for (const batch of batchesOf(value as Iterable<unknown>)) {
      yield comma + JSON.stringify(batch).slice(1, -1);
      comma = ',';
    }
    yield ']';
  }
  yield '}';
}

/** The items in arrays that are short, but not empty. */
export function* batchesOf<T>(items: Iterable<T>): Generator<readonly T[]> {
  let batch: T[] = [];
  for (const item of items) {
    if (batch.push(item) < itemsPerText) continue;
    yield batch;
    batch = [];
  }
  if (batch.length > 0) yield batch;
}

const adlerModulus = 65_521;

/** Continues the checksum that ends a zlib stream. */
function adler32(bytes: Uint8Array, before: number): number {
  let [sum, sumOfSums] = [before & 0xffff, before >>> 16];
  for (let at = 0; at < bytes.length; at++) {
    sum += bytes[at] as number;
    if (sum >= adlerModulus) sum -= adlerModulus;
    sumOfSums += sum;
    if (sumOfSums >= adlerModulus) sumOfSums -= adlerModulus;
  }
  return sumOfSums * 0x10000 + sum;
}
