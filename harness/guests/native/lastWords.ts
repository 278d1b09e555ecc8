/** Explains the end of a node by its wait status and the end of its stderr. */
import { crashLimits } from '../../contract/crash.ts';
import { message } from '../../contract/messages/index.ts';
import { nameOfSignal } from './kernel/signals.ts';

/** Go follows the cause of a crash with the stacks of all goroutines. */
const charactersKept = 65_536;
const shown = { lines: crashLimits.lastLines, lineLength: crashLimits.textLength } as const;
/** How Go, Rust and Java begin the report of a crash. */
const crashReport = /^(panic: |fatal error: |thread '.*panicked|Exception in thread )/;
/** Node.js ends its report with its version, after the error's stack and fields. */
const nodeReport = { start: /^\w*(Error|Exception)\b.*: /, end: /^Node\.js v\d/ } as const;
/** Empty lines, and those with which Python underlines code. */
const wordless = /^[\s^~]*$/;

export class LastWords {
  private stderr = '';

  add(text: string): void {
    this.stderr += text;
    if (this.stderr.length > 2 * charactersKept) this.stderr = this.stderr.slice(-charactersKept);
  }

  /** Completes "n1 …". A run's hash covers this text, so better quotes belong in crashes/. */
  explain(status: number): string {
    const signal = status & 0x7f;
    const how =
      signal === 0
        ? `exited with code ${status >> 8}`
        : message('ended-by', { signal: nameOfSignal(signal), where: '' }).text;
    return [how, ...(status === 0 ? [] : this.lines())].join('\n  ');
  }

  /** Those that have words. */
  allLines(): readonly string[] {
    return this.stderr.split('\n').filter((line) => !wordless.test(line));
  }

  /** The start of the report of a crash, or else the last lines. */
  lines(): readonly string[] {
    const lines = this.allLines();
    const start = nodeReport.end.test(lines.at(-1) ?? '') ? nodeReport.start : crashReport;
    const report = lines.findLastIndex((line) => start.test(line));
    const quoted = report < 0 ? lines.slice(-shown.lines) : lines.slice(report, report + shown.lines);
    return quoted.map((line) => line.slice(0, shown.lineLength));
  }
}
