/**
 * A violation of a session guarantee, before it is formatted. Operations are identified by their number in
 * `ReadsFrom`.
 */
export interface SessionViolation {
  /** The operations involved, in order. The offending read is last. */
  readonly steps: readonly number[];
  /** The offending read should have seen this write or a later one. */
  readonly missed: number;
}

/** Maximum number of violations to find. */
export const violationsMax = 8;
