/** The `jepsen` command: parses flags, calls `runTest`, and prints the verdict. */
import { Command } from 'commander';
import { jsonLine } from '../../../reports/data/text.ts';
import { suiteOfRun, type Suite } from '../../../reports/ci/cases.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Checked, RunProgress, RunResult, RunSettings } from '../../contract/runOptions.ts';
import { runTest } from '../../engine/runTest.ts';
import { flagArgs } from '../../text/flags.ts';
import { noteUnrevealedBug } from '../modelFlags.ts';
import { reportTo } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { marked } from '../summary.ts';
import { doctorCommand } from './doctor.ts';
import { addRunFlags, settingsIn } from './flags.ts';
import { listCommand } from './list.ts';
import { LiveView } from './liveView.ts';
import { rejectUntested, verdictText, type OutputFlags } from './output.ts';

const examples = `
Examples:
  npm run jepsen -- --model raft --faults kill,partition --time-limit 1m
  npm run jepsen -- --model raft --bug ack-before-commit --seed 42
  npm run jepsen -- test/submissions/quorum-python --test stale-read
  npm run jepsen -- --system redis

Exit codes: 0 valid, 1 violation, 2 unknown, 3 the program could not be tested,
99 --fail-if, 130 interrupted, 254 usage error, 255 harness error.`;

export function jepsenCommand(): Command {
  const command = new Command('jepsen').description('Test a cluster of real processes under faults');
  return addRunFlags(command)
    .addHelpText('after', examples)
    .argument('[path]', "your program's folder, or a file with your own test")
    .allowExcessArguments(true)
    .action(jepsen)
    .hook('postAction', noteUnrevealedBug)
    .addCommand(listCommand())
    .addCommand(doctorCommand());
}

async function jepsen(_path: unknown, flags: OutputFlags, command: Command): Promise<void> {
  const settings = settingsIn(command);
  warnOfUnusedLoad(settings);
  if (settings.test === 'all') return (await import('./allTests.ts')).runAllTests(settings, flags);
  const { repeat = 1 } = settings;
  let startedMs = performance.now();
  let live: LiveView | undefined;
  let interrupted = false;
  const suites: Suite[] = [];
  let result: RunResult | undefined;
  const onProgress = (progress: RunProgress): void => {
    if (progress.kind === 'planned') {
      if (repeat > 1) process.stderr.write(`run ${suites.length + 1} of ${repeat}\n`);
      (live = new LiveView(progress.config)).start();
    }
    if (progress.kind === 'status') live?.onView(progress.view);
    if (progress.kind === 'fault') live?.onRecord(progress.op);
    if (progress.kind === 'checking') live?.note('checking the history');
    if (progress.kind !== 'checked') return;
    live?.stop();
    ({ interrupted, result } = progress);
    if (flags.json !== true) printSummary(progress);
    suites.push(suiteOfRun(result, (performance.now() - startedMs) / 1000, progress.explanation));
    startedMs = performance.now();
  };
  const stop = stopOnSignals(() =>
    live?.note('stopping: healing faults and checking the history so far (Ctrl-C again to quit)'),
  );
  try {
    result = await runTest({ ...settings, signal: stop.signal, onProgress });
    rejectUntested(result);
    if (repeat > 1 && flags.json !== true && !interrupted)
      process.stdout.write(`${tally(result, suites.length)}\n`);
    process.exitCode = interrupted ? exitCodes.interrupted : exitCodeOf(result);
  } finally {
    live?.stop();
    stop.release();
    // Report a verdict that was reached even after an error, such as a full disk.
    if (result !== undefined && flags.json === true) process.stdout.write(jsonLine(result));
    if (result !== undefined) reportTo(flags.reporter, 'ordeal', suites);
  }
}

function printSummary(checked: Checked): void {
  if (checked.result.problem === undefined) process.stdout.write(`${verdictText(checked)}\n`);
}

/** The last line of `--seeds`. */
function tally(result: RunResult, runs: number): string {
  if (result.valid === 'unknown')
    return marked('unknown', `No violation in ${runs} runs, but seed ${result.seed} has no verdict`);
  const isValid = exitCodeOf(result) === exitCodes.valid;
  return marked(
    isValid,
    isValid ? `All ${runs} runs are valid` : `Run ${runs} failed, with seed ${result.seed}`,
  );
}

function exitCodeOf({ valid, traffic }: RunResult): number {
  if (valid === 'unknown') return exitCodes.unknown;
  if (!valid) return exitCodes.invalid;
  return traffic?.missed === undefined ? exitCodes.valid : exitCodes.threshold;
}

/** A directed test is the same test with or without these flags, so scripts may keep passing them. */
function warnOfUnusedLoad(settings: RunSettings): void {
  const unused = flagArgs(settings, ['rate', 'concurrency', 'timeLimit', 'faultInterval']).join(' ');
  if (settings.test !== undefined && unused !== '')
    process.stderr.write(`warning: --test defines its own operations and faults, and ignores ${unused}\n`);
}
