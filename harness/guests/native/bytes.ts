/** The integers and times of C structures on 64-bit, little-endian Linux. A `long` is exact up to 2^53. */

export function longAt(bytes: Buffer, at = 0): number {
  return bytes.readUInt32LE(at) + bytes.readInt32LE(at + 4) * 2 ** 32;
}

export function ints(...values: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(4 * values.length);
  values.forEach((value, at) => bytes.writeInt32LE(value | 0, 4 * at));
  return bytes;
}

export function longs(...values: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(8 * values.length);
  values.forEach((value, at) => {
    bytes.writeInt32LE(value | 0, 8 * at);
    bytes.writeInt32LE(Math.floor(value / 2 ** 32) | 0, 8 * at + 4);
  });
  return bytes;
}

/** Cuts `bytes` to this length, or appends zeros. */
export function padded(bytes: Buffer, length: number): Buffer {
  return Buffer.concat([bytes], length);
}

export function has(flags: number, anyOf: number): boolean {
  return (flags & anyOf) !== 0;
}

/** Nanoseconds in a unit of the second field. */
export const timespec = 1;
export const timeval = 1000;
export type TimeFormat = typeof timespec | typeof timeval;

export function encodeDuration(ns: number, format: TimeFormat): Buffer {
  return longs(Math.floor(ns / 1e9), Math.floor((ns % 1e9) / format));
}
