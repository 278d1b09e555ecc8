/**
 * The steps from which the tests of Raft's rules are built. They know neither a program's timeouts nor its messages, so a
 * situation may fail to arise. Therefore no operation has to succeed: only a wrong response or a broken invariant counts.
 */
import type { DirectedTest, Group, OperationStep, Step } from '../directedTest.ts';

export const raftTest = {
  models: ['raft'],
  workload: 'register',
  level: 'regular',
} as const satisfies Partial<DirectedTest>;

/** Cuts these nodes off from the rest, until `rejoin` is given the same name. */
export const isolate = (nodes: Group, as: string): Step => ({ start: 'partition', nodes, mode: 'reset', as });
export const rejoin = (as: string): Step => ({ stop: 'partition', as });
export const heal: Step = { stop: 'partition' };

/** Cuts the link between two nodes. Both still reach the others. */
export const separate = (one: number, other: number): readonly Step[] => [
  { start: 'partition', from: [one], to: [other], mode: 'reset' },
  { start: 'partition', from: [other], to: [one], mode: 'reset' },
];

export const write = (key: string, value: number, at: OperationStep['at']): OperationStep => ({
  ...{ ask: 'write', key, value, at, expect: 'eventually' },
});
export const read = (key: string): OperationStep => ({ ask: 'read', key, at: 'any', expect: 'eventually' });

/**
 * Writes to new keys that a node accepts but cannot replicate. Each node keeps a client free, so up to three may be open.
 */
export const stranded = (at: number, key: string, count: number): readonly OperationStep[] =>
  Array.from({ length: count }, (_, index) => ({
    ...{ ask: 'write', key: `${key}-${index + 1}`, value: 10 + index, at, by: index + 1, isLeftOpen: true },
  }));

/**
 * Replaces the leader, which also measures the election timeout. Afterwards node 1 is the new leader and has committed
 * x = 2, and node 2 is the old one, isolated as `deposed`.
 */
export const depose = (meanwhile: readonly Step[] = []): readonly Step[] => [
  write('x', 1, 'any'),
  // Finds out whether the program shows writes late, which is another test's mistake.
  read('x'),
  isolate([1], 'deposed'),
  ...meanwhile,
  write('x', 2, 'others'),
  { renumber: 'leader' },
];

/** Afterwards node 1 is the leader, and all logs are equal. */
export const settle = (key: string): readonly Step[] => [
  heal,
  // A node with a higher term deposes the leader when it rejoins.
  { wait: 300, isPaced: true },
  write(key, 1, 'any'),
  { renumber: 'leader' },
  { wait: 200, isPaced: true },
];
