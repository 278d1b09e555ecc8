/** `--shard i/n`: selects one machine's share of the work. */
import { InvalidArgumentError, Option } from 'commander';

export interface Shard {
  /** 1-based. */
  readonly number: number;
  readonly of: number;
}

export function shardOption(description: string): Option {
  return new Option('--shard <i/n>', description).argParser(parseShard);
}

function parseShard(text: string): Shard {
  const [, number, of] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (number === undefined || of === undefined || number < 1 || number > of)
    throw new InvalidArgumentError('Expected i/n with i from 1 to n, such as 1/3.');
  return { number, of };
}
