/** An epoll instance. As in Linux, a change puts an interest on a list, and only that list is examined. */
import { has } from '../bytes.ts';
import { anyEvent, broken, OpenFile, readable, type Watcher } from './openFile.ts';

const EPOLLONESHOT = 1 << 30;
const EPOLLET = 1 << 31;

/** It lasts until the file is closed, even if its descriptor is closed earlier. */
export class Interest implements Watcher {
  readonly epoll: Epoll;
  readonly fd: number;
  readonly file: OpenFile;
  mask = 0;
  /** The program's own eight bytes. */
  data = 0n;

  constructor(epoll: Epoll, fd: number, file: OpenFile) {
    this.epoll = epoll;
    this.fd = fd;
    this.file = file;
    epoll.interests.add(this);
    file.watchers.add(this);
  }

  set(mask: number, data: bigint): void {
    this.mask = mask | broken;
    this.data = data;
    if (has(this.file.events(), this.mask)) this.changed(anyEvent);
  }

  changed(events: number): void {
    if (!has(this.mask, events)) return;
    this.epoll.candidates.add(this);
    this.epoll.notify(readable);
  }

  closed(): void {
    this.epoll.interests.delete(this);
    this.epoll.candidates.delete(this);
    this.file.watchers.delete(this);
  }
}

export class Epoll extends OpenFile {
  readonly interests = new Set<Interest>();
  /** Those that may have events, in the order in which they got them. */
  readonly candidates = new Set<Interest>();

  find(fd: number, file: OpenFile): Interest | undefined {
    for (const one of file.watchers)
      if (one instanceof Interest && one.epoll === this && one.fd === fd) return one;
    return undefined;
  }

  /** Whether it is `other`, or watches it through any chain of instances. */
  reaches(other: Epoll): boolean {
    return (
      this === other || [...this.interests].some(({ file }) => file instanceof Epoll && file.reaches(other))
    );
  }

  events(): number {
    if (this.candidates.size === 0) return 0;
    for (const interest of this.candidates) {
      if (has(interest.file.events(), interest.mask)) return readable;
      this.candidates.delete(interest);
    }
    return 0;
  }

  take(countMax: number): { readonly events: number; readonly data: bigint }[] {
    const taken = [];
    for (const interest of Array.from(this.candidates)) {
      if (taken.length === countMax) break;
      this.candidates.delete(interest);
      const events = interest.file.events() & interest.mask;
      if (events === 0) continue;
      taken.push({ events, data: interest.data });
      if (has(interest.mask, EPOLLONESHOT)) interest.mask = 0;
      else if (!has(interest.mask, EPOLLET)) this.candidates.add(interest);
    }
    return taken;
  }

  protected override close(): void {
    for (const interest of this.interests) interest.closed();
  }
}
