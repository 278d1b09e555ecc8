/** The code that gives verdicts and marks, and the tests that have to notice a mistake in it. */
export interface Area {
  readonly name: string;
  /** Globs of the files to mutate. */
  readonly sources: readonly string[];
  /** Globs of test files. They run once for each mutant, so they must be quick and start no process. */
  readonly tests: readonly string[];
}

export const areas: readonly Area[] = [
  {
    name: 'evidence',
    sources: ['harness/results/evidence/*.ts'],
    tests: ['test/harness/results/**/*.test.ts'],
  },
  {
    name: 'state checks',
    // stateLog.ts only abridges states for display.
    sources: ['harness/checkers/raft/*.ts', 'harness/run/state/!(stateLog).ts'],
    tests: ['test/harness/run/state/*.test.ts', 'test/harness/checkers/raft/!(*.fuzz).test.ts'],
  },
];
