/**
 * The state of one node: the versions it holds as a replica, the timestamps it has issued as a coordinator, and its
 * hints for other nodes. The other files operate on this state, and core.ts drives them.
 */
import { type NodeId, nodeNumber, type RequestId } from '../../harness/base/ids.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Outbox } from '../kernel/outbox.ts';
import type { Now } from '../kernel/protocol.ts';
import type { HandoffHints } from './handoffHints.ts';
import { leafOf, versionDigest, type MerkleTree } from './merkle.ts';
import type { Change, JournalRecord, QuorumProtocol, Timestamp, Version, WriteStatus } from './messages.ts';
import type { Quorums } from './levels.ts';
import type { QuorumOptions } from './options.ts';
import type { Ring } from './ring.ts';
import type { Rules } from './rules.ts';
import { compareVersions, counterOf, wallTimestamp } from './timestamps.ts';

export interface Replica {
  readonly self: NodeId;
  readonly options: QuorumOptions;
  readonly rules: Rules;
  readonly ring: Ring;
  /** Whether it stores its own copy of a write by a message to itself. */
  readonly sendsToSelf: boolean;
  readonly out: Outbox<QuorumProtocol>;
  /** The time of the current step. */
  now: Now;

  // Persistent state. Change it only through the functions below, which journal it.
  incarnation: number;
  readonly versions: Map<string, Version>;
  /** The last timestamp issued for each key that this node does not replicate. */
  readonly issued: Map<string, Timestamp>;
  readonly hints: HandoffHints;
  /** The number of records in the journal. */
  recordCount: number;

  // Volatile state.
  readonly coordinations: Map<number, Coordination>;
  /** The operations that are waiting for write acknowledgements, by key. */
  readonly storing: Map<string, Set<Coordination>>;
  /** The number of operations started in this incarnation. */
  operationCount: number;
  /** The last wall-clock timestamp issued. */
  lastTick: number;
  /** For each peer, a Merkle tree over the keys shared with it. Empty without anti-entropy. */
  readonly trees: ReadonlyMap<NodeId, MerkleTree>;
  /** If every node holds every key, all of these trees are this one, so that a write does not cost O(nodes) on each node. */
  readonly commonTree: MerkleTree | undefined;
  /** The keys in each leaf of these trees. */
  readonly leaves: Map<number, Set<string>>;
  /** The number of comparisons started, used to pick peers round-robin. */
  comparisons: number;
  /** The changes made in the current step. */
  changes: Change[];
}

export function isReplica(replica: Replica, node: NodeId, key: string): boolean {
  return replica.ring.replicas(key).includes(node);
}

function persist(replica: Replica, record: JournalRecord): void {
  replica.recordCount++;
  replica.out.persist(record);
}

/** Stores the version if it is newer than the current one (last writer wins). */
export function store(
  replica: Replica,
  key: string,
  version: Version,
  {
    isHandoff = false,
    missing = [],
  }: { readonly isHandoff?: boolean; readonly missing?: readonly NodeId[] } = {},
): WriteStatus {
  const { rules, versions } = replica;
  const held = versions.get(key) ?? null;
  if (!rules.replaces(version, held, isHandoff)) return 'outdated';
  storeInMemory(replica, key, version);
  const journaled = missing.length > 0 && rules.journalsHints;
  const record = rules.versionRecord({ type: 'version', key, version, ...(journaled && { missing }) });
  if (record !== null) persist(replica, record);
  for (const node of missing) hintInMemory(replica, node, key, version);
  return 'success';
}

/** Updates the in-memory version and the Merkle trees, without journaling. */
export function storeInMemory(replica: Replica, key: string, version: Version): void {
  const { self, versions, trees, commonTree, changes } = replica;
  const held = versions.get(key);
  versions.set(key, version);
  changes.push({ type: 'stored', key, timestamp: version.timestamp });
  const replicas = replica.ring.replicas(key);
  if (trees.size === 0 || !replicas.includes(self)) return;
  if (held === undefined) addToLeaf(replica, key);
  const digests = [...(held ? [versionDigest(key, held)] : []), versionDigest(key, version)];
  for (const tree of commonTree ? [commonTree] : replicas.map((node) => trees.get(node)))
    for (const digest of digests) tree?.toggle(key, digest);
}

function addToLeaf({ leaves }: Replica, key: string): void {
  const leaf = leafOf(key);
  const keys = leaves.get(leaf) ?? new Set();
  leaves.set(leaf, keys.add(key));
}

/** Stores and journals a hint for each of `nodes` that does not already have one at least as new. */
export function hint(replica: Replica, nodes: readonly NodeId[], key: string, version: Version): WriteStatus {
  const added = nodes.filter((node) => hintInMemory(replica, node, key, version));
  if (added.length === 0) return 'outdated';
  if (replica.rules.journalsHints) persist(replica, { type: 'hint', nodes: added, key, version });
  return 'success';
}

/** Adds a hint in memory only. Returns whether it was new. */
export function hintInMemory(replica: Replica, node: NodeId, key: string, version: Version): boolean {
  const { hints, out, options, changes } = replica;
  const wasEmpty = hints.size === 0;
  if (!hints.add(node, key, version)) return false;
  changes.push({ type: 'hinted', node, key, timestamp: version.timestamp });
  if (wasEmpty && options.handoff) out.setTimer('handoff', options.handoffInterval);
  return true;
}

/**
 * Assigns a timestamp to a value and journals it before any output is released, so that no timestamp is issued twice.
 * Both happen in one step, so concurrent writes of a key at one coordinator get different timestamps. `highest` is
 * the newest version found by the query phase.
 */
export function issue(
  replica: Replica,
  key: string,
  value: Json,
  {
    highest = null,
    missing = [],
  }: { readonly highest?: Version | null; readonly missing?: readonly NodeId[] } = {},
): Version {
  const { self, rules, versions, issued, changes } = replica;
  const known = [versions.get(key)?.timestamp, issued.get(key), highest?.timestamp];
  const version = { value, timestamp: nextTimestamp(replica, known) };
  const { timestamp } = version;
  changes.push({ type: 'issued', key, timestamp });
  if (isReplica(replica, self, key) && !replica.sendsToSelf) {
    store(replica, key, version, { missing });
    return version;
  }
  issued.set(key, timestamp);
  const record = rules.versionRecord({ type: 'issued', key, timestamp });
  if (record !== null) persist(replica, record);
  hint(replica, missing, key, version);
  return version;
}

function nextTimestamp(replica: Replica, known: readonly (Timestamp | undefined)[]): Timestamp {
  const node = nodeNumber(replica.self);
  if (replica.options.timestamps === 'wall') {
    replica.lastTick = wallTimestamp(replica.now.wallMs, node, replica.lastTick);
    return replica.lastTick;
  }
  const counters = known.map((timestamp) => (timestamp === undefined ? 0 : counterOf(timestamp)));
  return [Math.floor(Math.max(...counters)) + 1, node];
}

/** The newest version on this node, held as a replica or as a hint. */
export function newestLocal(replica: Replica, key: string): Version | null {
  const held = replica.versions.get(key) ?? null;
  const kept = isReplica(replica, replica.self, key) ? null : replica.hints.newestOf(key);
  return compareVersions(held, kept) < 0 ? kept : held;
}

export interface Coordination {
  readonly operation: number;
  readonly key: string;
  /** The value to write, or null for a read. */
  readonly write: { readonly value: Json } | null;
  readonly quorums: Quorums;
  readonly replicas: readonly NodeId[];
  readonly sinceMs: number;
  /** Null once the client has its response and only the remaining replicas need updating. */
  client: RequestId | null;
  phase: 'ask' | 'store';
  /** The version reported by each queried node. */
  readonly held: Map<NodeId, Version | null>;
  /** The nodes that have responded in this phase, including duplicates. */
  answered: NodeId[];
  /** The version stored in the second phase. Null before that. */
  version: Version | null;
  /** Maps each stand-in to the replica it replaces (Dynamo §4.6, sloppy quorums). */
  readonly standIns: Map<NodeId, NodeId>;
  resendAtMs: number;
  resendDelayMs: number;
}
