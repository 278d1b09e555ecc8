/** The registry of directed tests, with one file per family. */
import type { OperationStep, DirectedTest } from './directedTest.ts';
import { anyStoreTests } from './tests/anyStore.ts';
import { availabilityTests, paceWithoutRestarts } from './tests/availability.ts';
import { dataTypeTests } from './tests/dataTypes.ts';
import { electionTests } from './tests/elections.ts';
import { leaderTests } from './tests/leaders.ts';
import { longLifeTests } from './tests/longLives.ts';
import { overlapTests } from './tests/overlaps.ts';
import { singleCopyTests } from './tests/singleCopy.ts';
import { raftLogTests } from './tests/raftLogs.ts';
import { raftVoteTests } from './tests/raftVotes.ts';
import { quorumTests } from './tests/quorums.ts';
import { replicaTests } from './tests/replicas.ts';
import { serviceTests } from './tests/services.ts';
import { staleReaderTests } from './tests/staleReaders.ts';
import { sweepTests } from './tests/sweeps.ts';
import { transactionTests } from './tests/transactions.ts';
import { electionUnitTests } from './units/election.ts';
import { gCounterTests } from './units/gCounter.ts';
import { readWriteQuorumTests } from './units/readWriteQuorums.ts';
import { storageNodeTests } from './units/storageNode.ts';
import { vectorClockTests } from './units/vectorClocks.ts';

export { faultsIn, type DirectedTest } from './directedTest.ts';
export { directedRun, withExpectations } from './directedRun.ts';

const otherKey = { key: 'another', value: 71, at: 1 } as const;

/**
 * A step prepended to each test so that a program that always returns the same value cannot pass: another key gets a
 * different value, or a counter is read while it is still zero.
 */
const firstSteps: Readonly<Record<string, OperationStep>> = {
  register: { ask: 'write', ...otherKey },
  session: { ask: 'write', ...otherKey },
  deletion: { ask: 'put', ...otherKey },
  append: { ask: 'append', ...otherKey },
  counter: { ask: 'read', key: 'counter', at: 1 },
};

function withFirstStep(test: DirectedTest): DirectedTest {
  return { ...test, steps: [firstSteps[test.workload] ?? [], test.steps].flat() };
}

/** The tests that hold any program to what it claims. */
export const directedTests: readonly DirectedTest[] = [
  ...anyStoreTests,
  ...singleCopyTests,
  ...availabilityTests,
  ...leaderTests,
  ...electionTests,
  ...staleReaderTests,
  ...raftVoteTests,
  ...raftLogTests,
  ...quorumTests,
  ...replicaTests,
  ...overlapTests,
  ...dataTypeTests,
  ...transactionTests,
  ...serviceTests,
  ...longLifeTests,
  ...sweepTests,
].map(withFirstStep);

/** These also hold a program to a unit's statement, such as its deadlines. So they run only where they are named. */
export const unitTests: readonly DirectedTest[] = [
  ...vectorClockTests,
  ...gCounterTests,
  ...readWriteQuorumTests,
  ...[...storageNodeTests, ...electionUnitTests].map(withFirstStep),
].map((test) => ({ reliesOn: [], ...test }));

export function isUnitTest(name: string | undefined): boolean {
  return unitTests.some((test) => test.name === name);
}

export const namedTests: readonly DirectedTest[] = [
  ...directedTests,
  ...unitTests,
  withFirstStep(paceWithoutRestarts),
];

const testsByName = new Map(namedTests.map((test) => [test.name, test]));

export function directedTestNamed(name: string): DirectedTest | undefined {
  return testsByName.get(name);
}
