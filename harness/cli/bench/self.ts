/** The commands that benchmark Ordeal itself. Each loads its measuring code only when it runs. */
import { Command, Option } from 'commander';
import { plural, aligned } from '../../../reports/data/format.ts';
import type { RoundRequest } from '../../selfbench/checkers/benchCase.ts';
import type { CheckersSettings } from '../../selfbench/checkers/benchCheckers.ts';
import { benchCases } from '../../selfbench/checkers/cases.ts';
import { measure } from '../../selfbench/checkers/round.ts';
import { describeGrowth, describeOutputCost, duration, tableOf } from '../../selfbench/checkers/table.ts';
import type { FirstFailureSettings } from '../../selfbench/firstFailure/benchFirstFailure.ts';
import { bugRow, firstFailureLines } from '../../selfbench/firstFailure/table.ts';
import type { HarnessRound, HarnessSettings } from '../../selfbench/harness.ts';
import type { MaelstromBenchSettings, MaelstromBenchSummary } from '../../selfbench/maelstrom.ts';
import type { PorcupineRound, PorcupineSettings } from '../../selfbench/porcupine.ts';
import type { SimBenchSummary } from '../../selfbench/sim.ts';
import {
  libraryCase,
  nativeCases,
  programCase,
  referenceCase,
  type SimCase,
} from '../../selfbench/simCases.ts';
import type { Times } from '../../selfbench/timedProcess.ts';
import { searchJobProgram } from '../../build/processes.ts';
import { exitCodes, HarnessError, Interrupted, UsageError } from '../../contract/exit.ts';
import { seconds, wholeNumber } from '../flagValues.ts';
import { ownCommand } from '../ownCommand.ts';
import { stopOnSignals } from '../stopOnSignals.ts';

type Flags<Settings, Names extends keyof Settings> = Pick<Settings, Names> & { readonly json?: boolean };
type Counts<Names extends string> = Flags<Readonly<Record<Names, number>>, Names>;

function selfCommand(name: string, description: string, ...examples: readonly string[]): Command {
  const lines = examples.map((example) => `  npm run bench:${name} -- ${example}`);
  return new Command(`bench:${name}`)
    .description(description)
    .option('--json', 'print the results as JSON')
    .addHelpText(
      'after',
      `\nExamples:\n${lines.join('\n')}\n\nMethod and results: harness/docs/measurements.md`,
    );
}

async function interruptibly<T>(run: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const stop = stopOnSignals(() => (process.exitCode = exitCodes.interrupted));
  try {
    return await run(stop.signal);
  } catch (error) {
    throw stop.signal.aborted ? new Interrupted('interrupted before the benchmark finished') : error;
  } finally {
    stop.release();
  }
}

function progress(line: string): void {
  process.stderr.write(`${line}\n`);
}

function print(json: boolean | undefined, summary: unknown, lines: readonly string[]): void {
  process.stdout.write(`${json ? JSON.stringify(summary) : lines.join('\n')}\n`);
}

export function benchCheckersCommand(): Command {
  const caseLines = aligned(
    benchCases.map(({ name, meaning, aimMs }) => [`  ${name}`, `${meaning} (target ${duration(aimMs)})`]),
  );
  return selfCommand(
    'checkers',
    'measure the time and memory of the checkers and the history reader',
    '--only cas --rounds 3',
    '--only etcd --histories ~/histories',
  )
    .option('--only <word>', 'run only the cases whose name contains this word')
    .option('--rounds <n>', 'repetitions per case, each in a fresh process', wholeNumber(1, 100), 5)
    .option(
      '--histories <dir>',
      'folder with etcd_*.log files and, optionally, their verdicts in EXPECTED.txt',
    )
    .addHelpText('after', `\nCases:\n${caseLines.join('\n')}`)
    .action(async ({ json, ...flags }: Flags<CheckersSettings, 'only' | 'rounds' | 'histories'>) => {
      const { benchCheckers } = await import('../../selfbench/checkers/benchCheckers.ts');
      const summary = await interruptibly((signal) =>
        benchCheckers({
          ...flags,
          signal,
          program: ownCommand('bench-round').slice(1),
          onSkipped: (name) => progress(`skipping ${name}: it needs --histories DIR`),
          onRound: (name, { milliseconds, preparationMs, peakMib, result }) =>
            progress(
              `${name}: ${duration(milliseconds)}, setup ${duration(preparationMs)}, ${Math.round(peakMib)} MiB, ${result}`,
            ),
        }),
      );
      const { node, processor, cores, load } = summary.machine;
      print(json, summary, [
        tableOf(summary.cases),
        ...summary.growth.map(describeGrowth),
        ...summary.outputCosts.map(describeOutputCost),
        `${plural(flags.rounds, 'repetition')} per case, each in a fresh process; Node ${node}, ${cores} × ${processor}, load ${load.toFixed(1)}. '!' marks a time above its target.`,
      ]);
      const wrong = summary.cases.filter(({ isExpected }) => !isExpected).map(({ name }) => name);
      if (wrong.length > 0) throw new HarnessError(`wrong result in ${wrong.join(', ')}`);
    });
}

/** A round is a command so that it starts in a new process, as `check` does. */
export function benchRoundCommand(): Command {
  return new Command('bench-round')
    .description('Run one repetition of bench:checkers (internal)')
    .argument('<order>', 'the case, as JSON')
    .action((request: string) => print(true, measure(JSON.parse(request) as RoundRequest), []));
}

export function benchHarnessCommand(): Command {
  const onRound = ({
    harnessPerSecond: harness,
    autocannonPerSecond: autocannon,
    writesPerFsync,
  }: HarnessRound): void =>
    progress(
      `harness ${Math.round(harness)}/s, autocannon ${Math.round(autocannon)}/s, ratio ${(harness / autocannon).toFixed(2)}, ${writesPerFsync.toFixed(1)} writes per fsync`,
    );
  return selfCommand(
    'harness',
    'compare the throughput of the harness and autocannon on a 3-node Raft cluster',
    '--rounds 3 --connections 32',
  )
    .option('--rounds <n>', 'repetitions; each runs the harness, then autocannon', wholeNumber(1, 100), 5)
    .option('--seconds <n>', 'length of a run, including one second of warm-up', wholeNumber(2, 600), 5)
    .option('--connections <n>', 'concurrent clients', wholeNumber(1, 1000), 10)
    .action(async ({ json, ...flags }: Flags<HarnessSettings, 'rounds' | 'seconds' | 'connections'>) => {
      const { benchHarness } = await import('../../selfbench/harness.ts');
      const summary = await interruptibly((signal) => benchHarness({ ...flags, signal, onRound }));
      print(json, summary, [
        `the harness reaches ${summary.ratio.toFixed(2)} times autocannon's throughput (median of ${plural(flags.rounds, 'repetition')}; target ${summary.ratioAim})`,
        `${summary.writesPerFsync.toFixed(1)} acknowledged writes per fsync on the leader`,
      ]);
    });
}

export function benchMaelstromCommand(): Command {
  type MaelstromFlags = Flags<MaelstromBenchSettings, 'nodes' | 'seconds' | 'requests' | 'rate'> &
    Counts<'latency'>;
  return selfCommand(
    'maelstrom',
    'measure how fast the harness routes Maelstrom messages, and how accurately it delays them',
    '--nodes 5 --seconds 3',
  )
    .option('--nodes <n>', 'number of nodes', wholeNumber(2, 25), 25)
    .option('--seconds <n>', 'length of each of the two tests', wholeNumber(1, 600), 10)
    .option('--requests <n>', 'throughput test: concurrent requests per node', wholeNumber(1, 1000), 20)
    .option('--latency <ms>', 'delay test: network latency', wholeNumber(1, 1000), 100)
    .option('--rate <n>', 'delay test: broadcasts per second', wholeNumber(1, 1000), 100)
    .action(async ({ json, latency: latencyMs, ...flags }: MaelstromFlags) => {
      const { benchMaelstrom } = await import('../../selfbench/maelstrom.ts');
      const summary = await interruptibly((signal) => benchMaelstrom({ ...flags, latencyMs, signal }));
      print(json, summary, maelstromLines(summary));
    });
}

export function maelstromLines(summary: MaelstromBenchSummary): readonly string[] {
  const { nodes, messagesPerSecond, cpuUsPerMessage, latencyMs, messages, lateMs } = summary;
  const [median, p99, max] = [lateMs.median, lateMs.p99, lateMs.max].map((ms) => `${ms.toFixed(2)} ms`);
  return [
    `${Math.round(messagesPerSecond)} messages per second with ${nodes} echo nodes (target ${summary.messagesPerSecondAim})`,
    `  ${cpuUsPerMessage.toFixed(1)} µs of harness CPU time per message`,
    `extra delay on a ${latencyMs} ms network: median ${median}, p99 ${p99} (target ${summary.lateMsAim} ms)`,
    `  maximum ${max} over ${messages} messages`,
  ];
}

export function benchPorcupineCommand(): Command {
  const times = ({ wallMs, cpuMs }: Times): string => `${duration(wallMs)}, CPU ${duration(cpuMs)}`;
  const onRound = ({ ordeal, porcupine }: PorcupineRound): void =>
    progress(`check ${times(ordeal)}; Porcupine ${times(porcupine)}`);
  return selfCommand(
    'porcupine',
    'run ordeal check and Porcupine on the same logs, and compare their speed and verdicts',
    './peer ~/porcupine/test_data/jepsen --rounds 9',
  )
    .argument(
      '<peer>',
      'your executable that calls Porcupine: it takes log paths as arguments and prints one line for each, true (linearizable) or false',
    )
    .argument(
      '[logs...]',
      'Jepsen histories of a CAS register, folders of *.log and *.edn files, or etcd reports; empty logs are skipped',
    )
    .option('--rounds <n>', 'repetitions; each runs check, then the peer', wholeNumber(1, 100), 5)
    .option('--explain', 'time check with its explanations, instead of check --brief')
    .action(
      async (
        peer: string,
        logs: readonly string[],
        { json, ...flags }: Flags<PorcupineSettings, 'rounds' | 'explain'>,
      ) => {
        const { benchPorcupine } = await import('../../selfbench/porcupine.ts');
        const check = ownCommand('check');
        const summary = await interruptibly((signal) =>
          benchPorcupine({ ...flags, check, peer, logs, signal, onRound }),
        );
        const { ratio, skipped, disputed } = summary;
        print(json, summary, [
          `check      ${times(summary.ordeal)}`,
          `Porcupine  ${times(summary.porcupine)}`,
          `Ordeal takes ${ratio.wall.toFixed(2)} times Porcupine's wall time and ${ratio.cpu.toFixed(2)} times its CPU time (median of ${plural(flags.rounds, 'repetition')})`,
          `the verdicts ${summary.agree ? 'agree on all' : `DIFFER on ${disputed.length} of`} ${plural(summary.logs, 'log')}`,
          ...skipped.map((log) => `skipped ${log}: it is empty`),
        ]);
        const differences = disputed.map(
          ({ log, ordeal, porcupine }) => `${log} (check ${ordeal}, Porcupine ${porcupine})`,
        );
        if (differences.length > 0) throw new HarnessError(`the verdicts differ: ${differences.join(', ')}`);
      },
    );
}

export function benchSimCommand(): Command {
  return selfCommand(
    'sim',
    'measure how many seeds the simulator runs and checks per minute on one core, or how soon it finds planted bugs',
    '--seeds 100 --rounds 5',
    '--seeds 200 -- --submission test/submissions/maelstrom-counter',
    '--library --seeds 300',
    '--native go --rounds 1',
    '--first-failure --model raft',
    '--first-failure --model quorum --profile all --budget 1',
  )
    .argument('[flags...]', 'flags (after --) that select a program to time in simulated and real runs')
    .option(
      '--seeds <n>',
      `seeds per repetition (default: ${referenceCase.seeds}, fewer with --native)`,
      wholeNumber(1, 1_000_000),
    )
    .option('--rounds <n>', 'repetitions, each in a fresh process', wholeNumber(1, 100), 3)
    .addOption(
      new Option('--library', 'time three replicas of a small Yjs document; needs the package yjs').conflicts(
        'firstFailure',
      ),
    )
    .addOption(
      new Option('--native <name>', 'time a Go quorum store, a Java counter or etcd')
        .choices(Object.keys(nativeCases))
        .conflicts(['firstFailure', 'library']),
    )
    .option('--first-failure', 'measure the CPU time to the first failure of each planted bug instead')
    .addOption(searchOption('--model <names>', 'comma-separated models (default: all)'))
    .addOption(searchOption('--bug <names>', 'comma-separated bugs (default: all)'))
    .addOption(searchOption('--profile <names>', "measure each of these profiles, or 'all', on its own"))
    .addOption(
      searchOption('--starts <n>', 'starting seeds for each bug').argParser(wholeNumber(1, 100)).default(5),
    )
    .addOption(
      searchOption('--seed <n>', 'the first starting seed').argParser(wholeNumber(0, 100_000_000)).default(1),
    )
    .addOption(
      searchOption('--budget <seconds>', 'CPU time for each bug and starting seed')
        .argParser(seconds(3600))
        .default(5),
    )
    .action(async (flags: readonly string[], given: SimFlags, command: Command) => {
      if (given.firstFailure) return printFirstFailures(given, command);
      const timed = simCaseOf(given, flags);
      const { json, seeds = timed.seeds, rounds } = given;
      const { benchSim } = await import('../../selfbench/sim.ts');
      const commands = { sim: ownCommand('sim'), jepsen: ownCommand('jepsen') };
      const onRound = (round: SimBenchSummary): void => progress(simSpeedLine(round, timed));
      const summary = await interruptibly((signal) =>
        benchSim({ ...commands, timed, seeds, rounds, signal, onRound }),
      );
      print(json, summary, [
        simSpeedLine(summary, timed),
        `median of ${plural(rounds, 'repetition')} of ${summary.seeds} seeds; ${comparedWithTarget(summary)}`,
      ]);
    });
}

interface SimFlags extends Counts<'rounds'>, SearchFlags {
  readonly seeds?: number;
  readonly library?: boolean;
  readonly native?: keyof typeof nativeCases;
}

function simCaseOf({ library, native }: SimFlags, flags: readonly string[]): SimCase {
  const example = library ? libraryCase : native && nativeCases[native];
  if (flags.length === 0) return example ?? referenceCase;
  if (example === undefined) return programCase(flags);
  throw new UsageError(`--${library ? 'library' : 'native'} times its own example: omit ${flags.join(' ')}`);
}

export function simSpeedLine(summary: SimBenchSummary, { mayHideCpuTime }: SimCase): string {
  const { seedsPerMinute, cpuMsPerSeed, operationsPerSeed } = summary;
  const cpuTime = mayHideCpuTime ? '' : `${cpuMsPerSeed.toFixed(1)} ms of CPU time and `;
  return `${Math.round(seedsPerMinute)} seeds per minute; ${cpuTime}${Math.round(operationsPerSeed)} operations per seed`;
}

export function comparedWithTarget(summary: SimBenchSummary): string {
  const { seedsPerMinute, realRunsPerMinute: real, speedUpAim } = summary;
  const { virtualSecondsPerSecond: pace, virtualSecondsPerSecondAim: paceAim } = summary;
  if (real !== undefined)
    return `${(seedsPerMinute / real).toFixed(1)} times as fast as real runs (${real.toFixed(1)} per minute); the target is ${speedUpAim} times`;
  if (pace !== undefined) return `${pace.toFixed(1)} virtual seconds per second; the target is ${paceAim}`;
  return `the target is ${summary.seedsPerMinuteAim} per minute on an idle core`;
}

interface SearchFlags extends Flags<FirstFailureSettings, 'model' | 'bug' | 'profile' | 'starts' | 'seed'> {
  readonly firstFailure?: boolean;
  readonly budget: number;
}

function searchOption(flags: string, description: string): Option {
  return new Option(flags, description).implies({ firstFailure: true });
}

async function printFirstFailures({ json, budget, ...flags }: SearchFlags, command: Command): Promise<void> {
  const unused = ['seeds', 'rounds'].filter((name) => command.getOptionValueSource(name) === 'cli');
  const omit = [...unused.map((name) => `--${name}`), ...command.args];
  if (omit.length > 0)
    throw new UsageError(`--first-failure runs reference models until they fail: omit ${omit.join(' ')}`);
  const { benchFirstFailure } = await import('../../selfbench/firstFailure/benchFirstFailure.ts');
  const summary = await interruptibly((signal) =>
    benchFirstFailure({
      ...flags,
      program: searchJobProgram,
      budgetMs: 1000 * budget,
      signal,
      onBug: (bug) => progress(bugRow(bug).join('  ')),
    }),
  );
  print(json, summary, firstFailureLines(summary));
}
