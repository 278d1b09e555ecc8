/** The options of a quorum node (`--set name=value`), their typed form, and their values for a given cluster size. */
import { nodeIds } from '../../harness/base/ids.ts';
import type { OptionSpec, OptionValues } from '../../harness/contract/system.ts';
import { OptionsError, optionsParser, type TypedOptions } from '../../harness/contract/options.ts';
import { majority } from '../kernel/quorum.ts';
import { isLocal, regionOf, type Levels } from './levels.ts';
import { levels } from './messages.ts';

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
    choices: levels,
    default: 'QUORUM',
    overrides: ['r', 'w'],
    meaning:
      'default consistency level: ONE replica, a QUORUM (r or w), or ALL n; one or a majority in the local region (LOCAL_), or a majority in EACH region',
  },
  {
    name: 'readLevel',
    type: 'choice',
    choices: ['level', ...levels],
    default: 'level',
    isDeployment: true,
    replaces: 'r',
    meaning: 'consistency level of the read quorum alone',
  },
  {
    name: 'writeLevel',
    type: 'choice',
    choices: ['level', ...levels],
    default: 'level',
    isDeployment: true,
    replaces: 'w',
    meaning: 'consistency level of the write quorum alone',
  },
  {
    name: 'regions',
    type: 'text',
    pattern: ' *[^,\\s][^,]*(, *[^,\\s][^,]*)*',
    form: 'REGION,REGION,...',
    default: '',
    isDeployment: true,
    meaning: 'the regions of n1, n2 and so on, repeated as needed; by default those of --latency',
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
  {
    name: 'resendAfterMs',
    type: 'number',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 0,
    isDeployment: true,
    meaning:
      'how long a coordinator waits for a replica before it sends a request again, or its hint; with 0, requests wait 100 ms and hints do not wait',
  },
] as const satisfies readonly OptionSpec[];

export type QuorumOptions = Omit<TypedOptions<typeof optionSpecs>, keyof Levels | 'level'> & Levels;

/** Leaves n, r and w unresolved, so they may still be 0. */
const typed = optionsParser(optionSpecs);

/** Parses the options, and resolves the defaults of n, r and w for a cluster of `nodes` nodes. */
export function parseOptions(values: OptionValues, nodes: number): QuorumOptions {
  const { level, ...options } = typed(values);
  const n = options.n === 0 ? nodes : options.n;
  const r = options.r === 0 ? majority(n) : options.r;
  const w = options.w === 0 ? majority(n) : options.w;
  const readLevel = options.readLevel === 'level' ? level : options.readLevel;
  const writeLevel = options.writeLevel === 'level' ? level : options.writeLevel;
  const regions = options.regions.split(',').map((name) => name.trim());
  return { ...options, n, r, w, readLevel, writeLevel, regions };
}

/** Resolves n, r, w and each node's region. Throws `OptionsError` if they are impossible for this cluster size. */
export function sizedOptions(values: OptionValues, nodes: number): OptionValues {
  const { n, r, w, readLevel, writeLevel, regions } = parseOptions(values, nodes);
  const places = nodeIds(nodes).map((node) => regionOf(regions, node));
  const problems = Object.entries({ n, r, w })
    .filter(([, size]) => !Number.isInteger(size))
    .map(([name, size]) => `option "${name}" must be a whole number, not ${size}`);
  if (n > nodes) problems.push(`n is ${n}, but the cluster has only ${nodes} nodes`);
  if (r > n) problems.push(`r is ${r}, but a key has ${n} replicas, so no read could succeed`);
  if (w > n) problems.push(`w is ${w}, but a key has ${n} replicas, so no write could succeed`);
  const local = [readLevel, writeLevel].find(isLocal);
  const regionCount = new Set(places).size;
  if (local !== undefined && n < regionCount)
    problems.push(`${local} needs a replica in each of the ${regionCount} regions, but n is ${n}`);
  if (problems.length > 0) throw new OptionsError(problems);
  return { ...values, n, r, w, ...(regions.length > 1 && { regions: places.join(',') }) };
}
