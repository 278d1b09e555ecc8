/** The requests that a node made to its peers and to services while a client waited. */
import type { TimedOperation } from '../data/view.ts';
import { observationOf } from '../story/observations.ts';
import { bodyOf, isClient, transitsOf, type FindMessages, type Transit } from './transit.ts';

/** A node's request, with its reply unless a fault stopped it. */
export interface Exchange {
  readonly request: Transit;
  readonly reply: Transit | undefined;
  readonly tookNs: number;
}

/** Maximum number of exchanges shown per operation. */
const exchangesMax = 4;
const chainMax = 6;

/** The node's exchanges during the operation, in the order sent. */
export function exchangesDuring(operation: TimedOperation, find: FindMessages): readonly Exchange[] {
  const { node } = observationOf(operation);
  if (node === undefined) return [];
  const involvesNode = (line: string): boolean =>
    line.includes(`"from":${JSON.stringify(node)},`) || line.includes(`"to":${JSON.stringify(node)},`);
  const transits = transitsOf(find(operation.startNs, operation.endNs, involvesNode)).filter(
    ({ from, to, sentNs }) => !isClient(from) && !isClient(to) && from !== to && sentNs >= operation.startNs,
  );
  const replies = new Map(
    transits
      .filter(({ to, arrivalsNs }) => to === node && arrivalsNs.length > 0)
      .map((reply) => [`${reply.from} ${JSON.stringify(bodyOf(reply)['in_reply_to'])}`, reply]),
  );
  return transits.flatMap((request) => {
    const { msg_id: id = null } = bodyOf(request);
    if (request.from !== node || id === null) return [];
    const reply = replies.get(`${request.to} ${JSON.stringify(id)}`);
    if (reply === undefined && request.stoppedNs === undefined) return [];
    return [{ request, reply, tookNs: (reply?.arrivalsNs[0] ?? operation.endNs) - request.sentNs }];
  });
}

/**
 * The most informative exchanges of these operations: those on a key that several operations accessed and at least
 * one modified, or else the slowest exchanges.
 */
export function keyTransitsOf(
  operations: readonly (readonly Exchange[])[],
  key: string | undefined,
): readonly Transit[] {
  const modified = new Set(
    operations.flatMap((exchanges) =>
      exchanges
        .filter(({ request }) => bodyOf(request)['type'] !== 'read')
        .flatMap(({ request }) => locationOf(request) ?? []),
    ),
  );
  const isShared = (location: string): boolean =>
    operations.filter((exchanges) => exchanges.some(({ request }) => locationOf(request) === location))
      .length > 1;
  const shared = [...modified].filter(isShared);
  const ofKey = shared.filter((location) => refersTo(location, key));
  const locations = ofKey.length > 0 ? ofKey : shared;
  return operations
    .flatMap((exchanges) =>
      locations.length > 0
        ? exchanges
            .filter(({ request }) => locations.includes(locationOf(request) ?? ''))
            .slice(-exchangesMax)
        : exchanges.toSorted((a, b) => b.tookNs - a.tookNs).slice(0, exchangesMax),
    )
    .flatMap(requestAndReply);
}

/**
 * Whether a storage key refers to the client's key, as `log_1_7` refers to k1. Other storage keys belong to other
 * operations.
 */
function refersTo(location: string, key: string | undefined): boolean {
  const name = key?.replace(/^\D+/, '') ?? '';
  return name !== '' && location.split(/[^\p{L}\p{N}]+|(?<=\p{L})(?=\p{N})/u).includes(name);
}

export function requestAndReply({ request, reply }: Exchange): readonly Transit[] {
  return reply === undefined ? [request] : [request, reply];
}

/** Identifies the storage location that a request addresses: its recipient and key. */
export function locationOf(request: Transit): string | undefined {
  const { key } = bodyOf(request);
  return key === undefined ? undefined : JSON.stringify([request.to, key]);
}

/**
 * Fallback for programs whose requests have no ids. Follows the chain backwards: the last message that the node
 * received before responding, then the last message that its sender received before sending it, and so on back to the
 * client's request.
 */
export function messageChainBefore(operation: TimedOperation, find: FindMessages): readonly Transit[] {
  const between = transitsOf(find(operation.startNs, operation.endNs, () => true)).filter(
    ({ from, to, sentNs }) => !isClient(from) && !isClient(to) && from !== to && sentNs >= operation.startNs,
  );
  const chain: Transit[] = [];
  let [node, untilNs] = [observationOf(operation).node, operation.endNs];
  while (chain.length < chainMax) {
    const received = between.filter(
      ({ to, arrivalsNs: [atNs] }) => to === node && atNs !== undefined && atNs < untilNs,
    );
    if (received.length === 0) break;
    const last = received.reduce((one, other) =>
      (other.arrivalsNs[0] ?? 0) > (one.arrivalsNs[0] ?? 0) ? other : one,
    );
    chain.push(last);
    [node, untilNs] = [last.from, last.sentNs];
  }
  return chain;
}
