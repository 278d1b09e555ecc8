/** The options of a node (`--set name=value`), and their typed form. */
import { syncIntervalOption } from '../kernel/gossip.ts';
import type { OptionSpec } from '../../harness/contract/system.ts';
import { optionsParser, type TypedOptions } from '../../harness/contract/options.ts';

export const optionSpecs = [
  {
    name: 'resolve',
    type: 'choice',
    choices: ['lww', 'siblings'],
    default: 'lww',
    meaning:
      'concurrent writes: the last writer wins (lww), or all are kept as siblings until a client overwrites them',
  },
  {
    name: 'sync',
    type: 'choice',
    choices: ['full', 'digest'],
    default: 'full',
    vary: ['digest'],
    meaning: 'send the whole state (full), or compare hashes and send only the differences (digest)',
  },
  syncIntervalOption,
] as const satisfies readonly OptionSpec[];

export type EventualOptions = TypedOptions<typeof optionSpecs>;
export const parseOptions = optionsParser(optionSpecs);
