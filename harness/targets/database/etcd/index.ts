/** etcd: a key-value store on Raft. */
import { message, withCoded } from '../../../contract/messages/index.ts';
import type { Database } from '../database.ts';
import { close, connect, type Connection } from './connection.ts';
import { join, leave } from './members.ts';
import { operations } from './operations.ts';
import { command, port } from './server.ts';
import { status } from './status.ts';

export const etcd: Database<Connection> = {
  name: 'etcd',
  summary: 'etcd: a key-value store on Raft, with transactions and lease-based locks',
  programs: [{ name: 'etcd', package: 'etcd-server', minVersion: '3.4' }],
  port,
  nodesDefault: 3,
  protocol: 'raft',
  options: [
    {
      name: 'reads',
      type: 'choice',
      choices: ['linearizable', 'serializable'],
      default: 'linearizable',
      meaning: 'read mode; serializable reads come from local state and may be stale',
    },
    {
      name: 'ttl',
      type: 'number',
      min: 1,
      max: 3600,
      default: 10,
      meaning: 'lease duration of a lock, in seconds',
    },
  ],
  compare: () => ({ reads: ['linearizable', 'serializable'] }),
  workloads: ['register', 'append', 'list-append', 'bank', 'lock'],
  claim: ({ reads }, workload) => {
    if (workload === 'lock')
      return withCoded({
        guarantees: [],
        writeOrder: 'log',
        because: message('etcd-locks'),
      });
    return reads === 'linearizable'
      ? withCoded({
          guarantees: ['linearizable', 'strict-serializable'],
          writeOrder: 'log',
          because: message('etcd-strict'),
        })
      : withCoded({
          guarantees: ['sequential', 'ccv', 'strong-session-serializable', 'no-lost-writes'],
          writeOrder: 'log',
          because: message('etcd-serializable'),
          sessions: 'one-node',
        });
  },
  judged: (workload) => (workload === 'lock' ? 'mutual-exclusion' : null),
  immune: { clocks: 'etcd is written in Go, which bypasses libfaketime when it reads the clock' },
  command,
  join,
  leave,
  connect,
  close,
  status,
  operations,
};
