/**
 * Multi-key transactions on registers. Most read a key before writing it, as applications do. This lets transactions
 * overwrite each other's updates, and lets the history show which value replaced which.
 */
import type { Workload } from '../harness/generator/workload.ts';
import { rwRegister as spec } from '../harness/specs/txn.ts';
import { transactionWorkload, type Micro } from './transactions.ts';

export const rwRegister: Workload = transactionWorkload(
  'rw-register',
  'transactions read and write several registers, usually reading before they write',
  spec,
  (key, unused, prng) => {
    const read: Micro = ['r', key, null];
    const write: Micro = ['w', key, unused];
    if (prng.chance(0.5)) return [read];
    return prng.chance(0.9) ? [read, write] : [write];
  },
);
