/** Groups the items that lost points by cause, so that a student sees how many mistakes there are to fix. */
import { originalItem } from '../../harness/contract/decisions.ts';
import type { ItemGrade } from '../../harness/contract/grading.ts';
import { adviceFor } from './itemEvidence.ts';

export interface CauseGroup {
  /** The item that shows the mistake. */
  readonly first: ItemGrade;
  /** Items whose own violation has the same likely cause. */
  readonly alike: readonly ItemGrade[];
  /** Items that could not be tested because of the others. */
  readonly blocked: readonly ItemGrade[];
}

/** In the order of the first items. Each item is in exactly one group. */
export function groupsByCause(lost: readonly ItemGrade[]): readonly CauseGroup[] {
  const parentOf = (item: ItemGrade): ItemGrade => {
    if (item.blockedBy !== undefined) return lost.find(({ id }) => id === item.blockedBy) ?? item;
    const cause = causeOf(item);
    return cause === undefined ? item : lost.find((other) => causeOf(other) === cause)!;
  };
  const firstOf = (item: ItemGrade): ItemGrade => {
    let first = item;
    // The bound only guards against a cycle in an edited gradebook.
    for (let steps = 0; steps < lost.length; steps++) first = parentOf(first);
    return parentOf(first) === first ? first : item;
  };
  const firsts = new Map(lost.map((item) => [item, firstOf(item)]));
  return lost
    .filter((item) => firsts.get(item) === item)
    .map((first) => {
      const others = lost.filter((item) => item !== first && firsts.get(item) === first);
      return {
        first,
        alike: others.filter((item) => originalItem(item).status !== 'blocked'),
        blocked: others.filter((item) => originalItem(item).status === 'blocked'),
      };
    });
}

/** The fix that the stored advice ends with. It was also checked against the messages, which a report does not have. */
function causeOf(item: ItemGrade): string | undefined {
  return originalItem(item).status === 'failed' ? adviceFor(item, 'en')?.text : undefined;
}
