/**
 * Writes history.jsonl during a run, one event per line. formats/jsonl.ts reads it.
 *
 * Lines are buffered for a few milliseconds and written in one call, so the file may lag the run, and the newest
 * events are lost if the harness is killed. That cannot cause a false violation. The file is always a prefix of the
 * history, and causes precede effects: a prefix that contains the read of a value also contains the invocation that
 * wrote it.
 *
 * The benefit is that a disk that is busy with the nodes' syncs delays clients at most fifty times a second.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import { assert } from '../base/assert.ts';
import { HarnessError, messageOf, UsageError } from '../contract/exit.ts';
import { MalformedHistory, type Op } from '../contract/event.ts';
import { textOfEvent } from './eventText.ts';

/** The buffer is flushed after at most this time … */
const flushAfterMs = 20;
/** … or when it holds this many characters. */
const flushAtLength = 1 << 16;

/** Appends events to a file. */
export class HistoryWriter {
  private readonly file: string;
  private readonly fd: number;
  private readonly write: typeof writeSync;
  private lines = '';
  private timer: NodeJS.Timeout | undefined;
  private isClosed = false;
  /** An error from a timer-driven flush. The next call throws it. */
  private failure: Error | undefined;
  private readonly onExit = (): void => this.close();

  /** Creates the file, which must not exist. Tests override `write` to simulate a full disk. */
  constructor(file: string, write: typeof writeSync = writeSync) {
    this.write = write;
    this.file = file;
    this.fd = openSync(file, 'ax');
    // Flush on any exit short of a kill.
    process.once('exit', this.onExit);
  }

  append(op: Op): void {
    assert(!this.isClosed, 'cannot record an event after the history is closed');
    if (this.failure !== undefined) throw this.failure;
    this.lines += `${textOfEvent(op)}\n`;
    if (this.lines.length >= flushAtLength) this.flush();
    else this.timer ??= setTimeout(() => this.flushOnTimer(), flushAfterMs).unref();
  }

  /** Writes all buffered lines. */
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

  private flushOnTimer(): void {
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

/** A malformed history file. The message gives the location, what was expected, and what was found. */
export class HistoryFileError extends UsageError {
  override name = 'HistoryFileError';
  readonly file: string;
  /** Starts at 1. */
  readonly line: number;
  readonly problem: string;
  constructor(file: string, line: number, problem: string) {
    super(`${file}:${line}: ${problem}`);
    this.file = file;
    this.line = line;
    this.problem = problem;
  }
}

/** Turns an error about an event into one about its line. */
export function withLine(error: unknown, file: string, lineOf: (index: number) => number): unknown {
  if (!(error instanceof MalformedHistory)) return error;
  return new HistoryFileError(file, lineOf(error.index), error.message);
}

export type RejectAt = (line: number, problem: string) => never;

export function rejecting(file: string): RejectAt {
  return (line, problem) => {
    throw new HistoryFileError(file, line, problem);
  };
}
