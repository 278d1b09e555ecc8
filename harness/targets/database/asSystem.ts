/** Adapts a database definition to the `System` that plans and verdicts use. Pure. */
import type { FaultKind, System } from '../../contract/system.ts';
import { OptionsError } from '../../contract/options.ts';
import type { Database } from './database.ts';
import type { NodeAccess } from '../../contract/injection.ts';

/** What planning needs to know about a database, or about a whole test. */
export interface DatabaseSummary extends Pick<
  Database,
  | 'name'
  | 'summary'
  | 'programs'
  | 'nodesDefault'
  | 'nodesWith'
  | 'options'
  | 'compare'
  | 'refuses'
  | 'workloads'
  | 'claim'
  | 'judged'
  | 'immune'
  | 'timeoutMs'
  | 'readySeconds'
  | 'protocol'
> {
  /** Only the names matter. */
  readonly operations: object;
  /** Only its presence matters. */
  readonly status?: unknown;
}

/** Power loss changes how servers run, so it has to be asked for by name. */
const survivedKinds: readonly FaultKind[] = ['partitions', 'poor-links', 'crashes', 'pauses', 'clocks'];

export function accessOf({ immune = {} }: Pick<Database, 'immune'>): NodeAccess {
  return { peers: 'direct', immune };
}

export function systemOf(database: DatabaseSummary): System {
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
      return survivedKinds.filter(
        (kind) => !(isSingleNode && (kind === 'partitions' || kind === 'poor-links')),
      );
    },
    ...(status === undefined && { leaderless: true }),
    ...(status !== undefined && database.protocol === 'raft' && { protocol: 'raft' }),
  };
}
