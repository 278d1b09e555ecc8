/** What a descriptor refers to. No method blocks: one that would returns -EAGAIN, and the call waits for `events`. */
import { errno } from '../errors.ts';
import { O } from '../x64/layouts.ts';

export const POLL = { IN: 0x1, PRI: 0x2, OUT: 0x4, ERR: 0x8, HUP: 0x10, NVAL: 0x20, RDHUP: 0x2000 } as const;
/** With POLLRDNORM and POLLWRNORM, which mean the same. */
export const readable = POLL.IN | 0x40;
export const writable = POLL.OUT | 0x100;
/** These are reported without being asked for. */
export const broken = POLL.ERR | POLL.HUP;
export const anyEvent = -1;

export const S_IF = { FIFO: 0o010000, CHR: 0o020000, SOCK: 0o140000 } as const;

export interface Watcher {
  /** These events may have begun, or happened again. */
  changed(events: number): void;
  closed(): void;
}

export abstract class OpenFile {
  /** As in `struct stat`. */
  readonly mode: number = 0o600;
  readonly deviceNumber: number = 0;
  readonly access: number = O.RDWR;
  /** Whether epoll accepts it. */
  readonly isPollable: boolean = true;
  readonly watchers = new Set<Watcher>();
  isNonBlocking = false;
  readTimeoutNs = Infinity;
  writeTimeoutNs = Infinity;
  private references = 0;

  /** What `poll` would report now. */
  abstract events(): number;

  /** Returns at most `length` bytes, none at the end, or a negated error number. */
  read(_length: number, _isPeek?: boolean): Buffer | number {
    return -errno.EINVAL;
  }

  /** Returns how many bytes it took, or a negated error number. It may keep `bytes`. */
  write(_bytes: Buffer): number {
    return -errno.EINVAL;
  }

  /** For FIONREAD. Undefined if it does not apply. */
  unreadBytes(): number | undefined {
    return undefined;
  }

  notify(events: number): void {
    for (const watcher of this.watchers) watcher.changed(events);
  }

  retain(): void {
    this.references++;
  }

  release(): void {
    if (--this.references > 0) return;
    for (const watcher of this.watchers) watcher.closed();
    this.close();
  }

  /** Its last descriptor has been closed. */
  protected close(): void {}
}
