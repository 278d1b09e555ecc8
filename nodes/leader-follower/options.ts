/** The options of a node (`--set name=value`), and their typed form. */
import type { OptionSpec, OptionValues } from '../kernel/model.ts';
import { defaultOptions } from '../kernel/options.ts';
import {
  logOptionsOf,
  proxyOptions,
  sessionLimitOption,
  snapshotEntriesOption,
  type LogOptions,
} from '../log/options.ts';
import { machineOption } from '../machines/index.ts';

/** How many followers confirm a write before its client hears of it. */
export type Ack = 'none' | 'majority' | 'all' | number;

export interface LeaderFollowerOptions extends LogOptions {
  readonly ack: Ack;
  readonly failover: 'none' | 'highest-log';
  readonly reads: 'leader' | 'any';
  readonly heartbeatInterval: number;
  readonly heartbeatTimeout: number;
}

/** More than any cluster that is tried by hand; who wants all of a larger one says so. */
const confirmations = ['1', '2', '3', '4', '5', '6'] as const;

export const optionSpecs: readonly OptionSpec[] = [
  machineOption,
  {
    name: 'ack',
    type: 'choice',
    choices: ['none', ...confirmations, 'majority', 'all'],
    default: 'majority',
    meaning: 'followers that must confirm a write before it is acknowledged; majority counts the leader too',
  },
  {
    name: 'failover',
    type: 'choice',
    choices: ['none', 'highest-log'],
    default: 'none',
    meaning: 'when the leader dies: wait for it (none), or promote the most up-to-date node of a majority',
  },
  {
    name: 'reads',
    type: 'choice',
    choices: ['leader', 'any'],
    default: 'leader',
    meaning: 'which nodes serve reads: the leader, or any node from local state',
  },
  ...proxyOptions('any'),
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
];

const defaults = defaultOptions({ options: optionSpecs });

/** Types the values, and fills in the defaults. */
export function parseOptions(given: OptionValues): LeaderFollowerOptions {
  const values = Object.assign({}, defaults, given);
  const ack = String(values['ack']);
  return {
    ...logOptionsOf(values),
    ack: ack === 'none' || ack === 'majority' || ack === 'all' ? ack : Number(ack),
    failover: values['failover'] as LeaderFollowerOptions['failover'],
    reads: values['reads'] as LeaderFollowerOptions['reads'],
    heartbeatInterval: Number(values['heartbeatInterval']),
    heartbeatTimeout: Number(values['heartbeatTimeout']),
  };
}
