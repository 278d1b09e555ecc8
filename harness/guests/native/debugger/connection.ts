/**
 * The packets of gdb's remote protocol, on a Unix socket. Every call blocks this whole process, which is what keeps the
 * simulation still. Texts have one character for each byte.
 */
import { closeSync, readFileSync, rmSync } from 'node:fs';
import { getSystemErrorName } from 'node:util';
import { UsageError } from '../../../contract/exit.ts';
import { message } from '../../../contract/messages/index.ts';
import { ints } from '../bytes.ts';
import { errno } from '../errors.ts';
import { hostCall } from '../tracer.ts';
import type { CallName } from '../x64/callNumbers.ts';

const AF_UNIX = 1;
const SOCK = { STREAM: 1, CLOEXEC: 0x80000 } as const;
const MSG = { DONTWAIT: 0x40, NOSIGNAL: 0x4000 } as const;
const POLLIN = 1;
/** What gdb sends for Ctrl-C, outside any packet. */
const interruptByte = '\x03';
/** While gdb loads symbols, this is how often it is checked for being alive. */
const connectPollMs = 200;

export const packetBytesMax = 0x4000;

export class Connection {
  isOpen = true;
  private readonly socket: number;
  private readonly chunk = Buffer.alloc(packetBytesMax);
  private unread = '';
  private acknowledges = true;
  /** A Ctrl-C has crossed a stop reply, and gdb still expects a stop for it. */
  private isInterrupted = false;

  /** Listens at `path`, and waits for the child process whose number `launch` returns. Throws UsageError if that ends. */
  constructor(path: string, launch: () => number | undefined) {
    const listener = required('socket', AF_UNIX, SOCK.STREAM | SOCK.CLOEXEC, 0);
    try {
      const address = Buffer.concat([Buffer.of(AF_UNIX, 0), Buffer.from(`${path}\0`)]);
      required('bind', listener, address, address.length);
      required('listen', listener, 1);
      const pid = launch();
      while (required('poll', ints(listener, POLLIN), 1, connectPollMs) === 0)
        if (pid === undefined || isZombie(pid)) throw new UsageError(message('gdb.ended-early'));
      this.socket = required('accept4', listener, 0, 0, SOCK.CLOEXEC);
    } finally {
      closeSync(listener);
      rmSync(path, { force: true });
    }
  }

  /** Waits for a packet. Undefined once gdb has gone. A local socket corrupts nothing, so checksums are not compared. */
  receive(): string | undefined {
    while (this.isOpen) {
      const found = /\$([^#]*)#../.exec(this.unread);
      if (found === null) {
        this.read(0);
        continue;
      }
      this.isInterrupted ||= this.unread.slice(0, found.index).includes(interruptByte);
      this.unread = this.unread.slice(found.index + found[0].length);
      if (this.acknowledges) this.write('+');
      if (found[1] !== 'QStartNoAckMode') return found[1];
      this.send('OK');
      this.acknowledges = false;
    }
    return undefined;
  }

  send(packet: string): void {
    const escaped = packet.replace(/[#$}*]/g, (byte) => `}${String.fromCharCode(byte.charCodeAt(0) ^ 0x20)}`);
    const sum = Buffer.from(escaped, 'latin1').reduce((total, byte) => total + byte, 0);
    this.write(`$${escaped}#${hexByte(sum % 256)}`);
  }

  /** Whether the user has pressed Ctrl-C since the last call. It does not wait. */
  takeInterrupt(): boolean {
    if (this.isOpen) this.read(MSG.DONTWAIT);
    const isInterrupted = this.isInterrupted || this.unread.includes(interruptByte);
    this.isInterrupted = false;
    this.unread = '';
    return isInterrupted;
  }

  close(): void {
    if (this.isOpen) closeSync(this.socket);
    this.isOpen = false;
  }

  private read(flags: number): void {
    const count = uninterrupted('recvfrom', this.socket, this.chunk, this.chunk.length, flags, 0, 0);
    if (count > 0) this.unread += this.chunk.toString('latin1', 0, count);
    else if (count !== -errno.EAGAIN) this.close();
  }

  private write(text: string): void {
    let rest = Buffer.from(text, 'latin1');
    while (this.isOpen && rest.length > 0) {
      const count = uninterrupted('sendto', this.socket, rest, rest.length, MSG.NOSIGNAL, 0, 0);
      if (count < 0) this.close();
      else rest = rest.subarray(count);
    }
  }
}

export function hexByte(value: number): string {
  return value.toString(16).padStart(2, '0');
}

export function hexText(text: string): string {
  return Buffer.from(text).toString('hex');
}

function isZombie(pid: number): boolean {
  return /^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, 'latin1'));
}

function uninterrupted(name: CallName, ...args: readonly (number | Buffer)[]): number {
  for (;;) {
    const result = hostCall(name, ...args);
    if (result !== -errno.EINTR) return result;
  }
}

function required(name: CallName, ...args: readonly (number | Buffer)[]): number {
  const result = uninterrupted(name, ...args);
  if (result < 0) throw new Error(`cannot listen for gdb: ${name} failed with ${getSystemErrorName(result)}`);
  return result;
}
