/**
 * A worker process for tests. It runs the tasks that its parent sends, one at a time, and reports each
 * outcome. When the parent disconnects, anything that keeps the process alive is a failure.
 */
import { spawnSync } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { format } from 'node:util';
import Mocha from 'mocha';
import { longTests, prerequisites } from './channels.ts';
import { wholeFailure, type Failure, type Outcome, type Task } from './task.ts';
import { keepOnly, type Part } from './tiers.ts';

/** Far above what any test takes on a busy machine: it catches hangs, not slowness. Matches `.mocharc.json`. */
const timeoutMs = 600_000;
/** How long handles may stay open after the last test. */
const exitTimeoutMs = 30_000;

// Node parses these certificates at every start, which can treble its cost. Only the checks use the network.
const environmentOfChecks = { ...process.env };
delete process.env['NODE_EXTRA_CA_CERTS'];

let usesSystem = false;
const systemChannels = ['child_process', 'net.client.socket', 'net.server.socket', 'udp.socket'];
for (const channel of [...systemChannels, prerequisites.name]) {
  subscribe(channel, () => {
    usesSystem = true;
  });
}

let leftToLong = 0;
longTests.subscribe(() => leftToLong++);

/** A check's output is shown only when it fails. */
function runCheck(script: string): Outcome {
  const options = { shell: true, env: environmentOfChecks, encoding: 'utf8', maxBuffer: Infinity } as const;
  const { status, stdout, stderr } = spawnSync(`npm run --silent ${script}`, options);
  if (status === 0) return { passed: 1, skipped: 0, leftToLong: 0, failures: [], usesSystem: true };
  return wholeFailure(`${script}\n${stdout}${stderr}`);
}

async function runTests(module: string, part: Part | undefined): Promise<Outcome> {
  usesSystem = false;
  leftToLong = 0;
  const mocha = new Mocha({ timeout: timeoutMs, reporter: Mocha.reporters.Base, forbidOnly: true });
  mocha.addFile(module);
  await mocha.loadFilesAsync();
  if (part !== undefined) keepOnly(mocha.suite, part);
  let slowest = { title: '', seconds: 0 };
  const failures: Failure[] = [];
  return new Promise((resolve) => {
    const runner = mocha.run(() => {
      const { passes: passed = 0, pending: skipped = 0 } = runner.stats ?? {};
      // Otherwise its listeners would stay attached to the process.
      mocha.dispose();
      resolve({ passed, skipped, leftToLong, failures, slowest, usesSystem });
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

async function run(task: Task): Promise<Outcome> {
  try {
    return task.kind === 'check' ? runCheck(task.name) : await runTests(task.module, task.part);
  } catch (error) {
    // A file that cannot even be loaded is a failure like any other.
    const why = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return wholeFailure(`${task.name}\n${why}`);
  }
}

process.setSourceMapsEnabled(true);
process.on('message', (task: Task) => {
  void run(task).then((outcome) => process.send?.(outcome));
});
process.on('disconnect', () => {
  setTimeout(() => {
    process.stderr.write(`still open after the tests: ${process.getActiveResourcesInfo().join(', ')}\n`);
    process.exit(1);
  }, exitTimeoutMs).unref();
});
