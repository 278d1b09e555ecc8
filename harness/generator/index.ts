/** The generators that workloads are built from. */
export { concat, limit, mapOperations, untilOk } from './combinators.ts';
export type { Generator, GeneratorContext, Invocation, Step } from './generator.ts';
export { exhausted, fromFunction, fromState, list, repeat, type Leaf } from './leaves.ts';
export { delay, stagger } from './pace.ts';
export { perKeyGroups, type KeyGroups } from './perKeyGroups.ts';
export { inVisits, type Visits } from './visits.ts';
