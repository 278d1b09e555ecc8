/** The options of a proxy (`--set name=value`), and their typed form. */
import type { OptionSpec, OptionValues } from '../kernel/model.ts';
import { defaultOptions } from '../kernel/options.ts';

/** Where reads are taken to. */
export type ReadTarget = 'follower' | 'leader' | 'any';

export interface ProxyOptions {
  readonly reads: ReadTarget;
  readonly resend: boolean;
  readonly pollMs: number;
  readonly attemptMs: number;
  readonly patienceMs: number;
}

export const optionSpecs: readonly OptionSpec[] = [
  {
    name: 'reads',
    type: 'choice',
    choices: ['follower', 'leader', 'any'],
    default: 'follower',
    meaning: 'where reads go: round-robin over the followers, to the leader, or round-robin over all nodes',
  },
  {
    name: 'resend',
    type: 'choice',
    choices: ['on', 'off'],
    default: 'on',
    meaning:
      'retry a write with an unknown outcome under the same Request-Id; safe only if the nodes deduplicate',
  },
  {
    name: 'pollMs',
    type: 'number',
    min: 1,
    max: 60_000,
    default: 200,
    meaning: 'milliseconds between polls for the leader; errors trigger a poll sooner',
  },
  {
    name: 'attemptMs',
    type: 'number',
    min: 1,
    max: 60_000,
    default: 250,
    meaning: 'timeout of one attempt, in milliseconds',
  },
  {
    name: 'patienceMs',
    type: 'number',
    min: 1,
    max: 600_000,
    default: 800,
    meaning: 'timeout of a request including retries, in milliseconds',
  },
];

const defaults = defaultOptions({ options: optionSpecs });

/** Types the values, and fills in the defaults. */
export function parseOptions(given: OptionValues): ProxyOptions {
  const values = Object.assign({}, defaults, given);
  return {
    reads: values['reads'] as ReadTarget,
    resend: values['resend'] === 'on',
    pollMs: Number(values['pollMs']),
    attemptMs: Number(values['attemptMs']),
    patienceMs: Number(values['patienceMs']),
  };
}
