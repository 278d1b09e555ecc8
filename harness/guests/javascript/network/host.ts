/** What the network modules of one guest share: its machine, what it holds open, and errors in Node's format. */
import { isIP } from 'node:net';
import { constants } from 'node:os';
import type { Machine } from '../../machine.ts';
import { codedError, requireType } from '../arguments.ts';
import type { Clocks } from '../clocks.ts';
import type { Realm } from '../realm.ts';
import type { Tracer } from '../source/tracer.ts';

/** The key of the host in objects whose prototype all guests share. */
export const hostKey = Symbol('host');

/** A look-up runs in Node's thread pool. */
export const lookUpUs = 100;

export class NetworkHost {
  readonly machine: Machine;
  readonly clocks: Clocks;
  readonly realm: Realm;
  readonly tracer: Tracer;
  /** Each frees native objects, which would otherwise keep the whole guest in memory. */
  readonly releases = new Set<() => void>();
  socketsCreated = 0;

  constructor(machine: Machine, clocks: Clocks, realm: Realm, tracer: Tracer) {
    this.machine = machine;
    this.clocks = clocks;
    this.realm = realm;
    this.tracer = tracer;
  }

  /** Calls back later, with an address literal. */
  resolve(name: string, done: (error: Error | null, address: string) => void): void {
    requireType('hostname', name, 'string');
    if (isIP(name) !== 0) return process.nextTick(done, null, name);
    const address = this.machine.sockets().lookUp(name);
    this.machine.schedule(lookUpUs, () => done(address === null ? notFound(name) : null, address ?? ''));
  }

  /** The value of a `Date` header. */
  date(): string {
    const second = Math.floor(this.machine.wallMs() / 1000);
    if (second !== lastDate.second) lastDate = { second, text: new Date(second * 1000).toUTCString() };
    return lastDate.text;
  }

  release(): void {
    // The guest may be exiting from inside a native call.
    process.nextTick(() => this.releases.forEach((release) => release()));
  }
}

let lastDate = { second: NaN, text: '' };

/** The simulated network has only IPv4, which a dual-stack socket writes with a prefix. */
export function unmapped(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/i, '');
}

export function familyOf(address: string): 'IPv4' | 'IPv6' {
  return address.includes(':') ? 'IPv6' : 'IPv4';
}

export function systemError(
  syscall: string,
  code: keyof typeof constants.errno,
  at?: { readonly address: string; readonly port: number },
  detail = '',
): Error {
  const message = `${syscall} ${code}${detail}${at === undefined ? '' : ` ${at.address}:${at.port}`}`;
  return Object.assign(new Error(message), { errno: -constants.errno[code], code, syscall }, at);
}

export function notFound(hostname: string, syscall = 'getaddrinfo', code = 'ENOTFOUND'): Error {
  const errno = syscall === 'getaddrinfo' ? -3008 : undefined;
  return Object.assign(new Error(`${syscall} ${code} ${hostname}`), { errno, code, syscall, hostname });
}

export function portOf(given: unknown, least = 0): number {
  const isNumeric = typeof given === 'number' || (typeof given === 'string' && given.trim() !== '');
  const port = isNumeric ? Number(given) : NaN;
  if (Number.isInteger(port) && port >= least && port < 65_536) return port;
  const message = `Port should be >= ${least} and < 65536. Received ${String(given)}.`;
  throw codedError('ERR_SOCKET_BAD_PORT', message, RangeError);
}
