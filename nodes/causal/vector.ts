/**
 * Vector timestamps. A node's applied writes, a write's dependencies and a session's history each contain a prefix of
 * every node's writes, so one count per node describes them (Ladin et al. 1992, §3; Ahamad et al. 1995, §3). Entries
 * are keyed by node number, and a missing entry is 0.
 *
 * A vector may cause unnecessary waiting, but it stays short. COPS's lists of nearest dependencies pay off only with
 * many clients and partitioned data.
 */
import { joined, type Vector } from '../kernel/vector.ts';

/** Formats a vector as `1:5,3:2`. The result is canonical, because JavaScript iterates over integer keys in order. */
export function textOfVector(vector: Vector): string {
  return Object.entries(vector)
    .filter(([, count]) => count > 0)
    .map(([node, count]) => `${node}:${count}`)
    .join();
}

/** A JSON schema pattern for the output of `textOfVector`, with up to 100 nodes. */
export const vectorPattern = '^([1-9]\\d{0,4}:\\d{1,15}(,[1-9]\\d{0,4}:\\d{1,15}){0,99})?$';

/** Parses a string that matches `vectorPattern`. */
export function vectorOf(text: string): Vector {
  const entries = text === '' ? [] : text.split(',').map((entry) => entry.split(':'));
  return entries.reduce<Vector>(
    (vector, [node = '', count = '0']) => joined(vector, { [node]: Number(count) }),
    {},
  );
}
