/** The `jepsen` command: parses flags, calls `runTest`, and prints the verdict. */
import { Command } from 'commander';
import { jsonLine } from '../../../reports/data/text.ts';
import { closest } from '../../base/closest.ts';
import { suiteOfRun, type Suite } from '../../../reports/ci/cases.ts';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import type { Checked, RunProgress, RunResult } from '../../contract/runOptions.ts';
import { runTest } from '../../engine/runTest.ts';
import { reporterOption, reportTo } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { marked } from '../summary.ts';
import { doctorCommand } from './doctor.ts';
import { addRunFlags, settingsIn } from './flags.ts';
import { listCommand } from './list.ts';
import { LiveView } from './liveView.ts';
import { rejectUntested, verdictText, type OutputFlags } from './output.ts';

const examples = `
Examples:
  npm run jepsen -- --model raft --faults kill,partition --time-limit 60
  npm run jepsen -- --model raft --bug ack-before-commit --seed 42
  npm run jepsen -- --submission test/submissions/quorum-python --test stale-read
  npm run jepsen -- --system redis

Exit codes: 0 valid, 1 violation, 2 unknown, 3 the program could not be tested,
99 --fail-if, 130 interrupted, 254 usage error, 255 harness error.`;

export function jepsenCommand(): Command {
  const command = new Command('jepsen').description('Test a cluster of real processes under faults');
  return addRunFlags(command)
    .addOption(reporterOption())
    .option('--json', "print results.json, with the run folder's path added")
    .addHelpText('after', examples)
    .allowExcessArguments(true)
    .action(jepsen)
    .addCommand(listCommand())
    .addCommand(doctorCommand());
}

async function jepsen(flags: OutputFlags, command: Command): Promise<void> {
  const settings = settingsIn(command);
  if ((settings.maelstrom ?? settings.bin ?? settings.submission) === undefined) rejectArguments(command);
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

/** The last line of `--repeat`. */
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

/** A bare word is a misspelled subcommand, or a value whose flag is missing. */
function rejectArguments({ args: [word], commands }: Command): void {
  if (word === undefined) return;
  const names = commands.map((command) => command.name());
  const nearest = closest(word, names);
  const hint = nearest === null ? '' : ` Did you mean '${nearest}'?`;
  throw new UsageError(
    `too many arguments: '${word}' is not the value of any flag.${hint} ` +
      `The subcommands are ${names.join(' and ')}; values follow their flags, as in --model raft`,
  );
}
