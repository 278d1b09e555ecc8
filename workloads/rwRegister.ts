/**
 * Transactions over several keys that hold one value each. Most read a key before they write it, as applications do: so
 * two of them can overwrite each other's work, and a history shows which value replaced which.
 */
import type { Workload } from '../harness/generator/workload.ts';
import { rwRegister as spec } from '../harness/specs/txn.ts';
import { ofTransactions, type Micro } from './transactions.ts';

export const rwRegister: Workload = ofTransactions(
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
