/**
 * Logs the fate of every message as a JSON line (contract/messageRecord.ts), to show how a value was lost.
 * The log is bounded, and a write error does not stop the run.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import type { MessageRecord } from '../../contract/messageRecord.ts';

/** A message in transit. */
export interface Envelope extends Pick<MessageRecord, 'from' | 'to' | 'sentNs'> {
  /** The message's original JSON text. */
  readonly line: string;
}

const fileBytesMax = 64 * 1024 * 1024;
/** Longer messages are truncated in the middle, because the newest entries are usually near the end. */
const messageLengthMax = 2048;
const prefixLength = 256;
const flushAtLength = 64 * 1024;
const flushAfterMs = 500;

export class Journal {
  private readonly startedNs: bigint;
  private file: number | undefined;
  private bytesLeft: number;
  private lines = '';
  private timer: NodeJS.Timeout | undefined;

  /** `startedNs` is the run's start on the `process.hrtime` clock, which all processes share. */
  constructor(path: string, startedNs: bigint, bytesMax: number = fileBytesMax) {
    this.startedNs = startedNs;
    this.bytesLeft = bytesMax;
    try {
      this.file = openSync(path, 'w');
      process.once('exit', () => this.close());
    } catch {
      // Run without a log.
    }
  }

  nowNs(): number {
    return Number(process.hrtime.bigint() - this.startedNs);
  }

  note(fate: MessageRecord['fate'], { from, to, sentNs, line }: Envelope): void {
    if (this.file === undefined) return;
    const message =
      line.length <= messageLengthMax ? line : JSON.stringify(withoutMiddle(line, messageLengthMax));
    this.lines += `{"timeNs":${this.nowNs()},"from":"${from}","to":"${to}","sentNs":${sentNs},"fate":"${fate}","message":${message}}\n`;
    if (this.lines.length >= flushAtLength) this.flush();
    else this.timer ??= setTimeout(() => this.flush(), flushAfterMs).unref();
  }

  close(): void {
    this.flush();
    if (this.file !== undefined) closeSync(this.file);
    this.file = undefined;
  }

  /** Writes whole lines. Logging stops permanently at the size limit. */
  private flush(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const bytes = Buffer.from(this.lines);
    this.lines = '';
    if (this.file === undefined) return;
    try {
      if (bytes.length > this.bytesLeft) throw new Error('the size limit was reached');
      for (let written = 0; written < bytes.length;) written += writeSync(this.file, bytes, written);
      this.bytesLeft -= bytes.length;
    } catch {
      closeSync(this.file);
      this.file = undefined;
    }
  }
}

export function withoutMiddle(line: string, lengthMax: number): string {
  return `${line.slice(0, prefixLength)} … ${line.slice(prefixLength - lengthMax)}`;
}
