/**
 * What the runner prints: a line for each task, and last the failures, each with the command that reproduces it,
 * followed by `N passed, N failed`.
 */
import { shellQuote } from '../../harness/text/shellQuote.ts';
import type { Outcome, Task } from './task.ts';

const slowestShown = 5;

export const print = (text: string): boolean => process.stdout.write(`${text}\n`);
const formatSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;

export class Report {
  private readonly failed: { readonly text: string; readonly command: string }[] = [];
  private readonly slowest: NonNullable<Outcome['slowest']>[] = [];
  private passed = 0;
  private skipped = 0;
  private leftToLong = 0;

  add(task: Task, { passed, skipped, leftToLong, failures, slowest }: Outcome, seconds: number): void {
    const counts = [`${passed} passed`];
    if (failures.length > 0) counts.push(`${failures.length} failed`);
    if (skipped > 0) counts.push(`${skipped} skipped`);
    if (leftToLong > 0) counts.push(`${leftToLong} left to test:long`);
    print(
      `${failures.length > 0 ? '✘' : '✔'} ${task.name}: ${counts.join(', ')} (${formatSeconds(seconds)})`,
    );
    for (const { title, text } of failures) {
      if (title !== '') print(`    ✘ ${title}`);
      this.addFailure(text, reproCommand(task, title));
    }
    this.passed += passed;
    this.skipped += skipped;
    this.leftToLong += leftToLong;
    if (slowest !== undefined) this.slowest.push(slowest);
  }

  addFailure(text: string, command: string): void {
    this.failed.push({ text, command });
  }

  /** Returns whether the run has passed. With CI set, a skipped test is a failure. */
  finish(seconds: number): boolean {
    const { passed, skipped, failed } = this;
    const slowest = this.slowest.toSorted((one, other) => other.seconds - one.seconds);
    print(`\n${formatSeconds(seconds)}; the slowest tests:`);
    for (const test of slowest.slice(0, slowestShown))
      print(`  ${formatSeconds(test.seconds)}  ${test.title}`);
    if (this.leftToLong > 0)
      print(`\nTests of these files that are left to npm run test:long: ${this.leftToLong}`);
    for (const { text, command } of failed) print(`\n✘ ${text.trim()}\n\n  repeat  ${command}`);
    const skipsFail = Boolean(process.env['CI']) && skipped > 0;
    if (skipsFail) print(`\n${skipped} skipped: in CI that is a failure`);
    const failures = failed.length + (skipsFail ? skipped : 0);
    print(`\n${passed} passed, ${failures} failed${skipped > 0 && !skipsFail ? `, ${skipped} skipped` : ''}`);
    return failures === 0 && passed > 0;
  }
}

export function reproCommand({ kind, name }: Task, title: string): string {
  if (kind === 'check') return `npm run ${name}`;
  return title === '' ? `npm test -- ${name}` : `npx mocha ${name} -f ${shellQuote(title)}`;
}
