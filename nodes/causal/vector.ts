/**
 * Vectors: of every node, how many of its writes. What a node has applied, what a write depends on and what a session
 * has seen are all prefixes of what each node wrote, so one number for each node says it (Ladin et al. 1992, §3; the
 * vector timestamps of Ahamad et al. 1995, §3). Entries are named by the numbers of nodes; a missing one is 0.
 */
import { joined, type Vector } from '../kernel/vector.ts';

/** `1:5,3:2`. Equal vectors have one text: members whose names are numbers stand in the order of these. */
export function textOfVector(vector: Vector): string {
  return Object.entries(vector)
    .filter(([, count]) => count > 0)
    .map(([node, count]) => `${node}:${count}`)
    .join();
}

/** What `vectorOf` understands, as the pattern of a JSON schema: what `textOfVector` says, for up to 100 nodes. */
export const vectorPattern = '^([1-9]\\d{0,4}:\\d{1,15}(,[1-9]\\d{0,4}:\\d{1,15}){0,99})?$';

/** The vector of a text that matches the pattern. */
export function vectorOf(text: string): Vector {
  const entries = text === '' ? [] : text.split(',').map((entry) => entry.split(':'));
  return entries.reduce<Vector>(
    (vector, [node = '', count = '0']) => joined(vector, { [node]: Number(count) }),
    {},
  );
}
