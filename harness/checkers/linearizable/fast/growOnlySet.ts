/**
 * Grow-only sets in which each element is added once and reads return the whole set. Of any two read results, one
 * must contain the other, so sorting them by size gives the groups in which elements were added. Linear in the total
 * size of the results, plus O(reads log reads).
 */
import { set } from '../../../specs/set.ts';
import {
  clearElementNotes,
  growthOf,
  inversionIn,
  membersOf,
  type ReadResult,
  type Growth,
} from './growth.ts';
import { incomparable, invalidResult, outOfOrder } from './growthWitness.ts';
import type { Refutation } from './refutation.ts';
import { none } from './scratch.ts';
import { startsEmpty, type Decision, type Part, type SpecialCase } from './specialCase.ts';

export const growOnlySet: SpecialCase = {
  name: 'grow-only set of unique elements',
  decide(part: Part): Decision | undefined {
    if (part.spec !== set || !startsEmpty(part)) return undefined;
    try {
      const growth = growthOf(part, 'add');
      return growth && (violationOf(growth) ?? { valid: true });
    } finally {
      clearElementNotes(part);
    }
  },
};

function violationOf(growth: Growth): Refutation | undefined {
  const { results, rank, elementCount } = growth;
  const resultRanks = new Map<number, number>();
  /** The first read result of each group. */
  const groups: ReadResult[] = [];
  let seenCount = 0;
  for (const [at, result] of results.entries()) {
    const members = membersOf(growth, result, at + 1);
    if ('what' in members) return invalidResult(growth, members);
    if (groups.length === 0 || result.size > seenCount) groups.push(result);
    let alreadySeen = 0;
    for (let member = 0; member < result.size; member++) {
      const element = members[member] ?? 0;
      if (rank[element] === none) rank[element] = 2 * (groups.length - 1);
      else alreadySeen++;
    }
    if (alreadySeen < seenCount) {
      const missing = missingFrom(growth, at + 1, elementCount);
      return incomparable(growth, result, groups[(rank[missing] ?? 0) / 2] ?? result);
    }
    seenCount = result.size;
    resultRanks.set(result.id, 2 * groups.length - 1);
  }
  const inversion = inversionIn(growth, resultRanks, 2 * groups.length);
  return inversion && outOfOrder(growth, inversion);
}

/** An element that was seen earlier but is missing from the read result numbered `stamp`. */
function missingFrom({ rank, stamps }: Growth, stamp: number, elementCount: number): number {
  for (let element = 0; element < elementCount; element++)
    if (rank[element] !== none && stamps[element] !== stamp) return element;
  throw new Error('nothing is missing');
}
