/** The options of a node (`--set name=value`), and their typed form. */
import type { OptionSpec, OptionValues } from '../../harness/contract/system.ts';
import { optionsParser, type TypedOptions } from '../../harness/contract/options.ts';
import {
  proxyAttemptOption,
  proxyOption,
  proxyReadsOption,
  sessionLimitOption,
  snapshotEntriesOption,
} from '../log/options.ts';
import { machineOption } from '../machines/index.ts';

/** How many followers must confirm a write before it is acknowledged. */
export type Ack = 'none' | 'majority' | 'all' | number;

/** Enough for typical test clusters. Larger ones can use `majority` or `all`. */
const confirmations = ['1', '2', '3', '4', '5', '6'] as const;

export const optionSpecs = [
  machineOption,
  {
    name: 'ack',
    type: 'choice',
    choices: ['none', ...confirmations, 'majority', 'all'],
    default: 'majority',
    meaning:
      'how many followers must confirm a write before it is acknowledged (with ack=majority, the leader counts too)',
  },
  {
    name: 'failover',
    type: 'choice',
    choices: ['none', 'highest-log'],
    default: 'none',
    meaning:
      'when the leader dies: wait for it to return (none), or promote the most up-to-date node of a majority (highest-log)',
  },
  {
    name: 'reads',
    type: 'choice',
    choices: ['leader', 'any'],
    default: 'leader',
    meaning: 'which nodes serve reads: the leader, or any node from local state',
  },
  proxyOption,
  proxyReadsOption('any'),
  {
    name: 'heartbeatInterval',
    type: 'number',
    min: 1,
    max: 60_000,
    default: 50,
    vary: [20, 100],
    meaning: 'milliseconds between heartbeats',
  },
  {
    name: 'heartbeatTimeout',
    type: 'number',
    min: 2,
    max: 600_000,
    default: 300,
    vary: [150, 600],
    meaning: 'milliseconds of silence after which a node is considered dead',
  },
  snapshotEntriesOption,
  sessionLimitOption,
  proxyAttemptOption,
] as const satisfies readonly OptionSpec[];

export type LeaderFollowerOptions = Omit<TypedOptions<typeof optionSpecs>, 'ack'> & { readonly ack: Ack };

const typed = optionsParser(optionSpecs);

export function parseOptions(given: OptionValues): LeaderFollowerOptions {
  const { ack, ...others } = typed(given);
  return { ...others, ack: ack === 'none' || ack === 'majority' || ack === 'all' ? ack : Number(ack) };
}
