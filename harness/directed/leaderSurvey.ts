/**
 * Sends a write to every node at once, a few times, and shows the outcomes to the leader watch. If only one node accepts
 * them, that reveals the leader. If followers forward, it only suggests whom to try first: they respond after the leader.
 * The writes have a key of their own, and are not part of the history.
 */
import type { NodeId } from '../base/ids.ts';
import type { FirstWrite } from '../contract/runtime.ts';
import { askEach } from '../run/actions.ts';
import type { DirectedRun } from '../run/director.ts';
import { sleep, type Waits } from '../run/waits.ts';

export type Probe = Pick<FirstWrite, 'request' | 'timeoutMs' | 'pauseMs' | 'isAccepted'>;

const rounds = 5;

/**
 * Returns the node that acknowledged first in each round. Ends early once the leader is known, or if no node accepts
 * writes after `patienceMs`.
 */
export function* surveyLeader(run: DirectedRun, probe: Probe, patienceMs: number): Waits<readonly NodeId[]> {
  const { port, faults } = run;
  const endNs = port.inMs(patienceMs);
  const winners: NodeId[] = [];
  while (winners.length < rounds) {
    const [winner] = yield* race(run, probe, winners.length);
    if (winner === undefined) {
      if (port.nowNs >= endNs) break;
      yield* sleep(port, probe.pauseMs);
    } else if (winners.push(winner) > 1 && faults.leaderWatch.leader === winner) break;
  }
  return winners;
}

/** The nodes that accepted a write, in the order of their responses. Each round starts at another node. */
function* race(run: DirectedRun, probe: Probe, round: number): Waits<readonly NodeId[]> {
  const { entrances, faults } = run;
  const nodes = entrances.map((_, at) => entrances[(at + round) % entrances.length]!);
  const accepting: NodeId[] = [];
  for (const [node, outcome] of yield* askEach(run, nodes, probe.request, probe.timeoutMs)) {
    const isAccepted = probe.isAccepted(outcome);
    if (isAccepted) accepting.push(node);
    faults.leaderWatch.onWrite(node, isAccepted);
  }
  return accepting;
}
