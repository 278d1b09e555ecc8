/** The options of a node (`--set name=value`), and their typed form. */
import type { OptionSpec, OptionValues } from '../kernel/model.ts';
import { defaultOptions } from '../kernel/options.ts';
import { dataTypes } from './dataTypes.ts';

export interface CrdtOptions {
  readonly type: string;
  readonly syncIntervalMs: number;
  readonly isDelta: boolean;
  readonly isDurable: boolean;
}

export const optionSpecs: readonly OptionSpec[] = [
  {
    name: 'type',
    type: 'choice',
    choices: dataTypes.map(({ name }) => name),
    default: 'g-counter',
    isKept: true,
    meaning: 'the data type; if it is not set, the workload chooses one',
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
];

const defaults = defaultOptions({ options: optionSpecs });

/** Types the values, and fills in the defaults. */
export function parseOptions(given: OptionValues): CrdtOptions {
  const values = Object.assign({}, defaults, given);
  return {
    type: String(values['type']),
    syncIntervalMs: Number(values['syncInterval']),
    isDelta: values['sync'] === 'delta',
    isDurable: values['durable'] === 'on',
  };
}
