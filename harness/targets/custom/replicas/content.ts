/**
 * A library's messages as JSON. What JSON lacks becomes `{ $: kind, value }`. Anything else is rejected, because a message that
 * arrived altered would get the library blamed.
 */
import type { Platform } from './platform.ts';

type Fields = Record<string, unknown>;

/** Returns a copy. Throws TypeError. */
export function encodeContent(value: unknown): unknown {
  if (value === undefined) return { $: 'undefined' };
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'bigint') return { $: 'bigint', value: String(value) };
  if (Object.is(value, -0)) return { $: 'number', value: '-0' };
  if (typeof value === 'number')
    return Number.isFinite(value) ? value : { $: 'number', value: String(value) };
  if (Array.isArray(value)) return Array.from(value, encodeContent);
  // The value may come from another realm, where `instanceof` fails.
  const type = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (type === 'Uint8Array') {
    const kind = Buffer.isBuffer(value) ? 'buffer' : 'bytes';
    return { $: kind, value: Buffer.from(value as Uint8Array).toString('base64') };
  }
  if (type !== 'Object' || !isPlain(value))
    throw new TypeError(`a message must be bytes or JSON, but contains a ${value.constructor.name}`);
  const fields = Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, encodeContent(field)]),
  );
  return '$' in fields ? { $: 'object', value: fields } : fields;
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Returns a copy in the realm of the test. */
export function decodeContent(content: unknown, platform: Platform): unknown {
  return restore(platform.global.JSON.parse(JSON.stringify(content)), platform);
}

function restore(content: unknown, platform: Platform): unknown {
  if (typeof content !== 'object' || content === null) return content;
  const { $: kind, value } = content as Fields;
  if (kind === 'undefined') return undefined;
  if (kind === 'number') return Number(value);
  if (kind === 'bigint') return BigInt(value as string);
  if (kind === 'buffer') return Buffer.from(value as string, 'base64');
  if (kind === 'bytes') return new platform.global.Uint8Array(Buffer.from(value as string, 'base64'));
  const fields = (kind === 'object' ? value : content) as Fields;
  for (const name of Object.keys(fields)) fields[name] = restore(fields[name], platform);
  return fields;
}
