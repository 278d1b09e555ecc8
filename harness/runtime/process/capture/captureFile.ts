/**
 * The raw record of a run's traffic. While the run lasts, messages are only copied to a file, because decoding them
 * would slow the links. The file has no name: it holds headers verbatim, and must vanish however the run ends.
 *
 *   entry = kind (1 byte) · detail (1) · sender (1) · unused (1) · subject (4) · time (8) · length (4) · content
 */
import { ftruncateSync, openSync, readSync, statfsSync, unlinkSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../../base/orElse.ts';
import type { MessageRecord } from '../../../contract/messageRecord.ts';

export type Fate = MessageRecord['fate'];
export type Sender = 'client' | 'server';
/** `http`: one whole HTTP message. `chunk`: any part of a stream. `json`: the message as it will be logged. */
export type Form = 'http' | 'chunk' | 'json';

/** An open file, and a folder on the same disk. */
export interface CaptureFile {
  readonly descriptor: number;
  readonly folder: string;
}

/** Where an entry's content is in the file. */
export interface Extent {
  readonly offset: number;
  readonly length: number;
}

/** Connections are numbered from 1 in the order of `opened`, and messages in the order of `sent`. */
export interface Entry extends Extent {
  /** `copied`: the message will have one more fate. `end`: nothing is missing up to this time. */
  readonly kind: (typeof kinds)[number];
  /** The message for a fate and for `copied`; otherwise the connection. */
  readonly subject: number;
  /** On the `process.hrtime` clock, which all processes share. */
  readonly timeNs: number;
  readonly form: Form;
  readonly sender: Sender;
}

const kinds = ['opened', 'closed', 'sent', 'copied', 'arrived', 'held', 'dropped', 'end'] as const;
const forms: readonly Form[] = ['http', 'chunk', 'json'];
const headBytes = 20;
const mebibyte = 1024 * 1024;
const contentBytesMax = mebibyte;
const bufferBytes = headBytes + contentBytesMax;
const flushAtBytes = 256 * 1024;
const fileBytesMax = 256 * mebibyte;
/** The history and the nodes' data need the disk more than the log does. */
const reserveBytes = 64 * mebibyte;
const diskCheckMs = 500;

export const captureNowNs = (): number => Number(process.hrtime.bigint());

/** Whether the disk keeps its reserve after `bytes` more are written. */
export function hasRoomFor(bytes: number, folder: string): boolean {
  const disk = orElse(() => statfsSync(folder), undefined);
  return disk !== undefined && disk.bavail * disk.bsize - bytes >= reserveBytes;
}

/** The caller closes the descriptor. */
export function createCaptureFile(folder: string): CaptureFile {
  const path = join(folder, '.capture');
  const descriptor = openSync(path, 'w+', 0o600);
  unlinkSync(path);
  return { descriptor, folder };
}

/** Never throws. It stops at the size limit, and gives its space back if the disk runs low. */
export class CaptureWriter {
  private readonly file: CaptureFile;
  private readonly bytesMax: number;
  private readonly buffer = Buffer.allocUnsafe(bufferBytes);
  private readonly pairs = new Map<string, number>();
  private readonly diskCheck: NodeJS.Timeout;
  private buffered = 0;
  private written = 0;
  private connections = 0;
  private messages = 0;
  private isStopped = false;

  constructor(file: CaptureFile, bytesMax: number = fileBytesMax) {
    this.file = file;
    this.bytesMax = bytesMax;
    this.diskCheck = setInterval(() => this.flush(), diskCheckMs).unref();
  }

  /** Returns the number of the new connection. */
  opened(client: string, server: string): number {
    this.append('opened', ++this.connections, 0, `${client} ${server}`);
    return this.connections;
  }

  closed(connection: number): void {
    this.append('closed', connection, 0);
  }

  /** Returns the number of the message. Of a very large one, only the size is kept. */
  sent(
    connection: number,
    sender: Sender,
    form: Form,
    content: Buffer | string,
    timeNs: number = captureNowNs(),
  ): number {
    const length = Buffer.byteLength(content);
    if (length <= contentBytesMax) this.append('sent', connection, timeNs, content, form, sender);
    else this.append('sent', connection, timeNs, `{"type":"${length} bytes"}`, 'json', sender);
    return ++this.messages;
  }

  /** Like `sent`, for a message that needs no decoding and has no connection. */
  sentJson(from: string, to: string, message: unknown, timeNs?: number): number {
    const pair = `${from} ${to}`;
    const connection = this.pairs.get(pair) ?? this.opened(from, to);
    this.pairs.set(pair, connection);
    const text = orElse(() => JSON.stringify(message), '{"type":"deeply nested JSON","omittedBytes":null}');
    return this.sent(connection, 'client', 'json', text, timeNs);
  }

  copied(message: number): void {
    this.append('copied', message, 0);
  }

  note(fate: Fate, message: number, timeNs: number = captureNowNs()): void {
    this.append(fate, message, timeNs);
  }

  close(): void {
    this.append('end', 0, captureNowNs());
    this.flush();
    this.isStopped = true;
    clearInterval(this.diskCheck);
  }

  private append(
    kind: Entry['kind'],
    subject: number,
    timeNs: number,
    content: Buffer | string = '',
    form: Form = 'json',
    sender: Sender = 'client',
  ): void {
    if (this.isStopped) return;
    const length = content === '' ? 0 : Buffer.byteLength(content);
    if (this.buffered > flushAtBytes || this.buffered + headBytes + length > bufferBytes) this.flush();
    const { buffer, buffered: at } = this;
    buffer[at] = kinds.indexOf(kind);
    buffer[at + 1] = forms.indexOf(form);
    buffer[at + 2] = sender === 'client' ? 0 : 1;
    buffer.writeUInt32LE(subject, at + 4);
    buffer.writeDoubleLE(timeNs, at + 8);
    buffer.writeUInt32LE(length, at + 16);
    if (typeof content !== 'string') buffer.set(content, at + headBytes);
    else if (length > 0) buffer.write(content, at + headBytes);
    this.buffered = at + headBytes + length;
  }

  private flush(): void {
    const { buffer, buffered, file } = this;
    this.buffered = 0;
    if (!hasRoomFor(buffered, file.folder)) return this.discard();
    this.isStopped ||= this.written + buffered > this.bytesMax;
    if (this.isStopped || buffered === 0) return;
    const written = orElse(() => writeSync(file.descriptor, buffer, 0, buffered, this.written), 0);
    if (written < buffered) return this.discard();
    this.written += written;
  }

  private discard(): void {
    this.isStopped = true;
    clearInterval(this.diskCheck);
    orElse(() => ftruncateSync(this.file.descriptor), undefined);
  }
}

/** The entries in the order written, without their contents. Memory use is constant. */
export function* entriesOf({ descriptor }: CaptureFile): Generator<Entry> {
  const block = Buffer.allocUnsafe(flushAtBytes);
  for (let start = 0; ;) {
    const size = readSync(descriptor, block, 0, block.length, start);
    if (size < headBytes) return;
    let at = 0;
    while (at + headBytes <= size) {
      const length = block.readUInt32LE(at + 16);
      yield {
        kind: kinds[block.readUInt8(at)] ?? 'closed',
        form: forms[block.readUInt8(at + 1)] ?? 'chunk',
        sender: block[at + 2] === 0 ? 'client' : 'server',
        subject: block.readUInt32LE(at + 4),
        timeNs: block.readDoubleLE(at + 8),
        offset: start + at + headBytes,
        length,
      };
      at += headBytes + length;
    }
    start += at;
  }
}

export function contentAt({ descriptor }: CaptureFile, { offset, length }: Extent): Buffer {
  const content = Buffer.allocUnsafe(length);
  return content.subarray(0, readSync(descriptor, content, 0, length, offset));
}
