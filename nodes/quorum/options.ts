/** The options of a quorum node (`--set name=value`), their typed form, and their values for a given cluster size. */
import type { OptionSpec, OptionValues } from '../../harness/contract/system.ts';
import { OptionsError, optionsParser, type TypedOptions } from '../../harness/contract/options.ts';
import { majority } from '../kernel/quorum.ts';
import type { Level } from './messages.ts';

/** Larger than any cluster. */
const nodesMax = 1000;

const quorumSizes = [
  {
    name: 'n',
    type: 'number',
    min: 0,
    max: nodesMax,
    default: 0,
    meaning: 'replicas per key, chosen by consistent hashing; 0 for all nodes',
  },
  {
    name: 'r',
    type: 'number',
    min: 0,
    max: nodesMax,
    default: 0,
    meaning: 'read quorum; 0 for a majority of n',
  },
  {
    name: 'w',
    type: 'number',
    min: 0,
    max: nodesMax,
    default: 0,
    meaning: 'write quorum; 0 for a majority of n',
  },
  {
    name: 'level',
    type: 'choice',
    choices: ['ONE', 'QUORUM', 'ALL'],
    default: 'QUORUM',
    meaning: 'default consistency level: ONE replica, a QUORUM (r or w), or ALL n',
  },
] as const satisfies readonly OptionSpec[];

export const optionSpecs = [
  ...quorumSizes,
  {
    name: 'sloppy',
    type: 'choice',
    choices: ['on', 'off'],
    default: 'off',
    meaning: 'sloppy quorums: other nodes stand in for unreachable replicas',
  },
  {
    name: 'handoff',
    type: 'choice',
    choices: ['on', 'off'],
    default: 'on',
    meaning: 'hinted handoff: store the writes that a replica missed, and deliver them later',
  },
  {
    name: 'readRepair',
    type: 'choice',
    choices: ['sync', 'async', 'off'],
    default: 'sync',
    meaning: 'when a read repairs lagging replicas: before it returns (sync), afterwards (async), or never',
  },
  {
    name: 'timestamps',
    type: 'choice',
    choices: ['logical', 'wall'],
    default: 'logical',
    meaning:
      "how writes are timestamped. logical: a counter higher than any seen in a read quorum; wall: the coordinator's clock",
  },
  {
    name: 'antiEntropyInterval',
    type: 'number',
    unit: 'ms',
    min: 0,
    max: 3_600_000,
    default: 1000,
    vary: [100, 300],
    meaning: 'time between Merkle tree comparisons with a peer; 0 disables them',
  },
  {
    name: 'handoffInterval',
    type: 'number',
    unit: 'ms',
    min: 1,
    max: 3_600_000,
    default: 250,
    vary: [50, 1000],
    meaning: 'time between attempts to deliver hints',
  },
  {
    name: 'requestTimeoutMs',
    type: 'number',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 500,
    vary: [200, 350],
    meaning: 'how long a coordinator waits for a quorum',
  },
] as const satisfies readonly OptionSpec[];

export type QuorumOptions = TypedOptions<typeof optionSpecs>;

/** Leaves n, r and w unresolved, so they may still be 0. */
const typed = optionsParser(optionSpecs);

/** Parses the options, and resolves the defaults of n, r and w for a cluster of `nodes` nodes. */
export function parseOptions(values: OptionValues, nodes: number): QuorumOptions {
  const options = typed(values);
  const n = options.n === 0 ? nodes : options.n;
  const r = options.r === 0 ? majority(n) : options.r;
  const w = options.w === 0 ? majority(n) : options.w;
  return { ...options, n, r, w };
}

/** Resolves n, r and w as plain values. Throws `OptionsError` if they are impossible for this cluster size. */
export function sizedOptions(values: OptionValues, nodes: number): OptionValues {
  const { n, r, w } = parseOptions(values, nodes);
  const problems = Object.entries({ n, r, w })
    .filter(([, size]) => !Number.isInteger(size))
    .map(([name, size]) => `option "${name}" must be a whole number, not ${size}`);
  if (n > nodes) problems.push(`n is ${n}, but the cluster has only ${nodes} nodes`);
  if (r > n) problems.push(`r is ${r}, but a key has ${n} replicas, so no read could succeed`);
  if (w > n) problems.push(`w is ${w}, but a key has ${n} replicas, so no write could succeed`);
  if (problems.length > 0) throw new OptionsError(problems);
  return { ...values, n, r, w };
}

/** The read and write quorum sizes for a consistency level. */
export function quorumsOf(
  { n, r, w }: QuorumOptions,
  level: Level,
): { readonly r: number; readonly w: number } {
  switch (level) {
    case 'ONE':
      return { r: 1, w: 1 };
    case 'QUORUM':
      return { r, w };
    case 'ALL':
      return { r: n, w: n };
  }
}
