/** The options of a node (`--set name=value`), and their typed form. */
import { syncIntervalOption } from '../kernel/gossip.ts';
import type { OptionSpec } from '../../harness/contract/system.ts';
import { optionsParser, type TypedOptions } from '../../harness/contract/options.ts';

export const optionSpecs = [
  {
    name: 'sessions',
    type: 'choice',
    choices: ['sticky', 'roaming'],
    default: 'sticky',
    meaning: 'sticky: a session stays on one node; roaming: it carries a session token and may use any node',
  },
  {
    ...syncIntervalOption,
    default: 100,
    vary: [20, 300],
    meaning: 'time between anti-entropy rounds, in which nodes fetch missing writes',
  },
  {
    name: 'waitTimeout',
    type: 'number',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 250,
    meaning: 'how long a request waits for its node to catch up with the session before it is rejected',
  },
  {
    name: 'keptWrites',
    type: 'number',
    min: 1,
    max: 1_000_000,
    default: 1000,
    vary: [1, 30],
    meaning:
      'number of writes per node to keep for lagging peers; a peer that is further behind gets the whole state. The journal is never compacted while it holds fewer writes than this',
  },
] as const satisfies readonly OptionSpec[];

export type CausalOptions = TypedOptions<typeof optionSpecs>;
export const parseOptions = optionsParser(optionSpecs);
