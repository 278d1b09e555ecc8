/** Pipes, including a node's standard streams. */
import { errno } from '../errors.ts';
import { O } from '../x64/layouts.ts';
import { ByteQueue } from './byteQueue.ts';
import { anyEvent, OpenFile, POLL, readable, S_IF, writable } from './openFile.ts';

export const pipeBytes = 65_536;
/** A write of at most this size is never split. */
const PIPE_BUF = 4096;

export class PipeReader extends OpenFile {
  override readonly mode = S_IF.FIFO | 0o600;
  override readonly access = O.RDONLY;
  writer: OpenFile | undefined;
  isClosed = false;
  private readonly queue = new ByteQueue();
  private hasEnded = false;

  push(bytes: Buffer): void {
    this.queue.push(bytes);
    this.notify(readable);
  }

  end(): void {
    this.hasEnded = true;
    this.notify(anyEvent);
  }

  events(): number {
    return (this.queue.length > 0 ? readable : 0) | (this.hasEnded ? POLL.HUP : 0);
  }

  override read(length: number): Buffer | number {
    if (this.queue.length === 0 && !this.hasEnded) return -errno.EAGAIN;
    if (pipeBytes - this.queue.length < PIPE_BUF) this.writer?.notify(writable);
    return this.queue.take(length);
  }

  override write(): number {
    return -errno.EBADF;
  }

  override unreadBytes(): number {
    return this.queue.length;
  }

  protected override close(): void {
    this.isClosed = true;
    this.writer?.notify(anyEvent);
  }
}

abstract class WritingEnd extends OpenFile {
  override readonly mode = S_IF.FIFO | 0o600;
  override readonly access = O.WRONLY;

  override read(): number {
    return -errno.EBADF;
  }
}

export class PipeWriter extends WritingEnd {
  readonly reader = new PipeReader();

  constructor() {
    super();
    this.reader.writer = this;
  }

  events(): number {
    return (this.room >= PIPE_BUF ? writable : 0) | (this.reader.isClosed ? POLL.ERR : 0);
  }

  override write(bytes: Buffer): number {
    if (bytes.length === 0) return 0;
    if (this.reader.isClosed) return -errno.EPIPE;
    if (this.room < Math.min(bytes.length, PIPE_BUF)) return -errno.EAGAIN;
    const taken = bytes.subarray(0, this.room);
    this.reader.push(taken);
    return taken.length;
  }

  override unreadBytes(): number {
    return this.reader.unreadBytes();
  }

  protected override close(): void {
    this.reader.end();
  }

  private get room(): number {
    return pipeBytes - this.reader.unreadBytes();
  }
}

/** A pipe to the simulator, which reads everything at once. */
export class Output extends WritingEnd {
  /** A write takes no virtual time (../kernel/freeCalls.ts). */
  isFree = false;
  private readonly consume: (bytes: Buffer) => void;

  constructor(consume: (bytes: Buffer) => void) {
    super();
    this.consume = consume;
  }

  events(): number {
    return writable;
  }

  override write(bytes: Buffer): number {
    this.consume(bytes);
    return bytes.length;
  }
}
