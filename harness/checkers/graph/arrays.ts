/**
 * Pooled allocation of small typed arrays. A search of eighty operations needs fifty of them, and V8 takes longer to
 * allocate one than to fill it. So they are carved from shared blocks. Memory is never reused, so each starts zeroed.
 */

const blockLength = 16 * 1024;
/** Longer arrays are allocated separately, because they would use up too much of a block. */
const smallMax = blockLength / 16;

let block = new ArrayBuffer(4 * blockLength);
let used = 0;

/** Allocates a zeroed array. */
export function zeros(length: number): Int32Array<ArrayBuffer> {
  if (length > smallMax) return new Int32Array(length);
  if (used + length > blockLength) {
    block = new ArrayBuffer(4 * blockLength);
    used = 0;
  }
  const from = used;
  used += length;
  return new Int32Array(block, 4 * from, length);
}

/** Copies the numbers into a typed array. */
export function arrayOf(numbers: readonly number[]): Int32Array<ArrayBuffer> {
  const array = zeros(numbers.length);
  for (let at = 0; at < numbers.length; at++) array[at] = numbers[at] as number;
  return array;
}

/** Copies the numbers into a new array of the given length, padded with zeros. */
export function resized(numbers: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const copy = zeros(length);
  copy.set(numbers.length > length ? numbers.subarray(0, length) : numbers);
  return copy;
}
