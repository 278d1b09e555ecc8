/** Options that every model with a log has (`--set name=value`), and their typed form. */
import type { OptionSpec, OptionValues } from '../kernel/model.ts';
import { machineOf, type MachineName } from '../machines/index.ts';

export interface LogOptions {
  readonly machine: MachineName;
  readonly proxy: boolean;
  /** Where proxies take reads to. */
  readonly proxyReads: 'follower' | 'leader' | 'quorum';
  readonly snapshotEntries: number;
  readonly sessionLimit: number;
}

/** `localReads` is the model's value of `reads` with which any node reads local state. */
export function proxyOptions(localReads: string): readonly OptionSpec[] {
  return [
    {
      name: 'proxy',
      type: 'choice',
      choices: ['off', 'on'],
      default: 'off',
      meaning: 'put two proxies in front of the nodes; clients talk only to the proxies',
    },
    {
      name: 'proxyReads',
      type: 'choice',
      choices: ['follower', 'leader', 'quorum'],
      default: 'follower',
      meaning: `where proxies send reads: to a follower, which gets a read index from the leader (unless reads=${localReads}); to the leader; or to any node, which queries a quorum`,
    },
  ];
}

export const snapshotEntriesOption: OptionSpec = {
  name: 'snapshotEntries',
  type: 'number',
  min: 2,
  max: 10_000_000,
  default: 1000,
  vary: [4, 20, 100],
  meaning: 'entries between snapshots; half as many stay in the log for lagging followers',
};

export const sessionLimitOption: OptionSpec = {
  name: 'sessionLimit',
  type: 'number',
  // With fewer, the clients that come between a request and its repetition could evict its session, and it would take
  // effect twice: no claim would hold.
  min: 1000,
  max: 1_000_000,
  default: 4096,
  meaning: 'clients in the deduplication table; the least recently used is evicted',
};

/** Types the values; all must be there. */
export function logOptionsOf(values: OptionValues): LogOptions {
  return {
    machine: machineOf(values),
    proxy: values['proxy'] === 'on',
    proxyReads: values['proxyReads'] as LogOptions['proxyReads'],
    snapshotEntries: Number(values['snapshotEntries']),
    sessionLimit: Number(values['sessionLimit']),
  };
}
