/** The options of a Raft node (`--set name=value`), and their typed form. */
import type { OptionSpec } from '../../harness/contract/system.ts';
import { optionsParser, type TypedOptions } from '../../harness/contract/options.ts';
import {
  proxyAttemptOption,
  proxyOption,
  proxyReadsOption,
  sessionLimitOption,
  snapshotEntriesOption,
} from '../log/options.ts';
import { machineOption } from '../machines/index.ts';

/** ρ: the maximum relative drift between two monotonic clocks. Leases depend on this bound (§6.4.1). */
export const clockDriftRatio = 0.1;

/** Larger than any cluster. */
const nodesMax = 1000;

const deploymentOptions = [
  {
    name: 'commitQuorum',
    type: 'number',
    min: 0,
    max: nodesMax,
    default: 0,
    isDeployment: true,
    meaning: 'nodes that commit an entry or confirm a read, the leader included; 0 for a majority',
  },
  {
    name: 'electionQuorum',
    type: 'number',
    min: 0,
    max: nodesMax,
    default: 0,
    isDeployment: true,
    meaning: 'votes that elect a leader; 0 for the fewest that are safe with commitQuorum',
  },
  {
    name: 'voters',
    type: 'number',
    min: 0,
    max: nodesMax,
    default: 0,
    isDeployment: true,
    meaning: 'the cluster size that these two quorums are meant for; 0 takes it from --nodes',
  },
  {
    name: 'firstLeader',
    type: 'text',
    pattern: 'n[1-9][0-9]*',
    form: 'n1, n2, ...',
    default: '',
    isDeployment: true,
    meaning: 'the node that leads first: the others give it ten election timeouts to win',
  },
] as const satisfies readonly OptionSpec[];

export const optionSpecs = [
  machineOption,
  {
    name: 'reads',
    type: 'choice',
    choices: ['read-index', 'lease', 'leader', 'follower'],
    default: 'read-index',
    meaning:
      "read-index: confirm leadership with a heartbeat round; lease: rely on a leader lease; leader: read the leader's local state; follower: read any node's local state",
  },
  {
    name: 'checkQuorum',
    type: 'choice',
    choices: ['on', 'off'],
    default: 'on',
    meaning: 'a leader steps down after two election timeouts without contact with a majority',
  },
  proxyOption,
  proxyReadsOption('follower'),
  {
    name: 'heartbeatMs',
    type: 'number',
    min: 1,
    max: 60_000,
    default: 50,
    vary: [20, 100],
    meaning: 'milliseconds between heartbeats',
  },
  {
    name: 'electionTimeoutMs',
    type: 'number',
    min: 2,
    max: 600_000,
    default: 300,
    vary: [150, 600],
    meaning: 'minimum election timeout; each timeout is random, up to twice this value',
  },
  snapshotEntriesOption,
  {
    name: 'snapshotChunkBytes',
    type: 'number',
    min: 1,
    max: 16_000_000,
    default: 65_536,
    vary: [100, 1000],
    meaning: 'size of the chunks in which a snapshot is sent',
  },
  sessionLimitOption,
  ...deploymentOptions,
  proxyAttemptOption,
] as const satisfies readonly OptionSpec[];

export type RaftOptions = TypedOptions<typeof optionSpecs>;
export const parseOptions = optionsParser(optionSpecs);
