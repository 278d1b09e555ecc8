import type { Finding } from '../databases.ts';

/** Findings of the table in harness/docs/databases.md. */
export const etcdFindings: readonly Finding[] = [
  {
    name: 'a node that is cut off answers serializable reads from the past',
    args: ['--set', 'reads=serializable', '--guarantee', 'linearizable', '--faults', 'partition'],
    verdict: 'violated',
  },
  { name: 'linearizable reads are never from the past', args: [], verdict: 'holds' },
  {
    name: 'serializable reads of clients that stay with one node move forward',
    args: ['--set', 'reads=serializable'],
    verdict: 'holds',
  },
  {
    name: 'transactions are strictly serializable',
    args: ['--workload', 'list-append'],
    verdict: 'holds',
  },
  {
    name: 'members leave and join during partitions and crashes',
    args: ['--faults', 'membership,partition,kill'],
    verdict: 'holds',
  },
  {
    name: 'a lock has two holders after the lease of one has ended',
    args: [
      ...['--workload', 'lock', '--set', 'ttl=1', '--faults', 'partition'],
      ...['--concurrency', '90', '--rate', '30'],
    ],
    verdict: 'violated',
  },
];
