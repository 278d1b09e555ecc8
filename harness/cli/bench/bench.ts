/** The `bench` command: its flags, and the printing of progress and results. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command, Option } from 'commander';
import { models } from '../../../nodes/index.ts';
import { resumeCommand } from '../../bench/config.ts';
import { defaultNetwork, keyChoices, mixes } from '../../bench/plan/plan.ts';
import { benchJson } from '../../bench/results.ts';
import {
  benchLimits,
  runBench,
  type BenchOptions,
  type BenchOutcome,
  type BenchProgress,
} from '../../bench/runBench.ts';
import { exitCodes, ProgramError } from '../../contract/exit.ts';
import { networkForms } from '../../latency/networks.ts';
import { wholeNumber } from '../flagValues.ts';
import { spelled } from '../spelling.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { lasting, WorkProgress } from '../workProgress.ts';
import { assessmentLines, benchSummary } from './summary.ts';

const namesOf = (items: readonly { readonly name: string }[]): string =>
  items.map(({ name }) => name).join(', ');
const collect = (value: string, earlier: readonly string[]): readonly string[] => [...earlier, value];
const repeatable = (flags: string, meaning: string): Option =>
  new Option(flags, meaning).argParser(collect).default([], 'none');

const examples = `
Examples:
  npm run bench                                                  the whole plane r × w of three replicas
  npm run bench -- --sim --sweep n=3,5 --sweep r=1..n --sweep w=1..n
  npm run bench -- --model raft --sweep reads=read-index,lease,leader --latency wan
  npm run bench -- --compare raft,leader-follower,quorum,eventual
  npm run bench -- --sim --fail-if 'p99>50ms' --fail-if 'fresh@10ms<99.9%'
  npm run bench -- --submission test/submissions/eventual-node --model eventual
  npm run bench -- --resume                                      goes on with the newest one

Exit codes: 0 measured, 1 one breaks what it claims, 2 a threshold was not measured, 3 the program of --submission cannot be
measured, 99 a threshold was missed or something got worse, 130 interrupted, 254 usage, 255 the harness failed.
Results go to runs/<time>-bench-<model>-<seed>/; runs/latest-bench is the newest.`;

export function benchCommand(): Command {
  return new Command('bench')
    .description(
      'compares quorum sizes, options and models: latency, throughput, staleness, failures, verdict',
    )
    .option('--model <name>', `what to measure: ${namesOf(models)} (default: quorum)`)
    .option('--compare <names>', 'several models beside each other, comma-separated')
    .option(
      '--submission <dir>',
      'measure the program of this folder, which has a submission.json; --model or --compare put others beside it',
    )
    .option('--nodes <n>', "size of the cluster (default: the model's)", wholeNumber(...benchLimits.nodes))
    .addOption(
      repeatable('--set <option=value>', 'an option of the model, repeatable (see: npm run jepsen -- list)'),
    )
    .addOption(
      repeatable(
        '--sweep <option=values>',
        'all values of an option in turn: a,b or a..b; with others every combination',
      ),
    )
    .option('--sim', 'in virtual time alone: a minute, and the same seed gives the same results')
    .option('--real', 'on real processes alone')
    .option('--latency <network>', `${networkForms} (default: ${defaultNetwork})`)
    .option('--mix <name>', `reads and writes: ${namesOf(mixes)} (default: half)`)
    .option('--keys <name>', `which keys are asked for: ${namesOf(keyChoices)} (default: uniform)`)
    .option('--full', 'all mixes and keys, and twelve rounds on real processes instead of eight')
    .addOption(
      repeatable('--fail-if <expression>', "exit 99 if a subject does this, as 'p99>50ms'; repeatable"),
    )
    .option('--baseline <file>', 'exit 99 if something got worse since this bench.json')
    .option('--resume', 'go on with the newest benchmark, or with that of --out')
    .option(
      '--seed <n>',
      'repeats an earlier one (default: random, printed)',
      wholeNumber(...benchLimits.seed),
    )
    .option(
      '--jobs <n>',
      'processes for virtual time (default: one a core)',
      wholeNumber(...benchLimits.jobs),
    )
    .option('--out <dir>', 'where folders of results are made (default: runs)')
    .option('--json', 'print bench.json on stdout')
    .addHelpText('after', examples)
    .action(bench);
}

async function bench({
  json = false,
  ...options
}: BenchOptions & { readonly json?: boolean }): Promise<void> {
  const stop = stopOnSignals(() =>
    process.stderr.write('\nstopping: what was measured is kept; once more to kill\n'),
  );
  let progress: WorkProgress | undefined;
  const onProgress = (event: BenchProgress): void => {
    if (event.type === 'step-started') return progress?.begin(event.description);
    if (event.type === 'step-finished') return progress?.end(event.estimatedSeconds);
    const lines = [event.repro, ...event.skipped.map(({ name, why }) => `left out: ${name}: ${why}`)];
    if (event.estimatedSeconds > 0) lines.push(`this takes about ${lasting(event.estimatedSeconds)}`);
    process.stderr.write(`${lines.join('\n')}\n`);
    progress = new WorkProgress(event.estimatedSeconds);
  };
  const outcome = await runBench({
    ...options,
    signal: stop.signal,
    onProgress,
    launcher: process.argv[1] ?? '',
  }).finally(() => {
    progress?.stop();
    stop.release();
  });
  if (json) process.stdout.write(benchJson(outcome.results));
  // A submission that cannot be tested leaves nothing to summarize or resume.
  if (!(outcome.error instanceof ProgramError)) printOutcome(outcome, json);
  if (outcome.error !== null) throw outcome.error;
  process.exitCode = stop.signal.aborted ? exitCodes.interrupted : outcome.assessment.exitCode;
}

function printOutcome({ results, folder, assessment }: BenchOutcome, json: boolean): void {
  const lines = [
    ...(json ? [] : [benchSummary(results)]),
    ...assessmentLines(assessment, results.subjects.length),
    ...(results.isPartial ? [`go on   ${spelled(resumeCommand(folder))}`] : []),
    `repeat  ${results.repro}`,
    `report  ${pathToFileURL(join(folder, 'bench.html')).href}`,
  ];
  (json ? process.stderr : process.stdout).write(`${lines.join('\n')}\n`);
}
