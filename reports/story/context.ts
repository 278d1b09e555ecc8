/** Properties of the system under test, inferred from the whole run and used to diagnose each of its violations. */
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Guarantee } from '../../harness/contract/guarantee.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { Band } from '../data/bands.ts';
import type { HistoryData } from '../data/view.ts';
import {
  emptyNodes,
  isRead,
  needsMajority,
  observationOf,
  undisturbedWrites,
  wasMissed,
  wasReplicated,
  type Pair,
} from './observations.ts';
import { hits } from './relevantFault.ts';

const models = ['raft', 'leader-follower', 'quorum', 'eventual', 'crdt', 'causal'] as const;

/** The system's replication scheme, if known. It determines which causes are possible and which fix applies. */
export type Architecture = (typeof models)[number] | 'database' | 'unknown';

/** The parts of the results that a diagnosis needs. */
export interface Checked
  extends Pick<Results, 'checkers' | 'system'>, Partial<Pick<Results, 'model' | 'probes'>> {
  readonly guarantee: Pick<Results['guarantee'], 'claimed' | 'judged'>;
}

export interface RunContext extends Pick<HistoryData, 'breakpoints' | 'membersChangedNs'> {
  readonly architecture: Architecture;
  readonly config?: RunConfig | undefined;
  /** Whether the nodes must behave like a single copy of the data, rather than like replicas that converge later. */
  readonly isSingleCopy: boolean;
  /** Whether the nodes run different servers, such as an application and its database. */
  readonly hasRoles?: boolean;
  readonly bands: readonly Band[];
  readonly empty: ReturnType<typeof emptyNodes>;
  /** Whether nodes stop serving requests while cut off from a majority. */
  readonly needsMajority: boolean;
  /** Whether no node ever returned another node's write, although faults do not explain that. */
  readonly isUnreplicated: boolean;
  /** Whether the replicas of some key never converged. */
  readonly hasDiverged: boolean;
  /** Whether the run counted the messages on its links, and there were none. */
  readonly isSilent: boolean;
  /** Whether the nodes claim to replicate at once, or the run was long enough for a periodic exchange. */
  readonly wasSyncDue: boolean;
  /** Whether the run counted what faults did to the messages and connections between nodes, and they did nothing. */
  readonly isNetworkUnaffected: boolean;
  /** Whether data may travel outside the links: the nodes of a database connect directly, and programs may share files. */
  readonly mayBypassLinks: boolean;
  /** Whether another violation shows a value disappearing without a crash or a skewed clock, so that neither is needed. */
  readonly losesWithoutFault?: boolean;
  /**
   * Whether the writes made during this fault later appeared on its other side: true if one did, false if one stayed
   * absent, and undefined if the history shows neither.
   */
  readonly wasResent: (fault: Band) => boolean | undefined;
  /** Whether a write to any key started and succeeded between these times, at a node that is not excepted. */
  readonly acknowledgedWrite: (fromNs: number, toNs: number, except?: readonly string[]) => boolean;
}

/** With fewer writes outside faults, it may be chance that no other node returned any of them. */
const undisturbedWritesMin = 10;

/** Longer than the usual intervals between periodic exchanges of state. */
export const syncDueNs = 5e9;

export function contextOf(
  {
    operations,
    bands,
    breakpoints = [],
    membersChangedNs,
  }: Pick<HistoryData, 'operations' | 'bands' | 'breakpoints' | 'membersChangedNs'>,
  results: Checked,
  config?: RunConfig,
): RunContext {
  const { model, system, guarantee, probes = {} } = results;
  const architecture = system ? 'database' : (models.find((name) => name === model) ?? 'unknown');
  const resent = new Map<Band, boolean | undefined>();
  const crosses = (band: Band): boolean | undefined => {
    const isAcross: Pair = ({ node, operation }, read) =>
      operation.startNs >= band.fromNs &&
      operation.endNs <= band.toNs &&
      read.operation.startNs >= band.toNs &&
      hits(band, node) !== hits(band, read.node);
    return (
      wasReplicated(operations, isAcross) === true || (wasMissed(operations, isAcross) ? false : undefined)
    );
  };
  const isUnhindered =
    bands.every(({ fault }) => fault === 'clock') ||
    undisturbedWrites(operations, bands).length >= undisturbedWritesMin;
  const isReplicated = wasReplicated(operations);
  const traffic = Object.entries(probes).filter(([name]) => /^(messages-|connections-reset)/.test(name));
  const lengthNs = (operations.at(-1)?.startNs ?? 0) - (operations[0]?.startNs ?? 0);
  return {
    architecture,
    config,
    wasSyncDue: guarantee.claimed.some(isSingleCopy) || lengthNs >= syncDueNs,
    // Applications treat a database as a single copy, regardless of its documented guarantees.
    isSingleCopy:
      architecture === 'database' || [...guarantee.judged, ...guarantee.claimed].some(isSingleCopy),
    hasRoles: system?.roles !== undefined,
    bands,
    breakpoints,
    membersChangedNs,
    empty: emptyNodes(operations, bands),
    needsMajority: needsMajority(operations, bands),
    isUnreplicated: isReplicated === false && isUnhindered,
    hasDiverged: results.checkers['convergence']?.valid === false,
    isSilent: probes['messages-passed'] === 0 && traffic.every(([, count]) => count === 0),
    isNetworkUnaffected:
      system === undefined &&
      !bands.some(({ refuses }) => refuses) &&
      probes['connections-reset'] === 0 &&
      traffic.every(([name, count]) => name === 'messages-passed' || count === 0),
    mayBypassLinks: system !== undefined || isReplicated === true,
    acknowledgedWrite: (fromNs, toNs, except = []) =>
      operations.some(
        (each) =>
          each.startNs >= fromNs &&
          each.endNs <= toNs &&
          each.outcome === 'ok' &&
          !isRead(each) &&
          !except.includes(observationOf(each).node ?? ''),
      ),
    wasResent: (fault) => {
      if (!resent.has(fault)) resent.set(fault, crosses(fault));
      return resent.get(fault);
    },
  };
}

export function isReference(config: RunConfig | undefined): boolean {
  return config !== undefined && (config.submission ?? config.system ?? config.maelstrom) === undefined;
}

function isSingleCopy(level: Guarantee): boolean {
  return /serializable|linearizable|regular|^sequential/.test(level);
}
