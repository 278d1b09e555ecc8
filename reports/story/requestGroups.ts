/** Finds the long series of updates in a generated run, so that a report can show each as one step. */
import type { Request } from '../../harness/checkers/promises/record.ts';

const groupMin = 6;

/**
 * All requests in their order, each alone or in a group of updates. No group spans a fault's event or a read, and the first
 * update after either stays alone as an example. So do those of the proof, unless it is the sum of many.
 * `faults` and `proof` are indexes into the history.
 */
export function requestGroups(
  requests: readonly Request[],
  faults: readonly number[],
  proof: readonly number[],
): readonly (readonly Request[])[] {
  const proving = requests.filter((request) => proof.includes(indexOf(request)));
  const isSum = proving.length > groupMin;
  const mayJoin = requests.map((request, at) => {
    const before = requests[at - 1];
    if (request.kind !== 'update' || before?.kind !== 'update') return false;
    if (!isSum && proving.includes(request)) return false;
    return !faults.some((index) => index > indexOf(before) && index < indexOf(request));
  });
  const groups: Request[][] = [];
  for (const [at, request] of requests.entries())
    if (mayJoin[at] && mayJoin[at - 1]) groups.at(-1)!.push(request);
    else groups.push([request]);
  return groups.flatMap((group) => (group.length >= groupMin ? [group] : group.map((request) => [request])));
}

function indexOf({ operation }: Request): number {
  return operation.invocation.index;
}
