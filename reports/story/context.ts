/** Properties of the system under test, inferred from the whole run and used to diagnose each of its violations. */
import type { Guarantee } from '../../harness/contract/guarantee.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { Band } from '../data/bands.ts';
import type { HistoryData } from '../data/view.ts';
import { emptyNodes, needsMajority, wasReplicated } from './observations.ts';

const models = ['raft', 'leader-follower', 'quorum', 'eventual', 'crdt', 'causal'] as const;

/** The system's replication scheme, if known. It determines which causes are possible and which fix applies. */
export type Architecture = (typeof models)[number] | 'database' | 'unknown';

/** The parts of the results that a diagnosis needs. */
export interface Checked extends Pick<Results, 'checkers' | 'system'>, Partial<Pick<Results, 'model'>> {
  readonly guarantee: Pick<Results['guarantee'], 'claimed' | 'judged'>;
}

export interface RunContext extends Pick<HistoryData, 'breakpoints'> {
  readonly architecture: Architecture;
  /** Whether the nodes must behave like a single copy of the data, rather than like replicas that converge later. */
  readonly isSingleCopy: boolean;
  readonly bands: readonly Band[];
  readonly empty: ReturnType<typeof emptyNodes>;
  /** Whether nodes stop serving requests while cut off from a majority. */
  readonly needsMajority: boolean;
  /** Whether no node ever returned another node's write, although no fault separated them. */
  readonly isUnreplicated: boolean;
  /**
   * Whether a write made during this partition later appeared on the other side; undefined if the history cannot show
   * that.
   */
  readonly wasResent: (partition: Band) => boolean | undefined;
}

export function contextOf(
  { operations, bands, breakpoints = [] }: Pick<HistoryData, 'operations' | 'bands' | 'breakpoints'>,
  results: Checked,
): RunContext {
  const { model, system, guarantee } = results;
  const architecture = system ? 'database' : (models.find((name) => name === model) ?? 'unknown');
  const resent = new Map<Band, boolean | undefined>();
  const crosses = ({ fromNs, toNs, cutOff }: Band): boolean | undefined =>
    wasReplicated(
      operations,
      ({ node = '', operation }, read) =>
        operation.startNs > fromNs &&
        operation.endNs < toNs &&
        cutOff.includes(node) !== cutOff.includes(read.node ?? ''),
    );
  return {
    architecture,
    // Applications treat a database as a single copy, regardless of its documented guarantees.
    isSingleCopy:
      architecture === 'database' || [...guarantee.judged, ...guarantee.claimed].some(isSingleCopy),
    bands,
    breakpoints,
    empty: emptyNodes(operations, bands),
    needsMajority: needsMajority(operations, bands),
    isUnreplicated: bands.every(({ fault }) => fault === 'clock') && wasReplicated(operations) === false,
    wasResent: (partition) => {
      if (!resent.has(partition)) resent.set(partition, crosses(partition));
      return resent.get(partition);
    },
  };
}

function isSingleCopy(level: Guarantee): boolean {
  return /serializable|linearizable|regular|^sequential/.test(level);
}
