/** The options of a proxy (`--set name=value`), and their typed form. */
import type { OptionSpec, OptionValues } from '../../harness/contract/system.ts';
import { optionsParser, type TypedOptions } from '../../harness/contract/options.ts';

export const optionSpecs = [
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
] as const satisfies readonly OptionSpec[];

export type ProxyOptions = TypedOptions<typeof optionSpecs>;
export const parseOptions = optionsParser(optionSpecs);

/** Both timeouts, in the ratio of their defaults. Empty if the length of an attempt is not given. */
export function timeoutsFor(attemptMs: OptionValues[string] | undefined): OptionValues {
  if (attemptMs === undefined) return {};
  const defaults = parseOptions({});
  return {
    attemptMs,
    patienceMs: Math.round((Number(attemptMs) * defaults.patienceMs) / defaults.attemptMs),
  };
}
