/** The options that determine a benchmark's results, and the commands that reproduce or resume it. */
import { relative } from 'node:path';
import { UsageError } from '../contract/exit.ts';
import { flagArgs } from '../text/flags.ts';
import { shellCommand } from '../text/shellQuote.ts';
import { joined, message } from '../contract/messages/index.ts';

/** The flags of `bench`. Plain JSON, because the journal stores it. */
export interface BenchConfig {
  readonly model?: string;
  /** Model names, comma-separated. */
  readonly compare?: string;
  /** A folder with a submission.json. */
  readonly submission?: string;
  /** A database, or a file with a test or a system definition. */
  readonly system?: string;
  /** One size, or several that are comma-separated. */
  readonly nodes?: number | string;
  /** `option=value` */
  readonly set: readonly string[];
  /** `option=a,b` or `option=a..b` */
  readonly sweep: readonly string[];
  /** Only in virtual time. */
  readonly sim?: boolean;
  /** Only on real processes. */
  readonly real?: boolean;
  readonly latency?: string;
  /** `region` or `region=share`, comma-separated. */
  readonly clientsIn?: string;
  /** Each is `region` or `region=nodes`, comma-separated; or `best`; or `in-turn`. */
  readonly placement?: readonly string[];
  /** Regions, or `best`. */
  readonly leader?: readonly string[];
  readonly guarantee?: string;
  readonly surviveNodes?: number;
  readonly surviveRegions?: number;
  readonly surviveDisks?: number;
  /** Such as `99.99%`. */
  readonly availability?: string;
  /** Such as `80ms`. */
  readonly maxLatency?: string;
  readonly mix?: string;
  readonly keys?: string;
  /** The probability that a node is down. */
  readonly failureProbability?: number;
  readonly full?: boolean;
  readonly seed: number;
}

/** Nodes fill the regions in the network's order, any of them may lead, and clients are next to the nodes. */
export const inTurnPlacement = 'in-turn';

/** In command-line order. */
const flags: readonly (keyof BenchConfig)[] = [
  'sim',
  'real',
  'model',
  'compare',
  'submission',
  'system',
  'nodes',
  'set',
  'sweep',
  'latency',
  'clientsIn',
  'placement',
  'leader',
  'guarantee',
  'surviveNodes',
  'surviveRegions',
  'surviveDisks',
  'availability',
  'maxLatency',
  'mix',
  'keys',
  'failureProbability',
  'full',
  'seed',
];

/** `npm run bench -- --sim --seed 5` */
export function reproCommand(config: BenchConfig): string {
  return `npm run bench -- ${shellCommand(flagArgs(config, flags))}`;
}

/** Names the folder, so that the command still works after a newer benchmark has run. */
export function resumeCommand(folder: string): string {
  const path = relative('', folder);
  return `npm run bench -- ${shellCommand(['--resume', '--out', path.startsWith('..') ? folder : path])}`;
}

/**
 * Returns the stored configuration. Throws UsageError if a given option contradicts it, since the results would not
 * be comparable.
 */
export function resumedConfig(stored: BenchConfig, given: Partial<BenchConfig>, folder: string): BenchConfig {
  const differences = flags.flatMap((flag) => {
    const [now = '', before] = [given, stored].map((config) => shellCommand(flagArgs(config, [flag])));
    return now === '' || now === before
      ? []
      : [message('bench-instead-of', { now, before: before || message('bench-no-flag', { flag }) })];
  });
  if (differences.length === 0) return stored;
  throw new UsageError(
    message('bench-resume-differs', {
      folder,
      differences: joined(differences, '; '),
      command: reproCommand(stored),
    }),
  );
}
