/**
 * The Gossip Glomers challenges by Fly.io and Kyle Kingsbury (https://fly.io/dist-sys), as run options and
 * thresholds.
 */
import type { Guarantee } from '../../contract/guarantee.ts';
import type { RunConfig } from '../../contract/config.ts';
import { implies } from '../../verdict/levels.ts';

export interface Challenge {
  readonly name: string;
  readonly title: string;
  readonly workload: string;
  readonly nodes: number;
  readonly rate: number;
  readonly timeLimit: number;
  /** Set only if the challenge specifies it, as twice the number of nodes. */
  readonly concurrency?: number;
  readonly faults: 'none' | 'partition';
  readonly latency?: string;
  readonly guarantee?: Guarantee;
  readonly failIf?: readonly string[];
}

const availabilityThreshold = 'availability<100%';
const broadcast = { workload: 'broadcast', nodes: 5, rate: 10, timeLimit: 20, faults: 'none' } as const;
const efficient = { ...broadcast, nodes: 25, rate: 100, latency: '100ms' } as const;
const kafka = { workload: 'kafka', rate: 1000, timeLimit: 20, faults: 'none' } as const;
const transactions = {
  workload: 'txn-rw-register',
  rate: 1000,
  timeLimit: 20,
  failIf: [availabilityThreshold],
} as const;

export const challenges: readonly Challenge[] = [
  { name: '1', title: 'Echo', workload: 'echo', nodes: 1, rate: 5, timeLimit: 10, faults: 'none' },
  {
    name: '2',
    title: 'Unique ID Generation',
    workload: 'unique-ids',
    nodes: 3,
    rate: 1000,
    timeLimit: 30,
    faults: 'partition',
    failIf: [availabilityThreshold],
  },
  // A single node has no replica to compare with, so the convergence verdict would always be unknown.
  { name: '3a', title: 'Single-Node Broadcast', ...broadcast, nodes: 1, guarantee: 'no-lost-writes' },
  { name: '3b', title: 'Multi-Node Broadcast', ...broadcast },
  { name: '3c', title: 'Fault Tolerant Broadcast', ...broadcast, faults: 'partition' },
  {
    name: '3d',
    title: 'Efficient Broadcast, Part I',
    ...efficient,
    failIf: ['msgs-per-op>=30', 'median-latency>=400ms', 'max-latency>=600ms'],
  },
  {
    name: '3e',
    title: 'Efficient Broadcast, Part II',
    ...efficient,
    failIf: ['msgs-per-op>=20', 'median-latency>=1s', 'max-latency>=2s'],
  },
  {
    name: '4',
    title: 'Grow-Only Counter',
    workload: 'g-counter',
    nodes: 3,
    rate: 100,
    timeLimit: 20,
    faults: 'partition',
  },
  { name: '5a', title: 'Single-Node Kafka-Style Log', ...kafka, nodes: 1, concurrency: 2 },
  { name: '5b', title: 'Multi-Node Kafka-Style Log', ...kafka, nodes: 2, concurrency: 4 },
  { name: '5c', title: 'Efficient Kafka-Style Log', ...kafka, nodes: 2, concurrency: 4 },
  {
    name: '6a',
    title: 'Single-Node, Totally-Available Transactions',
    ...transactions,
    nodes: 1,
    concurrency: 2,
    faults: 'none',
    guarantee: 'read-uncommitted',
  },
  {
    name: '6b',
    title: 'Totally-Available, Read Uncommitted Transactions',
    ...transactions,
    nodes: 2,
    concurrency: 4,
    faults: 'partition',
    guarantee: 'read-uncommitted',
  },
  {
    name: '6c',
    title: 'Totally-Available, Read Committed Transactions',
    ...transactions,
    nodes: 2,
    concurrency: 4,
    faults: 'partition',
    guarantee: 'read-committed',
  },
];

/** Maelstrom's default, in seconds. */
const faultIntervalMax = 10;

/**
 * The challenge's requirements that a run did not meet. A longer run, more clients, more faults and a stronger
 * guarantee are allowed. A higher rate is not, because it would let batching save more messages.
 */
export function unmetSettings(
  challenge: Challenge,
  config: RunConfig,
  isInterrupted: boolean,
): readonly string[] {
  const {
    workload,
    nodes,
    rate,
    timeLimit,
    concurrency = config.nodes,
    faults,
    latency,
    guarantee,
  } = challenge;
  const isGuaranteeMet =
    guarantee === undefined
      ? config.guarantee === null
      : config.guarantee !== null && implies(config.guarantee, guarantee);
  const hasFaults = faults !== 'none';
  const requirements: readonly (readonly [isMet: boolean, text: string])[] = [
    [config.maelstrom?.workload === workload, `--workload ${workload}`],
    [config.nodes === nodes, `--nodes ${nodes}`],
    [config.rate === rate, `--rate ${rate}`],
    [config.timeLimitSeconds >= timeLimit, `--time-limit ${timeLimit}`],
    [config.concurrency >= concurrency, `--concurrency ${concurrency}`],
    [
      !hasFaults || (config.faults.includes(faults) && config.scheduleFile === undefined),
      `--faults ${faults}`,
    ],
    [!hasFaults || config.faultIntervalSeconds <= faultIntervalMax, `--fault-interval ${faultIntervalMax}`],
    [config.latency?.replace('constant:', '') === latency, `--latency ${latency ?? 0}`],
    [isGuaranteeMet, guarantee === undefined ? 'no --guarantee' : `--guarantee ${guarantee}`],
    [!isInterrupted, 'an uninterrupted run'],
  ];
  return requirements.filter(([isMet]) => !isMet).map(([, text]) => text);
}
