/** Redis: a primary, its replicas, and a Sentinel beside each of them. */
import type { Database } from '../database.ts';
import { close, connect, isOpen, status, type Connection } from './connection.ts';
import { operations } from './operations.ts';
import { command, port, prepare } from './server.ts';

export const redis: Database<Connection> = {
  name: 'redis',
  summary: 'Redis: a primary with replicas, and Sentinels that promote one of them when it is gone',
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
      meaning: 'who answers reads: replicas may be behind',
    },
    {
      name: 'wait',
      type: 'number',
      min: 0,
      max: 24,
      default: 0,
      meaning: 'how many replicas must have a write before it counts as done (WAIT)',
    },
    {
      name: 'minReplicas',
      type: 'number',
      min: 0,
      max: 24,
      default: 0,
      meaning: 'how many replicas must be connected, or the primary refuses writes (min-replicas-to-write)',
    },
  ],
  refuses: ({ wait, minReplicas }, nodes) => {
    const most = Math.max(Number(wait), Number(minReplicas));
    return most < nodes ? null : `a primary cannot have ${most} replicas: give --nodes ${most + 1} or more`;
  },
  workloads: ['register', 'set', 'counter', 'queue', 'lock'],
  claim: () => ({
    guarantees: [],
    because: 'its documentation says that “there is always a window for losing acknowledged writes”',
  }),
  judged: (workload) => (workload === 'lock' ? 'mutual-exclusion' : 'no-lost-writes'),
  prepare,
  command,
  connect,
  close,
  isOpen,
  status,
  operations,
};
