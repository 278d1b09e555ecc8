/** `npm run bench:sim`: how many seeds the simulator plays in a minute. */
import { Command } from 'commander';
import { median } from '../../bench/statistics/median.ts';
import { benchSim, type SimRound } from '../../bench/simBench.ts';
import { Interrupted } from '../../contract/exit.ts';
import { wholeNumber } from '../flagValues.ts';
import { ownCommand } from '../ownCommand.ts';

interface Flags {
  readonly seeds: number;
  readonly rounds: number;
  readonly json?: boolean;
}

/** What one quiet core should reach. */
const seedsPerMinuteAim = 4000;

export function benchSimCommand(): Command {
  return new Command('bench:sim')
    .description('seeds that the simulator plays and judges in a minute on one core, its start included')
    .option('--seeds <n>', 'seeds of a round', wholeNumber(1, 1_000_000), 1500)
    .option('--rounds <n>', 'rounds, each a fresh process; the median counts', wholeNumber(1, 100), 3)
    .option('--json', 'one JSON value on stdout')
    .addHelpText('after', '\nExample:\n  npm run bench:sim -- --seeds 100 --rounds 5')
    .action(bench);
}

const sim = ownCommand('sim');

async function bench({ seeds, rounds, json }: Flags): Promise<void> {
  const interruption = new AbortController();
  const { signal } = interruption;
  const interrupt = (): void => interruption.abort();
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  try {
    const onRound = (round: SimRound): void =>
      void process.stderr.write(`${describe(summaryOf(seeds, [round]))}\n`);
    const summary = summaryOf(seeds, await benchSim({ sim, seeds, rounds, signal, onRound }));
    process.stdout.write(json ? `${JSON.stringify(summary)}\n` : conclusion(summary));
  } catch (error) {
    if (signal.aborted) throw new Interrupted('interrupted before all rounds were measured');
    throw error;
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  }
}

/** What `--json` prints, harness/contract/schemas/benchSim.schema.json. All but the first two are medians of the rounds. */
interface SimBenchSummary {
  readonly seeds: number;
  readonly rounds: number;
  readonly seedsPerMinute: number;
  readonly seedsPerMinuteAim: number;
  readonly cpuMsPerSeed: number;
  readonly operationsPerSeed: number;
}

export function summaryOf(seeds: number, rounds: readonly SimRound[]): SimBenchSummary {
  return {
    seeds,
    rounds: rounds.length,
    seedsPerMinute: (60_000 * seeds) / median(rounds.map(({ wallMs }) => wallMs)),
    seedsPerMinuteAim,
    cpuMsPerSeed: median(rounds.map(({ cpuMs }) => cpuMs)) / seeds,
    operationsPerSeed: median(rounds.map(({ operations }) => operations)) / seeds,
  };
}

function describe({ seedsPerMinute, cpuMsPerSeed, operationsPerSeed }: SimBenchSummary): string {
  return `${Math.round(seedsPerMinute)} seeds a minute, ${cpuMsPerSeed.toFixed(1)} ms of processor time and ${Math.round(operationsPerSeed)} operations each`;
}

function conclusion(summary: SimBenchSummary): string {
  const { rounds, seeds } = summary;
  return `${describe(summary)} (medians of ${rounds} rounds of ${seeds} seeds; aim ${seedsPerMinuteAim} a minute on a quiet core)\n`;
}
