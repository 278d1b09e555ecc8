/** The `bench` command: its flags, and the printing of progress and results. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command, Option } from 'commander';
import { models } from '../../../nodes/index.ts';
import {
  benchJson,
  benchLimits,
  defaultNetwork,
  keyChoices,
  mixes,
  programNetwork,
  resumeCommand,
  runBench,
  type BenchOptions,
  type BenchOutcome,
  type BenchProgress,
} from '../../bench/index.ts';
import { namesOf } from '../../text/choice.ts';
import { commandIn } from '../../text/commandIn.ts';
import { exitCodes, ProgramError } from '../../contract/exit.ts';
import { defaultFailureProbability } from '../../decision/availability.ts';
import { probability, repeated, wholeNumber } from '../flagValues.ts';
import { comparedSettings } from '../pathArgument.ts';
import { reporterFlag, reportTo, type Reporter } from '../reporters.ts';
import { addFlags, commonFlags, flag } from '../sharedFlags.ts';
import { spelled } from '../spelling.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { print, printNote } from '../terminal.ts';
import { formatSeconds, WorkProgress } from '../workProgress.ts';
import type { Language } from '../../contract/language.ts';
import { benchSuites } from './suites.ts';
import { assessmentLines } from './summary.ts';
import { outcomeText } from './outcome.ts';
import { localized } from '../../contract/messages/index.ts';
import { warningLine } from '../words.ts';
import { benchWords } from './words.ts';
import { purposes } from '../purposes.ts';

const epilogue = `
Examples:
  npm run bench                  all quorum sizes, one-round and ABD
  npm run bench -- --sim --nodes 3,5
  npm run bench -- --sim --latency wan --availability 99.99% --mix 80%
  npm run bench -- --model raft --sweep reads=read-index,lease --latency wan
  npm run bench -- --compare raft,leader-follower,quorum,eventual
  npm run bench -- my-program --sim
  npm run bench -- my-program --model eventual
  npm run bench -- --system redis --latency 10ms --guarantee none
  npm run bench -- --sim --fail-if 'p99>50ms' --fail-if 'fresh@10ms<99.9%'

Exit codes:
  0  passed                              99   a failed threshold or regression
  1  a claimed guarantee was violated    130  interrupted
  2  no data for a threshold             254  usage error
  3  the program cannot be measured      255  Ordeal failed

Results: bench.html, table.csv and plots/ in runs/latest-bench
Manual: harness/docs/benchmarks.md`;

export function benchCommand(): Command {
  const command = new Command('bench')
    .description(purposes.bench)
    .argument('[path]', 'your program or test; add --model or --compare to compare it with reference models');
  return addFlags(command, {
    [commonFlags]: [
      flag('model', { help: namesOf(models), byDefault: 'quorum' }),
      new Option('--compare <names>', 'several models, comma-separated'),
      flag('set'),
      new Option(
        '--sweep <option=values>',
        'try several values, such as r=1,3 or r=1..3; several sweeps try every combination',
      ).argParser(repeated),
      flag('latency', {
        byDefault: `${defaultNetwork}, measured at LinkedIn; ${programNetwork} for --system and for your program`,
      }),
      new Option('--sim', 'only in virtual time: fast and deterministic'),
      new Option('--real', 'only on real processes'),
    ],
    'System under test:': [
      flag('submission'),
      flag('system'),
      new Option('--nodes <n>', "cluster size, or several such as 3,5 (default: the model's)").argParser(
        sizesIn,
      ),
    ],
    'Across regions:': regionFlags(),
    'What the recommendation has to meet:': requirementFlags(),
    'How to measure:': [
      new Option('--mix <share>', `share of reads: a percentage, ${namesOf(mixes)} (default: half)`),
      new Option('--keys <name>', `key distribution: ${namesOf(keyChoices)} (default: uniform)`),
      new Option(
        '--failure-probability <p>',
        `the probability that a node is down (default: ${defaultFailureProbability})`,
      ).argParser(probability),
      new Option('--full', 'the long benchmark: all mixes, all key distributions and 12 repetitions'),
      flag('seed'),
      flag('jobs', { byDefault: 'one per core' }),
    ],
    'Pass or fail:': [
      flag('fail-if', { help: "exit 99 on a condition such as 'p99>50ms'; repeatable" }),
      new Option('--baseline <file>', 'exit 99 on a regression against this bench.json'),
    ],
    'Output:': [
      flag('out', { byDefault: 'runs' }),
      new Option('--resume', 'resume the latest benchmark, or the one in --out'),
      new Option('--verbose', 'print all tables'),
      reporterFlag(),
      flag('json', { help: 'print bench.json' }),
    ],
  })
    .addHelpText('after', epilogue)
    .action(bench);
}

function sizesIn(text: string): number | string {
  const sizes = new Set(text.split(',').map((size) => wholeNumber(...benchLimits.nodes)(size.trim())));
  return sizes.size === 1 ? [...sizes][0]! : [...sizes].join();
}

function regionFlags(): readonly Option[] {
  return [
    new Option(
      '--clients-in <regions>',
      'where the clients are, such as tokyo=80%,ireland=20% (default: in all regions equally)',
    ),
    new Option(
      '--placement <regions>',
      'where the nodes are, such as tokyo=2,ireland=1; repeatable (default: best)',
    ).argParser(repeated),
    new Option('--leader <region>', 'where the leader is; repeatable (default: best)').argParser(repeated),
  ];
}

function requirementFlags(): readonly Option[] {
  const { surviveNodes, surviveRegions, surviveDisks } = benchLimits;
  return [
    flag('guarantee', { help: 'the guarantee needed, or none', byDefault: 'linearizable' }),
    new Option(
      '--survive-nodes <n>',
      'node failures to survive (default: as a majority does, at least 1)',
    ).argParser(wholeNumber(...surviveNodes)),
    new Option('--survive-regions <n>', 'lost regions to survive (default: 1)').argParser(
      wholeNumber(...surviveRegions),
    ),
    new Option(
      '--survive-disks <n>',
      'lost disks that a write has to survive (default: one per node failure)',
    ).argParser(wholeNumber(...surviveDisks)),
    new Option('--availability <share>', 'the lowest availability, such as 99.99%'),
    new Option('--max-latency <time>', 'the highest mean latency, such as 80ms'),
  ];
}

interface Flags extends BenchOptions {
  readonly language: Language;
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly reporter: readonly Reporter[];
}

async function bench(
  _path: unknown,
  { json = false, verbose = false, reporter, ...flags }: Flags,
  command: Command,
): Promise<void> {
  const { language } = flags;
  const words = benchWords[language];
  const options = { ...flags, ...comparedSettings(command) };
  const stop = stopOnSignals(() => printNote(words.stopping));
  let progress: WorkProgress | undefined;
  const onProgress = (reported: BenchProgress): void => {
    const event = localized(reported, language);
    if (event.type === 'step-started')
      return verbose ? progress?.start(event.description) : progress?.startQuietly(event.description);
    if (event.type === 'step-finished') return progress?.end(event.estimatedSeconds);
    if (event.type === 'warning') return printNote(warningLine(event.text, language));
    if (event.type === 'simulated') return printNote(words.simulatedReport(reportUrl(event.folder)));
    const lines = [
      commandIn(event.repro, language),
      ...event.skipped.map(({ name, why }) => words.skipping(name, why)),
    ];
    if (event.estimatedSeconds > 0) lines.push(words.estimatedTime(formatSeconds(event.estimatedSeconds)));
    printNote(lines.join('\n'));
    progress = new WorkProgress(event.estimatedSeconds, language);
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
  if (!(outcome.error instanceof ProgramError)) printOutcome(outcome, { json, verbose, language });
  reportTo(reporter, 'bench', benchSuites(outcome));
  if (outcome.error !== null) throw outcome.error;
  process.exitCode = stop.signal.aborted ? exitCodes.interrupted : outcome.assessment.exitCode;
}

function reportUrl(folder: string): string {
  return pathToFileURL(join(folder, 'bench.html')).href;
}

function printOutcome(
  { results, folder, assessment }: BenchOutcome,
  { json, verbose, language }: Pick<Flags, 'json' | 'verbose' | 'language'>,
): void {
  const words = benchWords[language];
  const lines = [
    ...assessmentLines(localized(assessment, language), results.subjects.length, language),
    ...(results.isPartial ? [words.resume(commandIn(spelled(resumeCommand(folder)), language))] : []),
    words.repeat(commandIn(results.repro, language)),
    words.report(reportUrl(folder)),
    words.table(join(folder, 'table.csv')),
    ...(existsSync(join(folder, 'plots')) ? [words.plots(join(folder, 'plots', '*.svg'))] : []),
  ];
  if (json) printNote(lines.join('\n'));
  else print(outcomeText(results, lines, verbose, language));
}
