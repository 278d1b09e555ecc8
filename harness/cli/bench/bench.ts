/** The `bench` command: its flags, and the printing of progress and results. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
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
import { namesOf } from '../../text/choice.ts';
import { exitCodes, ProgramError } from '../../contract/exit.ts';
import { defaultFailureProbability } from '../../../reports/bench/availability.ts';
import { probability, wholeNumber, repeated } from '../flagValues.ts';
import { spelled } from '../spelling.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { formatSeconds, WorkProgress } from '../workProgress.ts';
import { assessmentLines, benchSummary } from './summary.ts';

const epilogue = `
Examples:
  npm run bench                  all quorum sizes, one-round and ABD
  npm run bench -- --sim --sweep n=3,5 --sweep r=1..n --sweep w=1..n
  npm run bench -- --model raft --sweep reads=read-index,lease --latency wan
  npm run bench -- --compare raft,leader-follower,quorum,eventual
  npm run bench -- --submission my-program --model eventual
  npm run bench -- --system etcd --sweep reads=linearizable,serializable
  npm run bench -- --sim --fail-if 'p99>50ms' --fail-if 'fresh@10ms<99.9%'

Exit codes:
  0  passed                              99   a threshold failed, or a regression
  1  a claimed guarantee was violated    130  interrupted
  2  no data for a threshold             254  usage error
  3  the program cannot be measured      255  Ordeal failed

Results: runs/latest-bench/bench.html
Manual: harness/docs/benchmarks.md`;

export function benchCommand(): Command {
  return new Command('bench')
    .description('Compare the latency, throughput, staleness and availability of configurations')
    .optionsGroup('What to compare:')
    .option('--model <name>', `${namesOf(models)} (default: quorum)`)
    .option('--compare <names>', 'several models, comma-separated')
    .option(
      '--submission <dir>',
      'your program; add --model or --compare to compare it with reference models',
    )
    .option('--system <name>', 'a database, or a file that defines a test or a system')
    .option('--nodes <n>', 'cluster size (default: depends on the model)', wholeNumber(...benchLimits.nodes))
    .option('--set <option=value>', 'set a model option; repeatable (see npm run jepsen -- list)', repeated)
    .option(
      '--sweep <option=values>',
      'try several values, such as r=1,3 or r=1..3; several sweeps try every combination',
      repeated,
    )
    .optionsGroup('How to measure:')
    .option('--sim', 'only in virtual time: fast and deterministic')
    .option('--real', 'only on real processes')
    .option(
      '--latency <network>',
      `delay between nodes, such as 5ms, wan or a file (default: ${defaultNetwork}, a model of delays measured at LinkedIn)`,
    )
    .option('--clients-in <regions>', 'where the clients are, such as tokyo or tokyo=80%,ireland=20%')
    .option('--mix <name>', `share of reads: ${namesOf(mixes)} (default: half)`)
    .option('--keys <name>', `key distribution: ${namesOf(keyChoices)} (default: uniform)`)
    .option(
      '--failure-probability <p>',
      `the probability that a node is down (default: ${defaultFailureProbability})`,
      probability,
    )
    .option('--full', 'the long benchmark: all mixes, all key distributions and 12 rounds')
    .option('--seed <n>', 'random seed (default: random)', wholeNumber(...benchLimits.seed))
    .option('--jobs <n>', 'simulator processes (default: one per core)', wholeNumber(...benchLimits.jobs))
    .optionsGroup('Pass or fail:')
    .option('--fail-if <condition>', "exit 99 on a condition such as 'p99>50ms'; repeatable", repeated)
    .option('--baseline <file>', 'exit 99 on a regression against this bench.json')
    .optionsGroup('Output:')
    .option('--out <dir>', 'where result folders are created (default: runs)')
    .option('--resume', 'resume the latest benchmark, or the one in --out')
    .option('--json', 'print bench.json to stdout')
    .addHelpText('after', epilogue)
    .action(bench);
}

async function bench({
  json = false,
  ...options
}: BenchOptions & { readonly json?: boolean }): Promise<void> {
  const stop = stopOnSignals(() =>
    process.stderr.write(
      '\nstopping and saving the results so far; press Ctrl-C again to exit immediately\n',
    ),
  );
  let progress: WorkProgress | undefined;
  const onProgress = (event: BenchProgress): void => {
    if (event.type === 'step-started') return progress?.start(event.description);
    if (event.type === 'step-finished') return progress?.end(event.estimatedSeconds);
    if (event.type === 'simulated')
      return progress?.note(
        `simulated report  ${reportUrl(event.folder)}\nreload it when the real runs have finished`,
      );
    const lines = [event.repro, ...event.skipped.map(({ name, why }) => `skipping ${name}: ${why}`)];
    if (event.estimatedSeconds > 0) lines.push(`estimated time: ${formatSeconds(event.estimatedSeconds)}`);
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

function reportUrl(folder: string): string {
  return pathToFileURL(join(folder, 'bench.html')).href;
}

function printOutcome({ results, folder, assessment }: BenchOutcome, json: boolean): void {
  const lines = [
    ...(json ? [] : [benchSummary(results)]),
    ...assessmentLines(assessment, results.subjects.length),
    ...(results.isPartial ? [`resume  ${spelled(resumeCommand(folder))}`] : []),
    `repeat  ${results.repro}`,
    `report  ${reportUrl(folder)}`,
  ];
  (json ? process.stderr : process.stdout).write(`${lines.join('\n')}\n`);
}
