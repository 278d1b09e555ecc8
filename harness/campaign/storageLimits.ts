/** How much of a simulated run its folder keeps. docs/results.md states these limits. */
import type { StorageLimits } from '../contract/trace.ts';

const kib = 2 ** 10;
const mib = 2 ** 20;

export const usualLimits: StorageLimits = {
  data: { entries: 2000, size: 256 * mib, bytes: 32 * mib },
  binaryBytes: 8 * mib,
  listingBytes: 16 * mib,
};

/** A class has hundreds of failures, and the replay of one stores it with the usual limits. */
export const gradingLimits: StorageLimits = {
  data: { entries: 20, size: 64 * kib, bytes: 64 * kib },
  binaryBytes: 64 * kib,
  listingBytes: 128 * kib,
};
