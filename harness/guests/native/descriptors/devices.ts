/** The descriptors that yield counts or random bytes: `eventfd`, `timerfd` and /dev/urandom. */
import { longs } from '../bytes.ts';
import { errno, refuseCall } from '../errors.ts';
import { Timer, type Clock } from '../kernel/clock.ts';
import { OpenFile, readable, S_IF, writable } from './openFile.ts';

const countMax = 2n ** 64n - 2n;
/** Linux may return fewer than were asked for, too. */
export const randomBytesMax = 2 ** 25 - 1;

export class EventCounter extends OpenFile {
  private count: bigint;
  private readonly isSemaphore: boolean;

  constructor(count: number, isSemaphore: boolean) {
    super();
    this.count = BigInt(count);
    this.isSemaphore = isSemaphore;
  }

  events(): number {
    return (this.count > 0n ? readable : 0) | (this.count < countMax ? writable : 0);
  }

  override read(length: number): Buffer | number {
    if (length < 8) return -errno.EINVAL;
    if (this.count === 0n) return -errno.EAGAIN;
    const taken = this.isSemaphore ? 1n : this.count;
    this.count -= taken;
    this.notify(writable);
    return Buffer.from(BigUint64Array.of(taken).buffer);
  }

  override write(bytes: Buffer): number {
    if (bytes.length < 8 || bytes.readBigUInt64LE() > countMax) return -errno.EINVAL;
    const sum = this.count + bytes.readBigUInt64LE();
    if (sum > countMax) return this.isNonBlocking ? -errno.EAGAIN : refuseCall('write', 'eventfd');
    this.count = sum;
    this.notify(readable);
    return 8;
  }

  /** Linux itself adds one, which never blocks. */
  signal(): void {
    if (this.count < countMax) this.count++;
    this.notify(readable);
  }
}

export class TimerFile extends OpenFile {
  readonly timer: Timer;
  readonly clockId: number;
  expiries = 0;

  constructor(clock: Clock, clockId: number) {
    super();
    this.clockId = clockId;
    this.timer = new Timer(clock, (count) => {
      this.expiries += count;
      this.notify(readable);
    });
  }

  events(): number {
    return this.expiries > 0 ? readable : 0;
  }

  override read(length: number): Buffer | number {
    const { expiries } = this;
    if (length < 8) return -errno.EINVAL;
    this.expiries = 0;
    return expiries === 0 ? -errno.EAGAIN : longs(expiries);
  }

  protected override close(): void {
    this.timer.set(Infinity);
  }
}

export class RandomDevice extends OpenFile {
  override readonly mode = S_IF.CHR | 0o666;
  /** Major 1, minor 9. Some libraries check that it is genuine. */
  override readonly deviceNumber = 0x109;
  override readonly isPollable = false;
  private readonly draw: (length: number) => Buffer;

  constructor(draw: (length: number) => Buffer) {
    super();
    this.draw = draw;
  }

  events(): number {
    return readable | writable;
  }

  override read(length: number): Buffer {
    return this.draw(Math.min(length, randomBytesMax));
  }

  override write(bytes: Buffer): number {
    return bytes.length;
  }
}
