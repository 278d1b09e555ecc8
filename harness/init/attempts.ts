/** What `init` changes in a draft whose trial failed, before it gives up. Pure. */
import { personPauseSeconds } from '../contract/demonstration.ts';
import type { Conclusion } from './conclusion.ts';
import { withProposal, type Draft } from './draft.ts';

/** Undefined if nothing is left to try. Each change is made at most once. */
export function nextAttempt(draft: Draft, { failure, gap }: Conclusion): Draft | undefined {
  if (failure === undefined) return undefined;
  const { manifest, settings, proposal, otherPorts: [ports, ...otherPorts] = [] } = draft;
  if (gap === 'operations') {
    if (proposal !== undefined) return withProposal(draft);
    return ports && { ...draft, manifest: { ...manifest, ports }, otherPorts };
  }
  const wasTyped = settings.start !== undefined || draft.isResumed === true;
  const isAlone = manifest.nodes === 1 && manifest.proxy === undefined;
  if (!wasTyped || isAlone || manifest.startPauseSeconds !== undefined)
    return gap === 'setup' ? draft.reordered : undefined;
  return { ...draft, manifest: { ...manifest, startPauseSeconds: personPauseSeconds } };
}

/** How far a trial got: to the start, to the requests, to their replies or replication, or to its end. */
export function progressOf({ failure, gap, unsure }: Conclusion): number {
  if (failure === undefined) return 3;
  if (gap === 'setup' || unsure !== undefined) return 2;
  return gap === undefined ? 0 : 1;
}
