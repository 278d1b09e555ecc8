/**
 * Append-only lists in which each element is appended once and reads return the whole list. The longest read fixes
 * the order of its elements, and every other read must be a prefix of it. Linear in the total size of the results,
 * plus O(reads log reads).
 */
import { append } from '../../../specs/kv.ts';
import { clearElementNotes, growthOf, inversionIn, membersOf, type Growth } from './growth.ts';
import { forked, invalidResult, outOfOrder } from './growthWitness.ts';
import type { Refutation } from './refutation.ts';
import { startsEmpty, type Decision, type Part, type SpecialCase } from './specialCase.ts';

export const listAppend: SpecialCase = {
  name: 'list of unique elements',
  decide(part: Part): Decision | undefined {
    if (part.spec !== append || !startsEmpty(part)) return undefined;
    try {
      const growth = growthOf(part, 'append');
      return growth && (violationOf(growth) ?? { valid: true });
    } finally {
      clearElementNotes(part);
    }
  },
};

function violationOf(growth: Growth): Refutation | undefined {
  const { results, rank } = growth;
  const resultRanks = new Map<number, number>();
  const longest = results.at(-1);
  for (let at = results.length - 1; at >= 0; at--) {
    const result = results[at] ?? longest;
    if (!longest || !result) break;
    const members = membersOf(growth, result, at + 1);
    if ('what' in members) return invalidResult(growth, members);
    for (let position = 0; position < result.size; position++) {
      const element = members[position] ?? 0;
      const expectedRank = 2 * (position + 1);
      if (result === longest) rank[element] = expectedRank;
      else if (rank[element] !== expectedRank) return forked(growth, result, longest, position);
    }
    resultRanks.set(result.id, 2 * result.size + 1);
  }
  const inversion = inversionIn(growth, resultRanks, 2 * (longest?.size ?? 0) + 2);
  return inversion && outOfOrder(growth, inversion);
}
