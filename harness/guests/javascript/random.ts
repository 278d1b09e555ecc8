/** `node:crypto` with seeded random numbers. Hashes are the real ones. */
import { createHash, createHmac, getHashes, hash, timingSafeEqual, webcrypto } from 'node:crypto';
import type { Prng } from '../../base/prng.ts';
import type { Machine } from '../machine.ts';
import { guardAs, unsupportedValue } from './unsupported.ts';

export function createCrypto(machine: Machine, prng: Prng): Record<string, unknown> {
  function fill<View extends ArrayBufferView>(view: View, offset = 0, size = view.byteLength - offset): View {
    const bytes = new Uint8Array(view.buffer, view.byteOffset + offset, size);
    for (let at = 0; at < size; at++) bytes[at] = prng.int(0, 256);
    return view;
  }

  function randomUUID(): string {
    const hex = fill(Buffer.alloc(15)).toString('hex');
    return hex.replace(/(.{8})(.{4})(.{3})(.{3})/, `$1-$2-4$3-${prng.pick(['8', '9', 'a', 'b'])}$4-`);
  }

  /** Several of Node's functions are asynchronous if their last argument is a callback. */
  const withCallback =
    (compute: (...args: number[]) => unknown) =>
    (...args: unknown[]): unknown => {
      const callback =
        typeof args.at(-1) === 'function' ? (args.pop() as (...results: unknown[]) => void) : null;
      const value = compute(...(args as number[]));
      return callback === null ? value : machine.schedule(1, () => callback(null, value));
    };

  const web = { getRandomValues: (view: ArrayBufferView) => fill(view), randomUUID };
  return {
    ...{ createHash, createHmac, getHashes, hash, timingSafeEqual, ...web },
    randomFillSync: fill,
    randomFill: withCallback(fill as (...args: unknown[]) => unknown),
    randomBytes: withCallback((size = 0) => fill(Buffer.alloc(size))),
    randomInt: withCallback((first = 0, second) =>
      second === undefined ? prng.int(0, first) : prng.int(first, second),
    ),
    webcrypto: guardAs(
      machine,
      'crypto',
      { ...web, subtle: unsupportedValue(machine, 'crypto.subtle') },
      webcrypto,
    ),
  };
}
