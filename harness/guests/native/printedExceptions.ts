/** Notes the uncaught exceptions that a program's runtime reports on stderr, without keeping all of that. */
import { uncaughtIn } from '../../text/uncaught.ts';
import type { SourceNote } from '../source/notes.ts';

/** In characters. The end is scanned again, since a report may be incomplete. */
const scannedMax = 256 * 1024;
const overlap = 32 * 1024;

export class PrintedExceptions {
  private readonly note: (note: SourceNote) => void;
  private readonly noted = new Set<string>();
  private text = '';

  constructor(note: (note: SourceNote) => void) {
    this.note = note;
  }

  add(text: string): void {
    this.text += text;
    if (this.text.length > scannedMax) this.scan();
  }

  /** Call it when the process has ended. */
  scan(): void {
    for (const { error, place } of uncaughtIn(this.text)) {
      const key = `${error} ${place}`;
      if (!this.noted.has(key)) this.note(['uncaught', error, [], place]);
      this.noted.add(key);
    }
    this.text = this.text.slice(-overlap);
  }
}
