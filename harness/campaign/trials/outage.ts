/**
 * Faults can keep a correct cluster without a leader for a whole seed. A node that waits for one then responds to no client.
 * That seed has no verdict, since a node that hangs looks the same. Only how rare such seeds are tells the two apart.
 */
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { Recorded } from '../../contract/recorded.ts';
import type { Gap } from '../../contract/results.ts';
import { standingOfGap } from '../../results/standing.ts';

/** The reference Raft behind proxies has an outage in about one seed of 1,000, and one of 125 under the profile `leaders`. */
const passesPerOutageMin = 20;

/** Whether a run would be vacuous but for nodes that responded to no client, and that recovered after the faults. */
export function isSilentOnlyInOutage(gaps: readonly Gap[], { history, observed }: Recorded): boolean {
  const unrecovered = faultEventsIn(history).findLast((event) => event.kind === 'no-answer')?.nodes ?? [];
  const hasRecovered = (node: string): boolean =>
    observed?.lastResponses?.toProbe[node] !== undefined && !unrecovered.includes(node);
  const others = gaps.filter(({ code, nodes }) => code !== 'no-response' || !nodes?.every(hasRecovered));
  return others.length > 0 && others.every((gap) => standingOfGap(gap) === 'vacuous');
}

export function areOutagesRare(outages: number, passes: number): boolean {
  return outages * passesPerOutageMin <= passes;
}
