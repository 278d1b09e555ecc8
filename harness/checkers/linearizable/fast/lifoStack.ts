/**
 * LIFO stacks in which each value is pushed once. If every pop completed, this always decides, in O(n log n). Open pops may
 * have removed the values that no pop returned. It then decides unless it finds neither a fault nor an order within its
 * limits, which takes a history with barely enough open pops.
 */
import { stack as stackSpec } from '../../../specs/stack.ts';
import { Refutation } from './refutation.ts';
import { startsEmpty, type Decision, type Part, type SpecialCase } from './specialCase.ts';
import { stackOf } from './stackElements.ts';
import { layersOf } from './stackLayers.ts';
import { faultOf, findsOrder } from './stackOpenPops.ts';
import { proofOf } from './stackWitness.ts';

export const lifoStack: SpecialCase = {
  name: 'LIFO stack of unique elements',
  // In a prefix, the pops in flight are open, and a proof must then count every value that they might remove.
  prefersWholeHistory: true,
  decide(part: Part): Decision | undefined {
    if (part.spec !== stackSpec || !startsEmpty(part)) return undefined;
    const stack = stackOf(part);
    if (stack === undefined || stack instanceof Refutation) return stack;
    const layers = layersOf(stack);
    const fault = faultOf(stack, layers);
    if (fault) return new Refutation(() => proofOf(part, stack, fault));
    return findsOrder(stack, layers) ? { valid: true } : undefined;
  },
};
