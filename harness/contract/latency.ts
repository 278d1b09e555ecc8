/**
 * Describes message latency between nodes as data. It is applied to the links of both simulated and real clusters.
 */

/** One-way latency. */
export type Distribution =
  | { readonly kind: 'constant'; readonly ms: number }
  | { readonly kind: 'uniform'; readonly minMs: number; readonly maxMs: number }
  /** `minMs` plus an exponential delay with mean `meanMs`. */
  | { readonly kind: 'exponential'; readonly minMs: number; readonly meanMs: number }
  /** Pareto with probability `share`, otherwise exponential. Published measurements of real systems use this form. */
  | {
      readonly kind: 'pareto-exponential';
      readonly share: number;
      readonly scaleMs: number;
      readonly shape: number;
      readonly perMs: number;
    }
  /** Measured percentiles, ascending. */
  | { readonly kind: 'percentiles'; readonly points: readonly Percentile[] };

/** `percent` of the delays are at most `ms`. */
export interface Percentile {
  readonly percent: number;
  readonly ms: number;
}

/** Whether a message is a write. Writes are slower in some published measurements. */
export type Leg = 'write' | 'other';

export type Legs = Readonly<Record<Leg, Distribution>>;

export interface NetworkLatency {
  /** As given on the command line, such as `lan`, `5ms` or `lnkd-disk`. For a file, the name holds its figures. */
  readonly name: string;
  /** Node locations, assigned round-robin: n1 gets the first, n2 the second, and so on. */
  readonly places: readonly string[];
  /** Set if a benchmark chooses the places: all regions, with or without nodes, in alphabetical order. */
  readonly regions?: readonly string[];
  /** Indexed by the sender's location, then the receiver's. */
  readonly between: Readonly<Record<string, Readonly<Record<string, Legs>>>>;
  /** Where a benchmark's clients are. Without it, each client is next to the node that it uses. */
  readonly clients?: readonly ClientShare[];
}

/** The share of operations that come from a region. */
export interface ClientShare {
  readonly region: string;
  readonly share: number;
}

/** Whether messages that store something have delays of their own. Only a reference model says which those are. */
export function hasSlowWrites({ between }: NetworkLatency): boolean {
  const links = Object.values(between).flatMap((targets) => Object.values(targets));
  return links.some(({ write, other }) => JSON.stringify(write) !== JSON.stringify(other));
}
