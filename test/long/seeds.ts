/** Many simulated seeds of the reference models, with and without a planted bug. */
import { simulate } from './runs.ts';
import { further, type Unit } from './unit.ts';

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
      const repeat = failures[0] === undefined ? '' : `\n  repeat  ${failures[0].repro}`;
      return { passed: seeds === 1000 && failures.length === 0 && unknown === 0, figure: figure + repeat };
    },
  };
}

const cleanUnits: readonly Unit[] = [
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

/** A planted bug must be found by a search. CI shows each by its pinned seed or scenario. */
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

export const seedUnits: readonly Unit[] = [
  cleanSeeds(['--model', 'raft']),
  ...[...cleanUnits, ...foundBySimulator].map(further),
];
