/**
 * Multi-key transactions that append elements to lists and read whole lists. Lists reveal the order of all appends,
 * which makes it possible to find dependency cycles (Kingsbury & Alvaro 2020, "Elle").
 */
import type { Workload } from '../harness/generator/workload.ts';
import { listAppend as spec } from '../harness/specs/txn.ts';
import { transactionWorkload } from './transactions.ts';

export const listAppend: Workload = transactionWorkload(
  'list-append',
  'transactions append unique elements to several lists, and read several lists',
  spec,
  (key, unused, prng) => [prng.chance(0.5) ? ['r', key, null] : ['append', key, unused]],
);
