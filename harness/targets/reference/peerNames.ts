/**
 * Asks the peers of a manually started node who they are. Two nodes of one name would silently overwrite each other's
 * votes, versions or shares of a counter.
 */
import { get } from 'node:http';
import { join } from 'node:path';
import { readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { journalFile } from '../../../nodes/host/journal.ts';
import { writerOf } from '../../../nodes/host/journalFormat.ts';
import { nodeId, type NodeId } from '../../base/ids.ts';
import { fieldsOf, type Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Environment } from './courseEnvironment.ts';
import { placeNode, type Placement, type PlacementOptions } from './placement.ts';

/** Has no name if the peer is not a reference node. */
interface PeerName {
  readonly url: string;
  readonly node?: string;
  readonly givenId?: number;
}

const askMs = 1_000;
const retryMs = 200;
/** A script starts all nodes at once, so a node waits this long for a peer before it relies on the order of the ports. */
const peerWaitMs = 1_500;

/** Places the node with what its journal and its running peers show. Throws UsageError if a peer has its name. */
export async function placeAmongPeers(flags: PlacementOptions, environment: Environment): Promise<Placement> {
  const { peers, data } = placeNode(flags, environment);
  const journalNode =
    data === undefined ? undefined : orElse(() => writerOf(readFileSync(join(data, journalFile))), undefined);
  for (const endMs = performance.now() + peerWaitMs; ; await sleep(retryMs)) {
    const names = await Promise.all(Object.values(peers).map(askName));
    const placement = placeNode(flags, environment, {
      journalNode,
      peerIds: names.map((name) => name?.givenId),
    });
    const { id, givenId } = placement;
    const isGuess = id !== givenId && givenId > 0 && (flags.firstId ?? journalNode) === undefined;
    if (isGuess && names.every((name) => name === undefined) && performance.now() < endMs) continue;
    rejectNamesake(nodeId(id), givenId, names);
    return placement;
  }
}

/**
 * Asks each peer until it answers, since it may start later, or at the same moment. Resolves once all have answered,
 * and rejects with UsageError if one has this node's name.
 */
export async function watchForNamesake(
  self: NodeId,
  givenId: number,
  urls: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  for (let silent = urls; silent.length > 0; await sleep(retryMs, undefined, { signal })) {
    const names = await Promise.all(silent.map(askName));
    rejectNamesake(self, givenId, names);
    silent = silent.filter((_, at) => names[at] === undefined);
  }
}

function rejectNamesake(self: NodeId, givenId: number, names: readonly (PeerName | undefined)[]): void {
  const namesake = names.find((name) => name?.node === self);
  if (namesake === undefined) return;
  const clash = `this node and its peer at ${namesake.url} are both ${self}`;
  if ((namesake.givenId ?? givenId) === givenId)
    throw new UsageError(`${clash}: give each node its own --id`);
  throw new UsageError(
    `${clash}, because --id ${givenId} and --id ${namesake.givenId} were not counted from the same first id. Restart every node with --first-id 0 or --first-id 1, and with an empty data folder if its name changes`,
  );
}

/** Undefined if the peer does not respond. */
function askName(url: string): Promise<PeerName | undefined> {
  return new Promise((resolve) => {
    get(`${url}/status`, { agent: false, signal: AbortSignal.timeout(askMs) }, (response) => {
      json(response).then(
        (body) => resolve(nameIn(url, body as Json)),
        (error) => resolve(error instanceof SyntaxError ? { url } : undefined),
      );
    }).on('error', () => resolve(undefined));
  });
}

function nameIn(url: string, status: Json): PeerName {
  const { node, givenId, incarnation } = fieldsOf(status);
  if (typeof node !== 'string' || typeof incarnation !== 'number') return { url };
  return { url, node, ...(typeof givenId === 'number' && { givenId }) };
}
