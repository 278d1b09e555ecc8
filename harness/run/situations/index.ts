/** The registry of situations. The first that suits a system opens its run. */
import type { SituationName } from '../../contract/situation.ts';
import { fullRestart, lateMessages, lostReplies, partialPartition } from './anySystem.ts';
import type { Situation } from './situation.ts';
import {
  behindSnapshot,
  laggingNodeReturns,
  lateReplies,
  leaderCrashes,
  leaderInMinority,
  leaderPauses,
  leadersInSuccession,
  slowElection,
} from './withLeader.ts';
import {
  crashWhileCutOff,
  longSplit,
  nodeCrashes,
  nodePauses,
  shiftingMajority,
} from './withoutElections.ts';

export const situations: Readonly<Record<SituationName, Situation>> = {
  'leader-in-minority': leaderInMinority,
  'long-split': longSplit,
  'leader-crashes': leaderCrashes,
  'leader-pauses': leaderPauses,
  'lagging-node-returns': laggingNodeReturns,
  'leaders-in-succession': leadersInSuccession,
  'behind-snapshot': behindSnapshot,
  'slow-election': slowElection,
  'late-replies': lateReplies,
  'shifting-majority': shiftingMajority,
  'crash-while-cut-off': crashWhileCutOff,
  'node-crashes': nodeCrashes,
  'node-pauses': nodePauses,
  'lost-replies': lostReplies,
  'late-messages': lateMessages,
  'partial-partition': partialPartition,
  'full-restart': fullRestart,
};

/** Whether some situation is built on this kind of fault. */
export function makesSituations(fault: string): boolean {
  return Object.values(situations).some(({ needs }) => needs.flat().includes(fault));
}
