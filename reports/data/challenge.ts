/** Describes the outcome of a Gossip Glomers challenge, for the terminal and the report. */
import type { Traffic } from '../../harness/contract/results.ts';

export function challengeOutcome({ isSolved, unmet }: NonNullable<Traffic['challenge']>): string {
  if (isSolved) return 'solved';
  return unmet === undefined
    ? 'not solved'
    : `this run does not count, because the challenge requires ${unmet.join(', ')}`;
}
