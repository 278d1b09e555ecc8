/** Determines the id, port and peers of a manually started node, from flags and environment variables. */
import { frontModels } from '../../../nodes/index.ts';
import { nodeId, type NodeId } from '../../base/ids.ts';
import { UsageError } from '../../contract/exit.ts';
import { courseSettings, type Environment } from './courseEnvironment.ts';

/** The flags of `ordeal node`. */
export interface PlacementOptions {
  readonly model?: string;
  readonly set: readonly string[];
  readonly id?: number;
  readonly firstId?: number;
  readonly port?: number;
  readonly peers?: readonly number[];
  readonly data?: string;
  readonly numNodes?: number;
  readonly readQuorum?: number;
  readonly writeQuorum?: number;
}

export interface Placement {
  /** Model options, including those implied by other flags and by the environment. */
  readonly set: readonly string[];
  /** Starts at 1, as in the node's name. */
  readonly id: number;
  /** The id as the user gave it. */
  readonly givenId: number;
  readonly port: number;
  readonly peers: Readonly<Record<NodeId, string>>;
  readonly data?: string;
  /** Explains the node's name when ids start at 0. */
  readonly note?: string;
}

/** What shows whether a cluster's ids start at 0, apart from the flags. */
export interface IdEvidence {
  /** The node that wrote the journal in the data folder. */
  readonly journalNode?: string | undefined;
  /** The ids that the peers were given, in the order of `--peers`; undefined for a peer that did not say. */
  readonly peerIds?: readonly (number | undefined)[];
}

/** The model that can be configured through environment variables. */
const modelWithEnvironment = 'leader-follower';

/** Flags take precedence over the environment. Throws UsageError. */
export function placeNode(
  { set, ...flags }: PlacementOptions,
  environment: Environment,
  evidence: IdEvidence = {},
): Placement {
  const fromEnv =
    flags.model === modelWithEnvironment
      ? courseSettings(environment, flags.peers !== undefined)
      : { set: [] };
  const given = flags.id ?? fromEnv.id;
  const port = flags.port ?? fromEnv.port;
  if (given === undefined) throw new UsageError('--id is missing: give this node a number, starting at 1');
  if (port === undefined) throw new UsageError('--port is missing: give the port to listen on');
  const isZeroBased = hasZeroBasedIds({ ...flags, id: given, port }, evidence);
  const id = isZeroBased ? given + 1 : given;
  const peers =
    flags.peers === undefined ? (fromEnv.peers ?? {}) : peersOf({ ...flags, id, port, peers: flags.peers });
  const nodes = Object.keys(peers).length + 1;
  if (isProxyModel(flags.model) && nodes === 1)
    throw new UsageError(`--peers is missing: a ${flags.model} needs the ports of the nodes behind it`);
  if (flags.numNodes !== undefined && flags.numNodes !== nodes)
    throw new UsageError(`--num-nodes is ${flags.numNodes}, but this node and its peers add up to ${nodes}`);
  const data = flags.data ?? fromEnv.data;
  const chosen = new Set(set.map((pair) => pair.split('=', 1)[0]));
  return {
    set: [...set, ...quorumsOf(flags), ...fromEnv.set.filter((pair) => !chosen.has(pair.split('=', 1)[0]))],
    id,
    givenId: given,
    port,
    peers,
    ...(data !== undefined && { data }),
    ...(isZeroBased && {
      note: `this cluster's ids start at 0, but node names start at n1, so --id ${given} is ${nodeId(id)}`,
    }),
  };
}

/** The model whose ids may start at 0. */
const zeroBasedModel = 'crdt';

/**
 * Whether ids start at 0. Only the lowest and the highest id show that. For the others, the last resort is the rank of
 * the node's port. If that is wrong, two nodes get the same name, which peerNames.ts rejects.
 */
function hasZeroBasedIds(
  {
    model,
    id,
    firstId,
    port,
    peers = [],
  }: Pick<PlacementOptions, 'model' | 'firstId' | 'peers'> & { readonly id: number; readonly port: number },
  { journalNode, peerIds = [] }: IdEvidence,
): boolean {
  if (model !== zeroBasedModel) {
    if (id > 0 && firstId !== 0) return false;
    const flag = id === 0 ? '--id' : '--first-id';
    throw new UsageError(`${flag} 0 is only allowed for ${zeroBasedModel}; in other models, ids start at 1`);
  }
  if (firstId !== undefined) {
    if (id >= firstId && id <= firstId + peers.length) return firstId === 0;
    throw new UsageError(
      `with --first-id ${firstId}, the ids are ${firstId} to ${firstId + peers.length}, not ${id}`,
    );
  }
  if (id === 0 || id > peers.length) return id === 0;
  if (journalNode === nodeId(id) || journalNode === nodeId(id + 1)) return journalNode !== nodeId(id);
  if (peerIds.includes(0)) return true;
  const isInOrder = peers.every((peer, at) => at === 0 || (peers[at - 1] ?? 0) < peer);
  const peersAgree = peerIds.every(
    (peerId, at) => peerId === undefined || peerId === (at < id ? at : at + 1),
  );
  return isInOrder && peersAgree && port > 0 && peers.filter((peer) => peer < port).length === id;
}

/** The quorum flags as model options. */
function quorumsOf({
  readQuorum,
  writeQuorum,
}: Pick<PlacementOptions, 'readQuorum' | 'writeQuorum'>): string[] {
  return Object.entries({ r: readQuorum, w: writeQuorum }).flatMap(([name, size]) =>
    size === undefined ? [] : [`${name}=${size}`],
  );
}

/** Whether this model is a proxy, which only forwards requests. */
function isProxyModel(model: string | undefined): boolean {
  return frontModels.some(({ name }) => name === model);
}

/** Peers get the remaining ids from 1, in list order. A proxy's id comes after all of them. */
function peersOf({
  model,
  id,
  port,
  peers,
}: {
  readonly model?: string;
  readonly id: number;
  readonly port: number;
  readonly peers: readonly number[];
}): Record<NodeId, string> {
  if (peers.includes(port)) throw new UsageError(`--peers includes this node's own port, ${port}`);
  const isProxy = isProxyModel(model);
  if (isProxy && id <= peers.length) {
    throw new UsageError(
      `--id ${id} is already used by a node: give the ${model} an id above ${peers.length}`,
    );
  }
  if (!isProxy && id > peers.length + 1) {
    throw new UsageError(
      `--id ${id} is too high: with ${peers.length} ${peers.length === 1 ? 'peer' : 'peers'} the ids are 1 to ${peers.length + 1}`,
    );
  }
  const others = Array.from({ length: peers.length + 1 }, (_, at) => at + 1)
    .filter((number) => number !== id)
    .slice(0, peers.length);
  return Object.fromEntries(
    others.map((number, at) => [nodeId(number), `http://127.0.0.1:${peers[at] ?? 0}`]),
  );
}
