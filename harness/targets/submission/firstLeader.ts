/**
 * Waits for a program's first election, as far as reads show it. This is all that a benchmark or a workload without
 * keys gets. Other runs go on to wait for a write (harness/run/firstWrite.ts).
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { attemptOutcome } from '../../client/outcome.ts';
import { toWire } from '../../client/profile.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import { lacksLeader } from '../../run/firstWrite.ts';
import type { Endpoint, NodeClient } from '../../runtime/process/nodeClient.ts';

const probe = { kind: 'read', key: 'recovery-probe' } as const;
const timeoutMs = 500;
const pauseMs = 100;

/**
 * Repeatedly reads a key that is never written, for as long as every node reports that there is no leader and
 * `isOver` is false. Any other error also ends the wait, since the run will expose it. These reads are not recorded
 * in the history.
 */
export async function awaitFirstLeader(
  client: NodeClient,
  entrances: readonly Endpoint[],
  profile: ApiProfile,
  isOver: () => boolean,
): Promise<void> {
  if (profile.operations.read === undefined) return;
  const request = toWire(profile, probe);
  const isElecting = (outcome: WireOutcome): boolean =>
    attemptOutcome(profile, probe, outcome).kind !== 'ok' && lacksLeader(outcome);
  while (!isOver()) {
    const outcomes = await Promise.all(entrances.map((node) => client.send(node, request, timeoutMs)));
    if (!outcomes.every(isElecting)) return;
    await sleep(pauseMs);
  }
}
