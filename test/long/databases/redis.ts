import type { Finding } from '../databases.ts';

/** Findings of the table in harness/docs/databases.md. */
export const redisFindings: readonly Finding[] = [
  { name: 'a failover loses acknowledged writes', args: ['--faults', 'partition'], verdict: 'violated' },
  {
    name: 'a lock has two holders',
    args: ['--workload', 'lock', '--faults', 'partition'],
    verdict: 'violated',
  },
  {
    name: 'a write that waits for a replica survives a failover',
    args: ['--set', 'wait=1', '--faults', 'partition'],
    verdict: 'holds',
  },
  {
    name: 'a write that waits for one replica is lost with both of them',
    args: [
      ...['--nodes', '5', '--set', 'wait=1'],
      ...['--schedule', 'test/samples/primary-cut-off-with-replica.json'],
    ],
    verdict: 'violated',
  },
  {
    name: 'a primary that lacks replicas refuses writes, a second too late',
    // After a cut that resets connections only a few writes are lost, and in a register later ones may hide them.
    args: ['--workload', 'set', '--set', 'minReplicas=1', '--faults', 'partition'],
    verdict: 'violated',
  },
];
