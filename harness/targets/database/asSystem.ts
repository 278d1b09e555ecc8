/** Adapts a database definition to the `System` that plans and verdicts use. Pure. */
import type { FaultKind, System } from '../../contract/system.ts';
import { OptionsError } from '../../contract/options.ts';
import type { NetworkKind } from '../../contract/config.ts';
import type { Database } from './database.ts';

/** Faults that cannot be injected into any database. */
const unsupportedFaults: Readonly<Partial<Record<FaultKind, string>>> = {
  'poor-links':
    'database nodes connect directly, so Ordeal can block their traffic but cannot slow or disrupt it',
  disks: 'Ordeal cannot tell which data the server has synced',
  members: 'its cluster membership is fixed',
};

const kinds: readonly FaultKind[] = [
  'partitions',
  'poor-links',
  'crashes',
  'pauses',
  'clocks',
  'disks',
  'members',
];

/** Why faults of this kind cannot be injected; undefined if they can. */
export function whyImmune(
  { immune = {} }: Pick<Database, 'immune'>,
  network: NetworkKind,
  kind: FaultKind,
): string | undefined {
  if (kind === 'partitions' && network === 'loopback')
    return 'partitions need network namespaces (--network netns)';
  return immune[kind] ?? unsupportedFaults[kind];
}

export function systemOf(database: Database, network: NetworkKind): System {
  const { name, summary, nodesDefault, options = [], workloads, operations, status } = database;
  return {
    name,
    summary,
    nodesDefault,
    options,
    workloads,
    api: 'operations',
    routes: Object.keys(operations).map((kind) => ({ method: 'POST', path: `/${kind}` })),
    bugs: [],
    deduplicates: false,
    sized: (chosen, nodes) => {
      const why = database.refuses?.(chosen, nodes) ?? null;
      if (why !== null) throw new OptionsError([why]);
      return chosen;
    },
    claim: (chosen) => database.claim(chosen),
    survives: (chosen) => {
      const isSingleNode = (database.nodesWith?.(chosen) ?? nodesDefault) === 1;
      return kinds.filter(
        (kind) =>
          whyImmune(database, network, kind) === undefined && !(isSingleNode && kind === 'partitions'),
      );
    },
    ...(status === undefined && { leaderless: true }),
  };
}
