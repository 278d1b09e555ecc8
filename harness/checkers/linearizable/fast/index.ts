/** The registry of special cases. At most one of them decides any given part. */
import { distinctIds } from './distinctIds.ts';
import { fifoQueue } from './fifoQueue.ts';
import { growOnlySet } from './growOnlySet.ts';
import { lifoStack } from './lifoStack.ts';
import { listAppend } from './listAppend.ts';
import { registers } from './registers.ts';
import type { SpecialCase } from './specialCase.ts';
import { unitCounter } from './unitCounter.ts';

export const specialCases: readonly SpecialCase[] = [
  registers,
  fifoQueue,
  lifoStack,
  growOnlySet,
  listAppend,
  unitCounter,
  distinctIds,
];
