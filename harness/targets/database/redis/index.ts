/** Redis: a primary and its replicas, each with a Sentinel. */
import { message, withCoded } from '../../../contract/messages/index.ts';
import type { Database } from '../database.ts';
import { close, connect, isOpen, status, type Connection } from './connection.ts';
import { operations } from './operations.ts';
import { command, port, prepare } from './server.ts';

export const redis: Database<Connection> = {
  name: 'redis',
  summary: 'Redis: a primary with replicas and Sentinel failover',
  programs: [
    { name: 'redis-server', package: 'redis-server' },
    { name: 'redis-sentinel', package: 'redis-sentinel' },
  ],
  port,
  nodesDefault: 3,
  options: [
    {
      name: 'reads',
      type: 'choice',
      choices: ['primary', 'any'],
      default: 'primary',
      meaning: 'which nodes serve reads; replicas may be stale',
    },
    {
      name: 'wait',
      type: 'number',
      min: 0,
      max: 24,
      default: 0,
      meaning: 'number of replicas that must acknowledge each write (WAIT)',
    },
    {
      name: 'minReplicas',
      type: 'number',
      min: 0,
      max: 24,
      default: 0,
      meaning:
        'number of replicas that must be connected for the primary to accept writes (min-replicas-to-write)',
    },
  ],
  // Reads at the primary would be fresh with any WAIT.
  compare: (nodes) => ({ reads: ['any'], wait: Array.from({ length: nodes }, (_, replicas) => replicas) }),
  refuses: ({ wait, minReplicas }, nodes) => {
    const required = Math.max(Number(wait), Number(minReplicas));
    return required < nodes
      ? null
      : `these options need ${required} replicas besides the primary: use --nodes ${required + 1} or more`;
  },
  workloads: ['register', 'set', 'counter', 'queue', 'lock'],
  claim: () =>
    withCoded({
      guarantees: [],
      writeOrder: 'log',
      because: message('redis-loses'),
    }),
  judged: (workload) => (workload === 'lock' ? 'mutual-exclusion' : 'no-lost-writes'),
  prepare,
  command,
  syncsInstantly: true,
  url: (host) => `redis://${host}`,
  connect,
  close,
  isOpen,
  status,
  operations,
};
