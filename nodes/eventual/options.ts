/** The options of a node (`--set name=value`), and their typed form. */
import type { OptionSpec, OptionValues } from '../kernel/model.ts';
import { defaultOptions } from '../kernel/options.ts';

export interface EventualOptions {
  readonly resolve: 'lww' | 'siblings';
  readonly sync: 'full' | 'digest';
  readonly syncIntervalMs: number;
}

export const optionSpecs: readonly OptionSpec[] = [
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
  {
    name: 'syncInterval',
    type: 'number',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 500,
    vary: [50, 200],
    meaning: 'time between anti-entropy rounds',
  },
];

const defaults = defaultOptions({ options: optionSpecs });

/** Types the values, and fills in the defaults. */
export function parseOptions(given: OptionValues): EventualOptions {
  const values = Object.assign({}, defaults, given);
  return {
    resolve: values['resolve'] as EventualOptions['resolve'],
    sync: values['sync'] as EventualOptions['sync'],
    syncIntervalMs: Number(values['syncInterval']),
  };
}
