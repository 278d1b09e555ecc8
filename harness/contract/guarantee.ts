/** The consistency levels that a system can claim. */

/** Names of consistency levels. Each has a checker of the same name. */
export const guarantees = [
  'strict-serializable',
  'strong-session-serializable',
  'serializable',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
  'transactional-causal',
  'read-atomic',
  'read-committed',
  'read-uncommitted',
  'linearizable',
  'regular',
  'sequential',
  'ccv',
  'cm',
  'cc',
  'pram',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'convergence',
  'no-lost-writes',
  'never-oversold',
  'mutual-exclusion',
] as const;
export type Guarantee = (typeof guarantees)[number];
