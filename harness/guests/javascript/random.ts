/** `node:crypto` with seeded random numbers. Node's own function checks the arguments, and its result is overwritten. */
import crypto, { createHash, createHmac, getHashes, hash, timingSafeEqual, webcrypto } from 'node:crypto';
import type { Prng } from '../../base/prng.ts';
import type { Machine } from '../machine.ts';
import { requireType } from './arguments.ts';
import { guardAs, unsupportedValue } from './unsupported.ts';

type Target = NodeJS.ArrayBufferView | ArrayBuffer;

export function createCrypto(machine: Machine, prng: Prng): Record<string, unknown> {
  /** `offset` and `size` count elements. */
  function fill<Filled extends Target>(target: Filled, offset = 0, size = Infinity): Filled {
    const width = (Reflect.get(target, 'BYTES_PER_ELEMENT') as number | undefined) ?? 1;
    const whole = ArrayBuffer.isView(target)
      ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
      : new Uint8Array(target);
    const bytes = whole.subarray(offset * width).subarray(0, size * width);
    for (let at = 0; at < bytes.length; at++) bytes[at] = prng.int(0, 256);
    return target;
  }

  function randomUUID(options?: crypto.RandomUUIDOptions): string {
    if (options !== undefined) crypto.randomUUID(options);
    const hex = fill(Buffer.alloc(15)).toString('hex');
    return hex.replace(/(.{8})(.{4})(.{3})(.{3})/, `$1-$2-4$3-${prng.pick(['8', '9', 'a', 'b'])}$4-`);
  }

  function randomFillSync(target: Target, offset?: number, size?: number): Target {
    return fill(crypto.randomFillSync(target as Buffer, offset, size), offset, size);
  }

  function deliver(value: unknown, callback: unknown): unknown {
    if (callback === undefined) return value;
    requireType('callback', callback, 'function');
    return machine.schedule(1, () => void Reflect.apply(callback as () => void, undefined, [null, value]));
  }

  function randomFill(target: Target, ...rest: unknown[]): unknown {
    const callback = rest.find((one) => typeof one === 'function') ?? null;
    const range = rest.slice(0, callback === null ? 0 : rest.indexOf(callback)) as number[];
    if (range.length > 0) requireType('offset', range[0], 'number');
    return deliver(randomFillSync(target, ...range), callback);
  }

  function randomInt(...args: unknown[]): unknown {
    const hasMin = args[1] !== undefined && typeof args[1] !== 'function';
    const [min, max, callback] = (hasMin ? args : [0, ...args]) as [number, number, unknown];
    if (hasMin) crypto.randomInt(min, max);
    else crypto.randomInt(max);
    return deliver(prng.int(min, max), callback);
  }

  const getRandomValues = (view: Uint8Array<ArrayBuffer>): Target => fill(webcrypto.getRandomValues(view));
  const subtle = unsupportedValue(machine, 'crypto.subtle');
  return {
    ...{ createHash, createHmac, getHashes, hash, timingSafeEqual },
    ...{ getRandomValues, randomUUID, randomFillSync, randomFill, randomInt },
    randomBytes: (size: number, callback?: unknown) => deliver(fill(crypto.randomBytes(size)), callback),
    webcrypto: guardAs(
      machine,
      'crypto',
      { getRandomValues, randomUUID: () => randomUUID(), subtle },
      webcrypto,
    ),
  };
}
