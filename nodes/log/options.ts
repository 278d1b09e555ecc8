/** Options that every model with a log has (`--set name=value`). */
import type { OptionSpec } from '../../harness/contract/system.ts';
import type { TypedOptions } from '../../harness/contract/options.ts';

export const proxyOption = {
  name: 'proxy',
  type: 'choice',
  choices: ['off', 'on'],
  default: 'off',
  meaning: 'put two proxies in front of the nodes; clients talk only to the proxies',
} as const satisfies OptionSpec;

export const proxyAttemptOption = {
  name: 'proxyAttemptMs',
  type: 'number',
  min: 1,
  max: 60_000,
  default: 250,
  isDeployment: true,
  meaning: 'how long a proxy waits for a node before it tries again; it gives up after about three attempts',
} as const satisfies OptionSpec;

const proxyReads = {
  name: 'proxyReads',
  type: 'choice',
  choices: ['follower', 'leader', 'quorum'],
  default: 'follower',
} as const;

/** `localReads` is the model's value of `reads` with which any node reads local state. */
export function proxyReadsOption(localReads: string): typeof proxyReads & { readonly meaning: string } {
  const meaning = `who serves a proxy's reads: a follower, the leader, or any node after querying a quorum. A follower first gets the leader's commit index, except with reads=${localReads}`;
  return { ...proxyReads, meaning };
}

export type ProxyChoices = TypedOptions<[typeof proxyOption, ReturnType<typeof proxyReadsOption>]>;

export const snapshotEntriesOption = {
  name: 'snapshotEntries',
  type: 'number',
  min: 2,
  max: 10_000_000,
  default: 1000,
  vary: [4, 20, 100],
  meaning:
    'number of log entries between snapshots; after a snapshot, the log keeps half this many for lagging followers',
} as const satisfies OptionSpec;

export const sessionLimitOption = {
  name: 'sessionLimit',
  type: 'number',
  // With a smaller table, other clients could evict a session between a request and its retry. The request would then
  // be applied twice, which violates every claim.
  min: 1000,
  max: 1_000_000,
  default: 4096,
  meaning: 'maximum number of clients in the deduplication table; the least recently used is evicted',
} as const satisfies OptionSpec;

/** A follower then falls behind a snapshot within a second at the default rate, and within the wait on a busy machine. */
export const frequentSnapshots = { snapshotEntries: 50 } as const;
