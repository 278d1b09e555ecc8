/** The options of a node (`--set name=value`), and their typed form. */
import { syncIntervalOption } from '../kernel/gossip.ts';
import type { OptionSpec } from '../../harness/contract/system.ts';
import { optionsParser, type TypedOptions } from '../../harness/contract/options.ts';
import { dataTypes } from './dataTypes.ts';

export const optionSpecs = [
  {
    name: 'type',
    type: 'choice',
    choices: dataTypes.map(({ name }) => name),
    default: 'g-counter',
    isKept: true,
    meaning: 'the data type; if it is not set, the workload chooses one',
  },
  syncIntervalOption,
  {
    name: 'sync',
    type: 'choice',
    choices: ['state', 'delta'],
    default: 'state',
    vary: ['delta'],
    meaning: 'send the whole state, or only the deltas that the peer has not acknowledged',
  },
  {
    name: 'durable',
    type: 'choice',
    choices: ['on', 'off'],
    default: 'on',
    meaning: 'persist the state in a journal; if off, a killed node restarts empty',
  },
] as const satisfies readonly OptionSpec[];

export type CrdtOptions = TypedOptions<typeof optionSpecs>;
export const parseOptions = optionsParser(optionSpecs);
