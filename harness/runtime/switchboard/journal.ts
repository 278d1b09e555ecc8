/**
 * Writes down what becomes of messages, one a line (contract/carriedMessage.ts), for those who want to see how a value got lost.
 * An aid, not a result: its size has a bound, and where it cannot be written the run goes on.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import type { CarriedMessage } from '../../contract/carriedMessage.ts';

/** A message under way. */
export interface Letter extends Pick<CarriedMessage, 'from' | 'to' | 'sentNs'> {
  /** JSON, as it was written. */
  readonly line: string;
}

const fileBytesMax = 64 * 1024 * 1024;
/** Of a longer message both ends are kept: what was added last mostly stands near the end. */
const messageLengthMax = 2048;
const beginningLength = 256;
const flushAtLength = 64 * 1024;
const flushAfterMs = 500;

export class Journal {
  private readonly startedNs: bigint;
  private file: number | undefined;
  private bytesLeft: number;
  private lines = '';
  private timer: NodeJS.Timeout | undefined;

  /** `startedNs` is when the run began, by `process.hrtime`: all processes of a machine share that clock. */
  constructor(path: string, startedNs: bigint, bytesMax: number = fileBytesMax) {
    this.startedNs = startedNs;
    this.bytesLeft = bytesMax;
    try {
      this.file = openSync(path, 'w');
      process.once('exit', () => this.close());
    } catch {
      // There is none then.
    }
  }

  nowNs(): number {
    return Number(process.hrtime.bigint() - this.startedNs);
  }

  note(fate: CarriedMessage['fate'], { from, to, sentNs, line }: Letter): void {
    if (this.file === undefined) return;
    const message = line.length <= messageLengthMax ? line : JSON.stringify(withoutMiddle(line));
    this.lines += `{"timeNs":${this.nowNs()},"from":"${from}","to":"${to}","sentNs":${sentNs},"fate":"${fate}","message":${message}}\n`;
    if (this.lines.length >= flushAtLength) this.flush();
    else this.timer ??= setTimeout(() => this.flush(), flushAfterMs).unref();
  }

  close(): void {
    this.flush();
    if (this.file !== undefined) closeSync(this.file);
    this.file = undefined;
  }

  /** Whole lines. Once some have no room, nothing more is written. */
  private flush(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const bytes = Buffer.from(this.lines);
    this.lines = '';
    if (this.file === undefined) return;
    try {
      if (bytes.length > this.bytesLeft) throw new Error('it is full');
      for (let written = 0; written < bytes.length;) written += writeSync(this.file, bytes, written);
      this.bytesLeft -= bytes.length;
    } catch {
      closeSync(this.file);
      this.file = undefined;
    }
  }
}

function withoutMiddle(line: string): string {
  return `${line.slice(0, beginningLength)} … ${line.slice(beginningLength - messageLengthMax)}`;
}
