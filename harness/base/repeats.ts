/** Folds the repetitions that polling leaves in a list. */

export interface Repeated<Item> {
  /** The last occurrence of the block. */
  readonly items: readonly Item[];
  readonly times: number;
}

/** Enough for one request to each node of the largest cluster. */
const blockMax = 25;

/** Items with the same key are equal. Writing each block `times` times gives the keys of the list again. O(items). */
export function foldRepeats<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): readonly Repeated<Item>[] {
  const keys = items.map(keyOf);
  const folded: Repeated<Item>[] = [];
  for (let at = 0; at < items.length;) {
    const { size, times } = longestRepeat(keys, at);
    at += size * times;
    folded.push({ items: items.slice(at - size, at), times });
  }
  return folded;
}

function longestRepeat(keys: readonly string[], start: number): { size: number; times: number } {
  let best = { size: 1, times: 1 };
  for (let size = 1; size <= blockMax; size++) {
    let end = start + size;
    while (end < keys.length && keys[end] === keys[end - size]) end++;
    const times = Math.floor((end - start) / size);
    if (times > 1 && size * times > best.size * best.times) best = { size, times };
  }
  return best;
}
