/** Waits until a group's leader is seen, for the scripts that aim their faults and operations at it. */
import type { NodeId } from '../../base/ids.ts';
import type { DirectedRun } from '../../run/director.ts';
import type { Waits } from '../../run/waits.ts';

/** Samples and messages show a new leader at once. A status has to be asked for, and the last one may be old. */
export function* awaitSeenLeader(run: DirectedRun, group: readonly NodeId[], limitMs: number): Waits {
  const { faults, port } = run;
  const { watch } = run.progress;
  const isSeen = (): boolean => watch.leaderOf(group) !== undefined;
  if (!watch.followsStatus) return yield* watch.until(isSeen, limitMs);
  watch.forgetRoles(group);
  faults.awaitLeaderUntil(port.inMs(limitMs));
  yield* watch.until(isSeen, limitMs);
  faults.awaitLeaderUntil(port.nowNs);
}
