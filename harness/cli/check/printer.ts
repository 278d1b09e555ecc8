/** What terminal.ts does for other commands, on the unbuffered streams of `check`. */
import { jsonLine } from '../../../reports/data/text.ts';
import { canRepaint, columnsOf, eraseLine, fitted, statusLine } from '../terminal.ts';
import type { Stream, Streams } from './unbuffered.ts';

export class Printer {
  private readonly streams: Streams;
  private hasProgress = false;

  constructor(streams: Streams) {
    this.streams = streams;
  }

  get columns(): number {
    return columnsOf(this.streams.stdout.screen ?? {});
  }

  /** Whole lines. */
  result(text: string): void {
    this.write(this.streams.stdout, text);
  }

  json(value: unknown): void {
    this.streams.stdout.write(jsonLine(value));
  }

  note(line: string): void {
    this.write(this.streams.stderr, `${line}\n`);
  }

  progress(line: string): void {
    const { stderr } = this.streams;
    this.hasProgress = canRepaint(stderr.screen ?? {});
    stderr.write(this.hasProgress ? statusLine(line.trimEnd()) : line);
  }

  clearProgress(): void {
    if (this.hasProgress) this.streams.stderr.write(eraseLine);
    this.hasProgress = false;
  }

  private write(stream: Stream, text: string): void {
    this.clearProgress();
    stream.write(fitted(text, stream.screen ?? {}));
  }
}
