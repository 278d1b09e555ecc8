import type { Finding } from '../databases.ts';

/** Findings of the table in harness/docs/databases.md. */
export const mariadbFindings: readonly Finding[] = [
  { name: 'repeatable read loses updates', args: ['--set', 'snapshotIsolation=off'], verdict: 'violated' },
  {
    name: 'with innodb_snapshot_isolation it loses none',
    args: ['--set', 'snapshotIsolation=on'],
    verdict: 'holds',
  },
];
