/** Reads the machine's socket tables a few rows at a time, so that a short connection may still be open when its row is seen. Linux only. */
import { closeSync, openSync, readSync } from 'node:fs';
import { orElse } from '../../../base/orElse.ts';

export interface Address {
  /** An IPv4 address in dots, an IPv6 address as the kernel prints it, or `anyHost`. */
  readonly host: string;
  readonly port: number;
}

export interface SocketRow {
  readonly protocol: 'tcp' | 'udp';
  /** A UDP socket listens unless it is connected. A closed TCP connection is listed for a minute (TIME_WAIT). */
  readonly state: 'listening' | 'connected' | 'closed';
  readonly local: Address;
  readonly remote: Address;
  /** Undefined if no process has the socket open. */
  readonly inode: string | undefined;
}

export const anyHost = '*';

const tables = [
  ['tcp', 'tcp'],
  ['tcp6', 'tcp'],
  ['udp', 'udp'],
  ['udp6', 'udp'],
] as const;
/** The kernel produces at most a page for each read, which is some 25 rows. */
const readBytes = 4096;
/** Rows look like `0: 0100007F:37F5 00000000:0000 0A 0:0 0:0 0 0 0 4711 …`. */
const rowPattern = /^ *\d+: (\w+):(\w+) (\w+):(\w+) (\w+) \S+ \S+ \S+ +\d+ +\d+ (\d+)/gm;
const states: Readonly<Record<SocketRow['protocol'], Readonly<Record<string, SocketRow['state']>>>> = {
  tcp: { '0A': 'listening', '06': 'closed' },
  udp: { '07': 'listening' },
};
/** How an IPv6 socket writes an IPv4 address. */
const mappedPrefix = '0000000000000000FFFF0000';

/** In each TCP table, the listeners come first. A table that the machine lacks has no rows. */
export function* socketRows(): Generator<readonly SocketRow[]> {
  const buffer = Buffer.alloc(readBytes);
  for (const [name, protocol] of tables) {
    const descriptor = orElse(() => openSync(`/proc/net/${name}`, 'r'), undefined);
    if (descriptor === undefined) continue;
    try {
      let unfinished = '';
      for (let bytes; (bytes = readSync(descriptor, buffer)) > 0;) {
        const text = unfinished + buffer.toString('latin1', 0, bytes);
        const end = text.lastIndexOf('\n') + 1;
        unfinished = text.slice(end);
        yield rowsIn(text.slice(0, end), protocol);
      }
    } finally {
      closeSync(descriptor);
    }
  }
}

export function rowsIn(text: string, protocol: SocketRow['protocol']): readonly SocketRow[] {
  return [...text.matchAll(rowPattern)].map(([, host, port, remoteHost, remotePort, state, inode]) => ({
    protocol,
    state: states[protocol][state!] ?? 'connected',
    local: { host: hostIn(host!), port: Number.parseInt(port!, 16) },
    remote: { host: hostIn(remoteHost!), port: Number.parseInt(remotePort!, 16) },
    inode: inode === '0' ? undefined : inode,
  }));
}

function hostIn(hex: string): string {
  // Most of a large table.
  if (hex === '0100007F') return '127.0.0.1';
  const digits = hex.startsWith(mappedPrefix) ? hex.slice(mappedPrefix.length) : hex;
  if (/^0+$/.test(digits)) return anyHost;
  if (digits.length > 8) return digits;
  const bits = Number.parseInt(digits, 16);
  return `${bits & 255}.${(bits >>> 8) & 255}.${(bits >>> 16) & 255}.${bits >>> 24}`;
}
