/** Converts `sockaddr_in` and `sockaddr_in6`. Of IPv6, the network has only `::`, `::1` and the mapped IPv4 addresses. */
import { isWildcard, loopback } from '../../sockets/addresses.ts';
import type { SocketAddress } from '../../sockets/sockets.ts';
import { errno, fail } from '../errors.ts';
import { AF } from './socket.ts';

const mappedPrefix = '00000000000000000000ffff';
/** Stands for every other IPv6 address. It is reserved for documentation, so no node has it. */
const elsewhere = '2001:db8::';

export function wildcardOf(family: number): string {
  return family === AF.INET ? '0.0.0.0' : '::';
}

export function octetsOf(host: string): Buffer {
  return Buffer.from(host.split('.').map(Number));
}

export function decodeAddress(bytes: Buffer): SocketAddress {
  if (bytes.length < 16) fail(errno.EINVAL);
  const family = bytes.readUInt16LE();
  const port = bytes.readUInt16BE(2);
  if (family === AF.INET || family === AF.UNSPEC) return { host: bytes.subarray(4, 8).join('.'), port };
  if (family !== AF.INET6) fail(errno.EAFNOSUPPORT);
  if (bytes.length < 24) fail(errno.EINVAL);
  const digits = bytes.toString('hex', 8, 24);
  if (digits.startsWith(mappedPrefix)) return { host: bytes.subarray(20, 24).join('.'), port };
  return { host: /^0+1?$/.test(digits) ? digits.replace(/^0+/, '::') : elsewhere, port };
}

/** A wildcard as a destination means this machine. */
export function decodeDestination(bytes: Buffer): SocketAddress {
  const { host, port } = decodeAddress(bytes);
  if (!isWildcard(host)) return { host, port };
  return { host: host === '::' ? '::1' : loopback, port };
}

export function encodeAddress(family: number, { host, port }: SocketAddress): Buffer {
  const bytes = Buffer.alloc(family === AF.INET ? 16 : 28);
  bytes.writeUInt16LE(family);
  bytes.writeUInt16BE(port, 2);
  if (family === AF.INET) bytes.set(octetsOf(host === '::1' ? loopback : host), 4);
  else if (host === '::1') bytes[23] = 1;
  else if (host !== '::') {
    bytes.write(mappedPrefix, 8, 'hex');
    bytes.set(octetsOf(host), 20);
  }
  return bytes;
}
