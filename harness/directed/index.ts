/** The registry of directed tests, with one file per family. */
import type { Ask, DirectedTest } from './directedTest.ts';
import { anyStoreTests } from './tests/anyStore.ts';
import { dataTypeTests } from './tests/dataTypes.ts';
import { electionTests } from './tests/elections.ts';
import { leaderTests } from './tests/leaders.ts';
import { oneCopyTests } from './tests/oneCopy.ts';
import { quorumTests } from './tests/quorums.ts';
import { replicaTests } from './tests/replicas.ts';
import { serviceTests } from './tests/services.ts';
import { sweepTests } from './tests/sweeps.ts';
import { transactionTests } from './tests/transactions.ts';

export { faultsIn, type DirectedTest } from './directedTest.ts';
export { asClientsSee, directedRun, expecting } from './directedRun.ts';

const another = { key: 'another', value: 71, at: 1 } as const;

/**
 * A step prepended to each test so that a program that always returns the same value cannot pass: another key gets a
 * different value, or a counter is read while it is still zero.
 */
const first: Readonly<Record<string, Ask>> = {
  register: { ask: 'write', ...another },
  session: { ask: 'write', ...another },
  deletion: { ask: 'put', ...another },
  append: { ask: 'append', ...another },
  counter: { ask: 'read', key: 'counter', at: 1 },
};

export const directedTests: readonly DirectedTest[] = [
  ...anyStoreTests,
  ...oneCopyTests,
  ...leaderTests,
  ...electionTests,
  ...quorumTests,
  ...replicaTests,
  ...dataTypeTests,
  ...transactionTests,
  ...serviceTests,
  ...sweepTests,
].map((test) => ({ ...test, steps: [first[test.workload] ?? [], test.steps].flat() }));

export function directedTestNamed(name: string): DirectedTest | undefined {
  return directedTests.find((test) => test.name === name);
}
