/** Tests for transaction atomicity. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest } from '../directedTest.ts';

/** The initial balances of the bank workload. */
const initialBalances = { a0: 20, a1: 20, a2: 20, a3: 20, a4: 20 } as const;

/** All accounts form a single object. */
const key = null;

export const transactionTests: readonly DirectedTest[] = [
  {
    name: 'half-a-transfer',
    mistake: message('mistake-half-a-transfer'),
    models: ['raft', 'leader-follower'],
    nodesMin: 1,
    workload: 'bank',
    level: 'snapshot-isolation',
    steps: [
      { ask: 'open', key, value: initialBalances, at: 1 },
      { ask: 'transfer', key, value: { from: 'a0', to: 'a1', amount: 50 }, at: 1, expect: 'anything' },
      { ask: 'transfer', key, value: { from: 'a1', to: 'a0', amount: 5 }, at: 1 },
      { ask: 'read', key, at: 1 },
    ],
  },
];
