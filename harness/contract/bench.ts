/**
 * The results of a system benchmark: bench.json. Times are in milliseconds, and shares are between 0 and 1. Details
 * of the machine and the time of day go in environment.json, so that in virtual time the same seed produces the same
 * file.
 */
import type { Guarantee } from './guarantee.ts';
import type { OptionValues } from './system.ts';
import type { NetworkLatency } from './latency.ts';
import type { Problem } from './results.ts';
import type { Validity } from './verdict.ts';
import type { Coded } from './messages/message.ts';

export interface BenchResults {
  /** Version of this format. */
  readonly version: 1;
  readonly seed: number;
  /** The command that reproduces it. */
  readonly repro: string;
  /** How much was measured. */
  readonly effort: 'short' | 'long';
  readonly network: NetworkLatency;
  /** The probability that a node is down, independently of the others. */
  readonly failureProbability: number;
  /** What the answers have to meet: the flags, and across regions the defaults that the search settled on. */
  readonly requirements?: BenchRequirements;
  /** Present if nodes were placed by the search or by the user. A pruned search may have missed the best placement. */
  readonly search?: { readonly deployments: number; readonly isPruned: boolean };
  /** The default grid of a large cluster, of which only the sizes that could be recommended were measured. */
  readonly isGridPruned?: true;
  /** In the requested order. */
  readonly subjects: readonly SubjectResults[];
  /** Measured on real processes. At most six. */
  readonly comparisons: readonly Comparison[];
  /** The first is the recommendation. If several sizes are compared, those with `size` follow at the end. */
  readonly answers: readonly Recommendation[];
  /** Present if no subject survives enough, but a cluster of another size or with other quorums would. */
  readonly smallestCluster?: SmallestCluster;
  /** The benchmark was interrupted, so some measurements are missing. */
  readonly isPartial?: true;
  /** Why a submission could not be measured. */
  readonly problem?: Problem;
}

export interface SmallestCluster {
  readonly name: string;
  readonly nodes: number;
  /** Over how many regions they are spread evenly, if lost regions have to be survived. */
  readonly regions?: number;
}

export interface BenchRequirements {
  readonly guarantee?: Guarantee | 'none';
  /** Node failures to survive. */
  readonly failures?: number;
  readonly lostRegions?: number;
  /** By default, as many as `failures`. */
  readonly lostDisks?: number;
  /** Of availability: 3 is 99.9 %. */
  readonly nines?: number;
  /** The highest mean latency; 0 accepts any. */
  readonly latencyMs?: number;
}

/** Where a subject is measured: in virtual time, or on real processes. */
export type Mode = 'sim' | 'real';

/** One of the systems being compared, with its options. */
export interface BenchSubject {
  /** Unique within the benchmark, such as `quorum r=1 w=2`. */
  readonly name: string;
  readonly model: string;
  readonly nodes: number;
  /** The options that were set or swept. The others have their defaults. */
  readonly options: OptionValues;
  /** The values that distinguish it from other subjects: `n`, `r` and `w` as numbers, or other swept options. */
  readonly swept: OptionValues;
  /** The name for people, which includes what the search chose. */
  readonly label?: string;
  /** The region of each node, from n1. */
  readonly placement?: readonly string[];
  /** The region of the first leader. */
  readonly leader?: string;
  /** The search added it to the configurations that were asked for. */
  readonly isAlternative?: true;
}

/** Mean latencies over all clients, computed from the round trips. */
export interface Estimate {
  readonly readMs: number;
  readonly writeMs: number;
  /** After the loss of a region's nodes, with the slowest next leader. Null for operations that then fail. */
  readonly losses: readonly {
    readonly region: string;
    readonly readMs: number | null;
    readonly writeMs: number | null;
  }[];
}

export interface SubjectResults {
  readonly subject: BenchSubject;
  readonly claim: { readonly guarantees: readonly Guarantee[]; readonly because: string };
  /** A user's program in virtual time, which leaves out its CPU time. It has no `capacity`. */
  readonly isSimulatedProgram?: true;
  /** A submission on real processes. */
  readonly isRealProgram?: true;
  /** Absent if it cannot be computed exactly, as for a submission. */
  readonly tolerance?: Tolerance;
  /** Present if it has a placement, and a formula describes its protocol. */
  readonly estimate?: Estimate;
  /** In virtual time. */
  readonly sim?: Measured;
  /** On real processes. */
  readonly real?: Measured;
}

/** The failures that a protocol survives once any failover is complete. Clients use a node that is up. */
export interface Tolerance {
  readonly read: Survival;
  readonly write: Survival;
  /** A copy of every acknowledged write remains after the loss of any this many disks. */
  readonly lostDisks: number;
  /** A crash can lose an acknowledged write although no disk is lost. */
  readonly crashLosesWrites?: true;
  /** If the network has regions: it keeps working, and keeps its writes, without any this many. Counted up to 3. */
  readonly lostRegions?: number;
  /** If the network has regions: what holds for every key after the loss of each region that has nodes. */
  readonly regions?: readonly {
    readonly region: string;
    readonly read: boolean;
    readonly write: boolean;
    /** Every acknowledged write has a copy in another region. */
    readonly keepsWrites: boolean;
  }[];
}

/** When one kind of operation on a given key succeeds. Proxies count as nodes. */
export interface Survival {
  /** It succeeds with any this many nodes down. */
  readonly failures: number;
  /** At index k: how many of the sets of k nodes stop it by being down. Has one entry more than there are nodes. */
  readonly stoppingSets: readonly number[];
  /** How long it waits when the leader fails. Absent if no leader is replaced. */
  readonly failoverMs?: number;
}

/** The measurements of a subject in one mode. */
export interface Measured {
  /** The first is the primary load. If reads or writes are rare in it, another has as many of each. */
  readonly loads: readonly LoadResults[];
  readonly capacity: Capacity | null;
  /** Null if staleness was not requested, or cannot be measured with reads and writes of one key. */
  readonly staleness: Staleness | null;
  readonly failures: readonly FailureResults[];
  /** Absent if they cannot be counted: the subject has one node, no plain writes, or a leader that clients do not reach. */
  readonly lostWrites?: LostWrites;
  /**
   * On real processes: its runs shared one cluster, as did those of the subjects with the same number. Nothing shows how much
   * clusters vary between starts, so it is compared and ranked only with those.
   */
  readonly keptCluster?: number;
  readonly verdict: BenchVerdict;
  /**
   * On real processes: it completes a grid of r and w, and has only `loads`. No run with faults checked its claim, so `verdict` is
   * `unknown` unless a load showed a violation.
   */
  readonly isLatencyOnly?: true;
  /** On real processes: the median latency without network delay. Virtual time does not model it. */
  readonly overhead?: { readonly readMs: number | null; readonly writeMs: number | null };
  /** In virtual time, on a network from Bailis et al.: the client's hop and the coordinator's disk followed that network. */
  readonly hasFittedEnds?: true;
  /** The median latency at the rate of real processes and with only links delayed, if `loads` had other conditions. */
  readonly onLinks?: {
    readonly readMs: number | null;
    readonly writeMs: number | null;
    readonly samples?: Samples;
  };
  readonly timing?: Timing;
  /** For a user's program that takes `r` and `w`, in virtual time. */
  readonly reference?: ReferenceFigures;
}

/** What was derived from the network's delays. */
export interface Timing {
  /** Of a reference model. Those that the user set are not among them. */
  readonly options: OptionValues;
  /** How long a client waited for a response in the latency runs. */
  readonly clientTimeoutMs: number;
}

/** The numbers of operations behind a pair of figures. */
export interface Samples {
  readonly read: number;
  readonly write: number;
}

/** The shares of reads and of writes that succeeded. Null for a kind with too few samples. */
export interface Shares {
  readonly read: number | null;
  readonly write: number | null;
  readonly samples?: Samples;
}

export interface SharesWithTotal extends Shares {
  readonly all: number | null;
}

/** The quorum model, with the same sizes and network as a user's program. */
export interface ReferenceFigures {
  readonly protocol: 'one-round' | 'ABD';
  /** Mean latencies. */
  readonly readMs: number | null;
  readonly writeMs: number | null;
  /** The share of reads that see a write at once. */
  readonly fresh: number;
  readonly samples?: { readonly read: number; readonly write: number; readonly fresh: number };
}

/** An open-loop load: operations arrive as a Poisson process, whether or not earlier ones have completed. */
export interface LoadResults {
  /** Share of reads. */
  readonly readShare: number;
  readonly keys: 'uniform' | 'zipfian';
  /** A user's test generated the operations, so `readShare` does not apply. Its spec's observers count as reads. */
  readonly isCustom?: true;
  /** Offered operations per second. */
  readonly perSecond: number;
  /** The offered rate as a fraction of the lowest capacity among the subjects. Null in virtual time. */
  readonly ofCapacity: number | null;
  /** Totals over all runs. */
  readonly read: Times;
  readonly write: Times;
  readonly all: Times;
  readonly runs: readonly LoadRunResults[];
  /** If the network has regions: one entry for each. */
  readonly regions?: readonly RegionResults[];
}

/** The latency for clients in a region. They use the nearest node, or the leader where the protocol needs it. */
export interface RegionResults {
  readonly region: string;
  /** The nodes in this region. */
  readonly nodes: readonly string[];
  /** The proxies in this region, if clients use proxies instead of the nodes. */
  readonly proxies?: readonly string[];
  /** In at least one run, the leader was here. */
  readonly hasLeader?: true;
  readonly read: RegionTimes;
  readonly write: RegionTimes;
}

/** Response times, including the round trip between the client's region and the node's. */
export interface RegionTimes {
  readonly count: number;
  readonly meanMs: number | null;
  readonly at: Readonly<Record<'p50' | 'p90' | 'p99', number | null>>;
}

export interface Times {
  /** Operations that succeeded. */
  readonly count: number;
  /** Operations that failed or whose outcome is unknown. */
  readonly errors: number;
  /** Operations that were never sent, because too many were in flight. */
  readonly dropped: number;
  /** From the scheduled start to the response. */
  readonly response: Percentiles;
  /** From the actual start to the response. */
  readonly service: Percentiles;
}

export interface Percentiles {
  /** Null with too few samples. */
  readonly meanMs: number | null;
  /** Null for a percentile that the sample is too small to estimate. */
  readonly at: Readonly<Record<'p50' | 'p90' | 'p95' | 'p99' | 'p99.9', number | null>>;
  /** For plotting: ascending pairs of percentile and milliseconds, as far as the sample size allows. */
  readonly curve: readonly (readonly [percentile: number, ms: number])[];
  /** The whole histogram in microseconds, as HdrHistogram encodes it (V2, compressed, base64). */
  readonly histogram: string;
}

/** One latency run. */
export interface LoadRunResults {
  readonly seed: number;
  /** The runs of a block execute back to back in random order, and are compared as pairs. */
  readonly block: number;
  readonly all: Readonly<Record<'p50' | 'p90' | 'p99', number | null>>;
  readonly read: Readonly<Record<'p50' | 'p90' | 'p99', number | null>>;
  readonly write: Readonly<Record<'p50' | 'p90' | 'p99', number | null>>;
  readonly perSecond: number;
  /** The 99th percentile of the delay between scheduled and actual start. 0 in virtual time. */
  readonly lagMs: number;
  /** How many times the run was repeated because the machine was busy. */
  readonly repeated: number;
  /** The machine was busy in every attempt, so the measurements are unreliable. */
  readonly isDisturbed?: true;
}

/**
 * A closed-loop load: each client sends its next request as soon as it gets a response. Virtual time has a single
 * step and no limit: computation takes no time, so more clients would always increase throughput.
 */
export interface Capacity {
  /**
   * The median of `repetitions` or, without any, the highest throughput of any step. It is the system's maximum only with
   * `isSaturated`, and otherwise a lower bound.
   */
  readonly perSecond: number;
  /** The number of clients in the best step. */
  readonly clients: number;
  /** On real processes: the throughput of the best step in each round, taken in turns with the other subjects. They give its range. */
  readonly repetitions?: readonly number[];
  /** The machine's cores, or the one that generates the load, were busy in the repetitions: the machine set the limit. */
  readonly isLimitedByCores?: boolean;
  /** The names of the subjects whose throughput is lower beyond doubt. No other two may be ranked by `perSecond`. */
  readonly fasterThan?: readonly string[];
  /** Steps and repetitions that served nothing, even when tried again for longer. They are in no figure. */
  readonly failedSteps?: number;
  /** More clients did not increase throughput. */
  readonly isSaturated: boolean;
  readonly steps: readonly {
    readonly clients: number;
    readonly perSecond: number;
    readonly p50: number | null;
    readonly p99: number | null;
    /** Operations that succeeded. */
    readonly count?: number;
    readonly errors: number;
  }[];
}

/** How fresh reads are (Bailis et al., "Probabilistically Bounded Staleness", VLDB 2012). */
export interface Staleness {
  /** Measured with probes: a write, then a read that starts `afterMs` after the write is acknowledged. */
  readonly fresh: readonly {
    readonly afterMs: number;
    readonly fresh: number;
    readonly reads: number;
    /** The 95% Wilson interval of the share. */
    readonly low: number;
    readonly high: number;
    /** The paper's prediction for the same latencies and topology. Null if its model does not apply. */
    readonly predicted: number | null;
  }[];
  /**
   * The delay after which 99.9% of reads are fresh. `measured` is the first such probe delay, or null if there is
   * none.
   */
  readonly freshAfterMs: { readonly measured: number | null; readonly predicted: number | null };
  /** For all reads of the load: the share that was at most `behind` versions stale. */
  readonly versions: readonly { readonly behind: number; readonly share: number; readonly reads: number }[];
  /** Reads that could not be assigned a version, because the outcome of a write is unknown. */
  readonly excluded: number;
}

export interface FailureResults {
  readonly failure: 'node-down' | 'minority-cut' | 'leader-killed';
  /** Successful operations per second during the failure, as a fraction of the rate before it. */
  readonly goodput: number | null;
  /** The share of operations that succeeded during the failure. */
  readonly available: SharesWithTotal;
  /** Time until all clients were served again. Null if some were not while it lasted, such as those that were cut off. */
  readonly recoveredMs: number | null;
  readonly steady: SteadyState;
}

/** How a system ends up while a failure lasts, for the clients of the nodes that did not fail. */
export interface SteadyState extends Shares {
  /** The operations that went on failing clearly more often than before the failure. An interruption that ends is no stop. */
  readonly stopped: readonly ('reads' | 'writes')[];
  /** How long the other operations were interrupted first. */
  readonly afterMs: number;
  /** How long the failure was kept up under load. 0 if this state was only estimated from the totals. */
  readonly watchedMs: number;
  /** During a partition: the shares that succeeded for the clients on the minority side. */
  readonly cutOff?: Shares;
}

/** The leader is cut off until it is replaced: alone, and with as many followers as leave the others a majority. */
export interface LostWrites {
  /**
   * Acknowledged writes that no node had after the partitions. Null if that was not tested: the links could not be cut, a leader
   * that went on acknowledging was never replaced, or the nodes did not agree afterwards.
   */
  readonly lost: number | null;
  readonly acknowledged: number;
  /** The longest time until the other nodes acknowledged a write to one of the leader's keys. Null if they never did. */
  readonly outageMs: number | null;
}

export interface BenchVerdict extends Coded {
  /** Whether the claimed guarantee held. */
  readonly valid: Validity;
  /** Whether reads and writes were linearizable, claimed or not. */
  readonly linearizable: Validity;
  /** The number of runs with faults that were checked. */
  readonly runs: number;
  /** One sentence: the first violation, or why the verdict is unknown. */
  readonly why?: string;
  /** The command that reproduces it. */
  readonly repro?: string;
  readonly counterexample?: Counterexample;
}

/** A short simulated run that is not linearizable. */
export interface Counterexample extends Coded {
  /** Its faults and operations, a sentence each. */
  readonly steps: readonly string[];
  /** The checker's explanation. */
  readonly why: string;
  /** The scenario file for `sim --replay`, relative to the result folder. */
  readonly file: string;
  /** What that file holds. */
  readonly contents: object;
}

/** Two subjects whose runs were interleaved on the same machine. */
export interface Comparison {
  readonly a: string;
  readonly b: string;
  /** The percentile being compared, over all operations. */
  readonly figure: 'p50' | 'p99';
  /** The median of the paired differences b − a, with its 95% interval. */
  readonly differenceMs: number;
  readonly low: number;
  readonly high: number;
  readonly pairs: number;
  /** The p-value of an exact sign-flip test, with Holm's correction for multiple comparisons. */
  readonly p: number;
  readonly isSignificant: boolean;
}

/** A recommendation at the top of the report. */
export interface Recommendation {
  /** With `--guarantee` there is one answer, and `guarantee` stands for any level but linearizable. */
  readonly question: 'linearizable' | 'fresh' | 'guarantee';
  /** It is the answer for one of several sizes: this `n` if that was swept, and otherwise this many nodes. */
  readonly size?: number;
  /** The cheapest subject that meets the requirement, or null if none does. */
  readonly subject: string | null;
  /** Starts with the name that the report gives the subject, if there is one. */
  readonly sentence: string;
  /** A sentence on which of the subject's figures were simulated, measured or computed. */
  readonly basis?: string;
  /** Caveats and alternatives, one sentence each. */
  readonly details: readonly string[];
  /** The next best subject that meets the requirement. */
  readonly runnerUp?: string;
  /** The other subjects that meet the requirement, with a latency within 5 %. */
  readonly ties?: readonly string[];
  /** The requirements, the subject's risks and the next faster choice; or else what would help. */
  readonly tradeOffs?: readonly string[];
}
