import type { Finding } from '../databases.ts';

/** Findings of the table in harness/docs/databases.md. */
export const postgresqlFindings: readonly Finding[] = [
  {
    name: 'a standby that was promoted lacks acknowledged writes',
    args: ['--workload', 'register', '--set', 'standby=asynchronous', '--faults', 'partition'],
    verdict: 'violated',
  },
  {
    name: 'a synchronous standby has them',
    args: ['--workload', 'register', '--set', 'standby=synchronous'],
    verdict: 'holds',
  },
  {
    name: 'repeatable read allows write skew',
    args: [
      ...['--workload', 'rw-register', '--set', 'isolation=repeatable-read'],
      ...['--guarantee', 'serializable'],
    ],
    verdict: 'violated',
  },
  {
    name: 'serializable does not',
    args: ['--workload', 'rw-register', '--set', 'isolation=serializable'],
    verdict: 'holds',
  },
];
