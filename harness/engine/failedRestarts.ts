/** After a run on real processes: finds out whether a program that could not restart has failed on its own files. */
import { join } from 'node:path';
import { faultEventsIn } from '../contract/faultEvent.ts';
import { joined, listOf, message, withCoded } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { InternalFailure } from '../contract/results.ts';
import { claimsToSurvive } from '../faults/survival.ts';
import { oneLine } from '../results/evidence/errors.ts';
import { injectedFaults } from '../results/evidence/faults.ts';
import { failedRestart } from '../results/evidence/restarts.ts';
import { failingOnOwnFiles, isOwnExit, type TestedNode } from '../runtime/process/ownFiles.ts';
import { textBefore } from '../runtime/process/tailOf.ts';
import { mentionsShortage } from '../text/errorLine.ts';
import type { Plan } from './plan.ts';

const logNames = ['stdout.log', 'stderr.log'];
const logBytesMax = 2 ** 20;

/** Null unless the failure is proven. `down` are the nodes that are down at its end. */
export async function failureToRestart(
  plan: Plan,
  { history, interrupted }: Recorded,
  down: readonly TestedNode[],
  nodesFolder: string,
  signal: AbortSignal,
): Promise<InternalFailure | null> {
  // What an exit means in a test function is for its assertions to say.
  if (down.length === 0 || interrupted === true || plan.testFunction) return null;
  const events = faultEventsIn(history);
  // Only a durable program claims to survive a kill.
  const mustRecover = ['kill', ...injectedFaults(events)].every((fault) => claimsToSurvive(plan, fault));
  if (!mustRecover || !events.some(({ kind }) => kind === 'heal')) return null;
  const suspects = down.flatMap(({ node }) => {
    const failed = failedRestart(events, node);
    const isSuspect = failed?.failure !== undefined && isOwnExit(failed.failure);
    // A log then has the errors that Ordeal itself caused.
    const hadBadDisk = events.some((event) => event.kind === 'disk-failed' && event.node === node);
    return isSuspect && (hadBadDisk || !ranShort(join(nodesFolder, node))) ? [{ ...failed, node }] : [];
  });
  if (suspects.length === 0) return null;

  // An experiment that the machine cannot carry out proves nothing.
  const failing = await failingOnOwnFiles(down, signal).catch((): readonly string[] => []);
  const proven = suspects.filter(({ node }) => failing.includes(node));
  const [first] = proven;
  if (first === undefined) return null;
  const lines = [
    ...proven.map(({ node, error }) =>
      message('exits-on-files', { node, error: storedPhrase(oneLine(error)) }),
    ),
    message('starts-without-files', {
      folders: listOf(
        proven.map(({ node }) => `nodes/${node}`),
        'and',
      ),
    }),
  ];
  const { node, timeNs } = first;
  const failedOnFiles = proven.map((each) => each.node);
  return withCoded({ kind: 'crash', node, timeNs, explanation: joined(lines, '\n  '), failedOnFiles });
}

/** A disk that was full earlier in the run may have broken the node's files. */
function ranShort(folder: string): boolean {
  return logNames.some((name) => mentionsShortage(textBefore(join(folder, name), Infinity, logBytesMax)));
}
