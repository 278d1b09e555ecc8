/**
 * A worker process of `npm test`. It runs the test files that its parent sends, one at a time, and reports each
 * outcome. When the parent disconnects, anything that keeps the process alive is a failure.
 */
import { format } from 'node:util';
import Mocha from 'mocha';

/** A test file and its compiled module. */
export interface TestFile {
  readonly file: string;
  readonly module: string;
}

export interface Failure {
  /** The full title of what failed, or of the suite whose hook failed. */
  readonly title: string;
  /** The message as mocha prints it, with the diff and the stack trace. */
  readonly text: string;
}

export interface Outcome {
  readonly file: string;
  readonly passed: number;
  readonly skipped: number;
  readonly failures: readonly Failure[];
  readonly seconds: number;
  readonly slowest: { readonly title: string; readonly seconds: number };
}

/** Far above what any test takes on a busy machine: it catches hangs, not slowness. Matches `.mocharc.json`. */
const timeoutMs = 600_000;
/** How long handles may stay open after the last test. */
const exitTimeoutMs = 30_000;

async function run({ file, module }: TestFile): Promise<Outcome> {
  const startedMs = performance.now();
  const mocha = new Mocha({ timeout: timeoutMs, reporter: Mocha.reporters.Base, forbidOnly: true });
  mocha.addFile(module);
  await mocha.loadFilesAsync();
  let slowest = { title: '', seconds: 0 };
  const failures: Failure[] = [];
  return new Promise((resolve) => {
    const runner = mocha.run(() => {
      const { passes: passed = 0, pending: skipped = 0 } = runner.stats ?? {};
      const seconds = (performance.now() - startedMs) / 1000;
      // Otherwise its listeners would stay attached to the process.
      mocha.dispose();
      resolve({ file, passed, skipped, failures, seconds, slowest });
    });
    runner.on('test end', (test) => {
      const seconds = (test.duration ?? 0) / 1000;
      if (seconds > slowest.seconds) slowest = { title: test.fullTitle(), seconds };
    });
    runner.on('fail', (test) => failures.push(failureOf(test)));
  });
}

function failureOf(test: Mocha.Test): Failure {
  const lines: string[] = [];
  const print = Mocha.reporters.Base.consoleLog;
  Mocha.reporters.Base.consoleLog = (...line: unknown[]) => lines.push(format(...line));
  try {
    Mocha.reporters.Base.list([test]);
  } finally {
    Mocha.reporters.Base.consoleLog = print;
  }
  const text = lines.join('\n').replace(/^\s*1\) /, '');
  return { title: titleOf(test), text };
}

function titleOf(failing: Mocha.Test | Mocha.Hook): string {
  return failing.type === 'hook' ? (failing.parent?.fullTitle() ?? '') : failing.fullTitle();
}

/** A file that cannot even be loaded is a failure like any other. */
function loadFailure(file: string, error: unknown): Outcome {
  const text = `${file}\n${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
  return {
    file,
    passed: 0,
    skipped: 0,
    failures: [{ title: '', text }],
    seconds: 0,
    slowest: { title: '', seconds: 0 },
  };
}

process.setSourceMapsEnabled(true);
process.on('message', (test: TestFile) => {
  void run(test)
    .catch((error: unknown) => loadFailure(test.file, error))
    .then((outcome) => process.send?.(outcome));
});
process.on('disconnect', () => {
  setTimeout(() => {
    process.stderr.write(`still open after the tests: ${process.getActiveResourcesInfo().join(', ')}\n`);
    process.exit(1);
  }, exitTimeoutMs).unref();
});
