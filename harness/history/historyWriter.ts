/**
 * history.jsonl: one event of a history a line, written while the run goes on; formats/jsonl.ts reads it.
 *
 * Lines are gathered for a few milliseconds and then written with one call. So the file may lag the wire: when the
 * harness is killed, the newest events are missing. That does no harm to any verdict. The file is always a prefix of
 * the history, and what an event shows was caused by events before it: a prefix that holds the read of a value also
 * holds the invocation that wrote it.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import { assert } from '../../nodes/kernel/assert.ts';
import { HarnessError, messageOf, UsageError } from '../contract/exit.ts';
import type { Op } from '../contract/event.ts';
import { textOfEvent } from './eventText.ts';

/** Lines are written at the latest after this time … */
const flushAfterMs = 20;
/** … or when so many characters are gathered. */
const flushAtLength = 1 << 16;

/** Appends events to a file. */
export class HistoryWriter {
  private readonly file: string;
  private readonly fd: number;
  private readonly write: typeof writeSync;
  private lines = '';
  private timer: NodeJS.Timeout | undefined;
  private isClosed = false;
  /** What went wrong while nobody could be told; the next call tells it. */
  private failure: Error | undefined;
  private readonly onExit = (): void => this.close();

  /** Creates the file; it must not exist. `write` is for tests of full disks. */
  constructor(file: string, write: typeof writeSync = writeSync) {
    this.write = write;
    this.file = file;
    this.fd = openSync(file, 'ax');
    // However the process ends, short of being killed, what was appended is written.
    process.once('exit', this.onExit);
  }

  append(op: Op): void {
    assert(!this.isClosed, 'cannot record an event after the history is closed');
    if (this.failure !== undefined) throw this.failure;
    this.lines += `${textOfEvent(op)}\n`;
    if (this.lines.length >= flushAtLength) this.flush();
    else this.timer ??= setTimeout(() => this.flushLate(), flushAfterMs).unref();
  }

  /** Writes what was appended so far. */
  flush(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const bytes = Buffer.from(this.lines);
    this.lines = '';
    try {
      for (let written = 0; written < bytes.length;) written += this.write(this.fd, bytes, written);
    } catch (error) {
      throw new HarnessError(`the history cannot be written: ${this.file}: ${messageOf(error)}`);
    }
  }

  private flushLate(): void {
    try {
      this.flush();
    } catch (error) {
      this.failure = error as Error;
    }
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    process.off('exit', this.onExit);
    try {
      if (this.failure !== undefined) throw this.failure;
      this.flush();
    } finally {
      closeSync(this.fd);
    }
  }
}

/** A history file that cannot be used as it is: where, what was expected, what was found. */
export class HistoryFileError extends UsageError {
  override name = 'HistoryFileError';
  readonly file: string;
  /** From 1. */
  readonly line: number;
  readonly problem: string;
  constructor(file: string, line: number, problem: string) {
    super(`${file}:${line}: ${problem}`);
    this.file = file;
    this.line = line;
    this.problem = problem;
  }
}
