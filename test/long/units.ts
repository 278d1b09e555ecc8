/** The registry of the long tests. */
import { deeperUnits } from './tests.ts';
import { npmRun } from '../command.ts';
import { databaseUnits, mongodbUnit } from './databases.ts';
import { defaultRunUnits } from './defaultRuns.ts';
import { foundUnits } from './found.ts';
import { fuzzUnits } from './fuzz.ts';
import { maelstromUnits } from './maelstrom.ts';
import { modelUnits } from './models.ts';
import { mutationUnits } from './mutation/units.ts';
import { nativeUnits } from './native.ts';
import { newestUnits } from './newest.ts';
import { inventoryUnits, patroniUnit } from './ownTests.ts';
import { plantedUnits } from './planted.ts';
import { powerUnits } from './power.ts';
import { processUnits } from './processes.ts';
import { raftUnits } from './rafts.ts';
import { simulate } from './runs.ts';
import { simulatedServerUnits } from './simulatedServers.ts';
import { simulationUnits } from './simulation.ts';
import { galleryUnits } from './gallery.ts';
import { stalenessUnits } from './staleness.ts';
import { styleUnits } from './styles.ts';
import { tableUnits } from './tables.ts';
import type { Unit } from './unit.ts';

/** A correct model passes a thousand seeds, across all profiles. */
function cleanSeeds(args: readonly string[]): Unit {
  return {
    name: `1000 simulated seeds are clean: ${args.join(' ')}`,
    seconds: 40,
    run: async () => {
      const { seeds, failures, unknown, operations, seedsPerMinute } = await simulate(
        [...args, '--seeds', '1000', '--seed', '1'],
        1200,
      );
      const figure = `${seeds} seeds, ${operations} operations, ${failures.length} failures, ${unknown} unknown, ${Math.round(seedsPerMinute)} seeds/min`;
      return { passed: seeds === 1000 && failures.length === 0 && unknown === 0, figure };
    },
  };
}

const cleanUnits: readonly Unit[] = [
  cleanSeeds(['--model', 'raft']),
  cleanSeeds(['--model', 'raft', '--profile', 'members']),
  // Every way of reading behind proxies.
  ...[
    ['--model', 'raft'],
    ['--model', 'raft', '--set', 'reads=lease'],
    ['--model', 'raft', '--set', 'proxyReads=leader'],
    ['--model', 'raft', '--set', 'proxyReads=quorum'],
    ['--model', 'leader-follower'],
    ['--model', 'leader-follower', '--set', 'failover=highest-log'],
    ['--model', 'leader-follower', '--set', 'failover=highest-log', '--set', 'proxyReads=leader'],
    ['--model', 'leader-follower', '--set', 'failover=highest-log', '--set', 'proxyReads=quorum'],
  ].map((args) => cleanSeeds([...args, '--set', 'proxy=on'])),
];

/** A planted bug must be found by the simulator. */
function bugIsFound(bug: string, seeds: number): Unit {
  return {
    name: `the simulator finds ${bug}`,
    seconds: 40,
    run: async () => {
      const { failures } = await simulate(
        ['--model', 'raft', '--bug', bug, '--seeds', String(seeds), '--seed', '1'],
        600,
      );
      const first = failures[0];
      const where = first ? `first at seed ${first.seed} (${first.profile}): ${first.kind}` : 'never';
      return { passed: failures.length > 0, figure: `${failures.length} of ${seeds} seeds, ${where}` };
    },
  };
}

const foundBySimulator: readonly Unit[] = [
  bugIsFound('ack-before-commit', 300),
  bugIsFound('stale-leader-read', 300),
  bugIsFound('no-request-dedup', 300),
  bugIsFound('log-not-persisted', 300),
  bugIsFound('term-not-persisted', 300),
  bugIsFound('vote-not-persisted', 1000),
  bugIsFound('old-term-committed-by-count', 1000),
  bugIsFound('two-changes-at-once', 300),
];

const harnessBenchmark: Unit = {
  name: 'throughput of the harness beside autocannon',
  seconds: 60,
  run: async () => {
    const { code, stdout } = await npmRun('bench:harness', ['--json'], 300);
    const { ratio, writesPerFsync } = JSON.parse(stdout) as { ratio: number; writesPerFsync: number };
    const figure = `ratio ${ratio.toFixed(2)}, ${writesPerFsync.toFixed(1)} writes per fsync`;
    // Tests only that the benchmark runs. The ratio has no bound, because machines are noisy.
    return { passed: code === 0 && ratio > 0, figure };
  },
};

/** One of each kind, then a second of each, until there are no more. */
function interleave(kinds: readonly (readonly Unit[])[]): readonly Unit[] {
  const longest = Math.max(...kinds.map(({ length }) => length));
  return Array.from({ length: longest }, (_, turn) =>
    kinds.flatMap((kind) => kind.slice(turn, turn + 1)),
  ).flat();
}

/** The broadest checks come first, so that a small budget covers the most. */
export const longUnits: readonly Unit[] = [
  ...databaseUnits.flatMap((findings) => findings.slice(0, 1)),
  ...deeperUnits,
  mongodbUnit,
  patroniUnit,
  ...fuzzUnits,
  ...cleanUnits,
  ...mutationUnits,
  ...interleave([
    ...processUnits.map((unit) => [unit]),
    foundUnits,
    ...databaseUnits.map((findings) => findings.slice(1)),
    maelstromUnits,
    inventoryUnits,
    galleryUnits,
    powerUnits,
    ...modelUnits,
    ...plantedUnits,
    foundBySimulator,
    simulationUnits,
    nativeUnits,
    newestUnits,
    simulatedServerUnits,
    raftUnits,
    tableUnits,
  ]),
  ...defaultRunUnits,
  harnessBenchmark,
  ...stalenessUnits,
  ...styleUnits,
];
