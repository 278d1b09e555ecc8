/**
 * `npm test` runs the light tests, and each main use end to end. `npm run test:all` runs every test, the type check of the
 * source, lint and the format check. Words select test files by their path, from all of them.
 * Failures come last, each with the command that reproduces it, followed by `N passed, N failed`. With CI set, a skipped test
 * is a failure.
 *
 * Test files run in lanes, two more than there are cores, because tests on real processes mostly wait. One lane starts with
 * the checks and the CPU-bound tests, the others with the real processes.
 *
 * `mocha --parallel` cannot replace this. It hands files to workers from a single queue, so it cannot keep CPU-bound tests
 * to one worker while real clusters run, nor use a worker for the checks. It also terminates its workers, which hides the
 * leaked handles that fail a lane here. And each worker would load the sources through tsx, where lanes share one build.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { glob } from 'zx';
import { compiled } from '../harness/build/compiled.js';
import { $ } from '../harness/build/shell.ts';
import { shellQuote } from '../harness/text/shellQuote.ts';
import type { Failure, Outcome, TestFile } from './lane.ts';
import { slowFiles } from './slowFiles.ts';

const lanesMax = 4;
/**
 * Most tests finish before optimised code would pay off, and a larger young generation never has to copy their
 * garbage. This saves a fifth of the CPU time. From Node 22, V8 delays optimisation by default.
 */
const v8Flags = [
  '--max-semi-space-size=64',
  ...(process.version.startsWith('v20.') ? ['--interrupt-budget=400000'] : []),
];
const slowestShown = 5;
/** A file is of the first kind that matches. Slow kinds start first, so that no lane is left alone with a slow file. */
const kinds = {
  runs: /^test\/(e2e|platforms|readme|recipes|harness\/targets\/submission\/run)/,
  processes:
    /^test\/(harness\/(bench\/(processes|self)|build|cli|engine|init|playground\/browser|targets|runtime\/(?!sim)|grading\/(handout|simulation|calibration|catalogue|trials\/(runTrial|sandboxed)))|nodes\/host|reports\/.*(browser|simulatedStory)|submissions)/,
  heavy: /\.fuzz\.|[bB]ugs\.|\/directed\/|\/bench\/(simulated|staleness)\//,
  light: /./,
};
type Kind = keyof typeof kinds;

/** Testing a model, comparing quorum sizes, and grading. */
const mainUses = ['test/e2e/mainUses.test.ts', 'test/e2e/grade.test.ts'];

function kindOf(file: string): Kind {
  if (slowFiles.includes(file)) return 'heavy';
  return (Object.keys(kinds) as Kind[]).find((kind) => kinds[kind].test(file)) ?? 'light';
}

const print = (text: string): boolean => process.stdout.write(`${text}\n`);
const formatSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;

type Task = (lane: Lane) => Promise<void>;

interface Failed extends Failure {
  /** The command that reproduces it. */
  readonly command: string;
}

const outcomes: Outcome[] = [];
const failed: Failed[] = [];
let passed = 0;

/** Runs an npm script to its end; its output is shown only when it fails. */
async function check(script: string): Promise<void> {
  const { ok, stdall, duration } = await $({ nothrow: true })`npm run --silent ${script}`;
  print(`${ok ? '✔' : '✘'} ${script} (${formatSeconds(duration / 1000)})`);
  if (ok) passed++;
  else failed.push({ title: script, text: `${script}\n${stdall}`, command: `npm run ${script}` });
}

/** A worker process for tests. It is replaced if a test crashes it. */
class Lane {
  private readonly program: string;
  private child: ChildProcess | undefined;

  constructor(program: string) {
    this.program = program;
  }

  async run(test: TestFile): Promise<void> {
    const child = (this.child ??= fork(this.program, { execArgv: v8Flags }));
    const outcome = await new Promise<Outcome | string>((resolve) => {
      const onMessage = (message: unknown): void => {
        child.off('exit', onExit);
        resolve(message as Outcome);
      };
      const onExit = (code: number | null, signal: string | null): void => {
        child.off('message', onMessage);
        resolve(`the process of the tests ended with ${signal ?? code}`);
      };
      child.once('message', onMessage).once('exit', onExit).send(test);
    });
    if (typeof outcome === 'string') {
      this.child = undefined;
      failed.push({
        title: test.file,
        text: `${test.file}\n${outcome}`,
        command: `npm test -- ${test.file}`,
      });
      print(`✘ ${test.file}: ${outcome}`);
    } else recordOutcome(outcome);
  }

  /** A handle that a test has leaked keeps the process alive, which is detected here. */
  async end(): Promise<void> {
    const child = this.child;
    if (child === undefined) return;
    const ended = new Promise<number | null>((resolve) => child.once('exit', resolve));
    child.disconnect();
    const code = await ended;
    if (code !== 0 && code !== null)
      failed.push({ title: '', text: 'Tests have left something open', command: 'npm test' });
  }
}

function recordOutcome(outcome: Outcome): void {
  const { file, failures, skipped, seconds } = outcome;
  const counts = [
    `${outcome.passed} passed`,
    ...(failures.length > 0 ? [`${failures.length} failed`] : []),
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
  ];
  print(`${failures.length > 0 ? '✘' : '✔'} ${file}: ${counts.join(', ')} (${formatSeconds(seconds)})`);
  for (const { title } of failures) print(`    ✘ ${title}`);
  outcomes.push(outcome);
  passed += outcome.passed;
  failed.push(...failures.map((failure) => ({ ...failure, command: reproCommand(file, failure.title) })));
}

function reproCommand(file: string, title: string): string {
  const filter = title === '' ? '' : ` -f ${shellQuote(title)}`;
  return `npx mocha ${file}${filter}`;
}

async function runAll(checks: readonly string[], files: readonly string[]): Promise<void> {
  const laneFile = 'test/lane.ts';
  const folders = ['nodes', 'harness', 'workloads', 'reports', 'test'];
  const folder = await compiled({ entries: [laneFile, ...files], folders });
  const moduleOf = (file: string): string => join(folder, file.replace(/\.tsx?$/, '.mjs'));
  const lanes = Array.from(
    { length: Math.min(lanesMax, availableParallelism() + 2) },
    () => new Lane(moduleOf(laneFile)),
  );
  // Reversed, so that slow files start first within a kind too: the simulator's tests sort near the end.
  const tasks = (kind: Kind): Task[] =>
    files
      .filter((file) => kindOf(file) === kind)
      .toReversed()
      .map((file) => (lane) => lane.run({ file, module: moduleOf(file) }));
  const waiting = [...tasks('runs'), ...tasks('processes')];
  const computing = [
    ...checks.map(
      (script): Task =>
        () =>
          check(script),
    ),
    ...tasks('heavy'),
    ...tasks('light'),
  ];
  const work = async (lane: Lane, at: number): Promise<void> => {
    const [preferred, others] = at < lanes.length - 1 ? [waiting, computing] : [computing, waiting];
    const next = (): Task | undefined => preferred.shift() ?? others.shift();
    for (let task = next(); task !== undefined; task = next()) await task(lane);
    return lane.end();
  };
  await Promise.all(lanes.map(work));
}

function report(seconds: number): void {
  const slowest = outcomes.map(({ file, slowest }) => ({ file, ...slowest }));
  slowest.sort((one, other) => other.seconds - one.seconds);
  print(`\n${formatSeconds(seconds)}; the slowest tests:`);
  for (const { title, seconds: took } of slowest.slice(0, slowestShown))
    print(`  ${formatSeconds(took)}  ${title}`);
  for (const { text, command } of failed) print(`\n✘ ${text.trim()}\n\n  repeat  ${command}`);
  const skipped = outcomes.reduce((sum, outcome) => sum + outcome.skipped, 0);
  const skipsFail = Boolean(process.env['CI']) && skipped > 0;
  if (skipsFail) print(`\n${skipped} skipped: in CI that is a failure`);
  const failures = failed.length + (skipsFail ? skipped : 0);
  process.exitCode = failures === 0 && passed > 0 ? 0 : 1;
  print(`\n${passed} passed, ${failures} failed${skipped > 0 && !skipsFail ? `, ${skipped} skipped` : ''}`);
}

const { values, positionals: words } = parseArgs({
  options: { all: { type: 'boolean' } },
  allowPositionals: true,
});
const all = glob.sync('test/**/*.test.{ts,tsx}').sort();
if (words.length > 0)
  await runAll(
    [],
    all.filter((file) => words.some((word) => file.includes(word))),
  );
else if (values.all) await runAll(['typecheck', 'lint'], all);
else
  await runAll(
    [],
    all.filter((file) => kindOf(file) === 'light' || mainUses.includes(file)),
  );
report(performance.now() / 1000);
