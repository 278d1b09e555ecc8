/** Waits for a program's first election, so that a slow election does not consume most of a short run. */
import { setTimeout as sleep } from 'node:timers/promises';
import { defersToLeader } from '../../client/foreignResponses.ts';
import { attemptOutcome } from '../../client/outcome.ts';
import { toWire } from '../../client/profile.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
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
  while (!isOver()) {
    const outcomes = await Promise.all(entrances.map((node) => client.send(node, request, timeoutMs)));
    if (!outcomes.every((outcome) => lacksLeader(profile, outcome))) return;
    await sleep(pauseMs);
  }
}

function lacksLeader(profile: ApiProfile, outcome: WireOutcome): boolean {
  if (outcome.kind !== 'answer' || outcome.status === 404) return false;
  if (attemptOutcome(profile, probe, outcome).kind === 'ok') return false;
  const { status, body = null, raw } = outcome;
  if (defersToLeader(body)) return true;
  // Match only field values, because a response in an unexpected format may always have a field named "leader".
  const text = body === null ? (raw?.text ?? '') : JSON.stringify(Object.values(body));
  return status === 421 || /leader|l[ií]der|election|elecci/i.test(`${text} ${raw?.location ?? ''}`);
}
