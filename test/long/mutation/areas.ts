/** The code that gives verdicts and marks, and the tests that have to notice a mistake in it. */
export interface Area {
  readonly name: string;
  /** Globs of the files to mutate. */
  readonly sources: readonly string[];
  /** Globs of test files. They run for each mutant until one fails, so the quick ones should catch most. */
  readonly tests: readonly string[];
}

export const areas: readonly Area[] = [
  {
    name: 'judge',
    sources: [
      'harness/results/{judge,checkRun,standing,internalFailure}.ts',
      'harness/faults/survival.ts',
      'harness/campaign/trials/{outage,tally}.ts',
    ],
    tests: [
      'test/harness/results/{judge,tally,tallyFields,checkRun,resultFields,standing}.test.ts',
      'test/harness/results/{disturbed,hiddenViolation,untested}.test.ts',
      'test/harness/results/evidence/disks.test.ts',
      'test/harness/grading/trials/outcome.test.ts',
      'test/workloads/claims.test.ts',
    ],
  },
  {
    name: 'evidence',
    sources: ['harness/results/evidence/*.ts'],
    tests: [
      'test/harness/results/{judge,tally}.test.ts',
      'test/harness/results/evidence/!(campaign).test.ts',
    ],
  },
  {
    name: 'absences',
    sources: ['harness/run/absences/absences.ts'],
    tests: [
      'test/harness/run/absences/{leader,turns,shards}.test.ts',
      'test/harness/run/situations/player.test.ts',
    ],
  },
  {
    name: 'scoring',
    sources: ['harness/grading/scoring/*.ts', 'harness/grading/trials/outcome.ts'],
    tests: ['test/harness/grading/scoring/*.test.ts', 'test/harness/grading/trials/outcome*.test.ts'],
  },
  {
    name: 'state checks',
    // stateLog.ts only abridges states for display.
    sources: ['harness/checkers/raft/*.ts', 'harness/run/state/!(stateLog).ts'],
    tests: ['test/harness/run/state/*.test.ts', 'test/harness/checkers/raft/!(*.fuzz).test.ts'],
  },
];
