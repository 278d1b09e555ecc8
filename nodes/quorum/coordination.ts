/**
 * The coordinator runs a client operation against the key's replicas in at most two phases:
 *
 *     write   query r for the highest timestamp ── issue ── store at w ── respond      (Lynch & Shvartsman 1997)
 *     read    query r for their versions ────────────────── store at w ── respond      (ABD 1995: write-back)
 *
 * With wall-clock timestamps, a write skips the first phase. With `readRepair=async` a read responds before its
 * second phase, and with `off` it skips that phase. Requests go to all n replicas, and the first responses form the
 * quorum (Dynamo §4.5). Replica operations are idempotent, so they are retried until the request times out.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Needs } from '../../harness/contract/redundancy.ts';
import type { Consistency, Response, Version } from './messages.ts';
import { quorumsOf } from './levels.ts';
import { type Coordination, hint, isReplica, issue, newestLocal, type Replica, store } from './replica.ts';
import type { QuorumProgress } from './rules.ts';
import { covers, newest } from './timestamps.ts';

/** The interval between checks for timeouts and retries. */
export const sweepMs = 50;
const replicaTimeoutDefaultMs = 100;
/** The maximum number of concurrent operations. Further requests are rejected. */
const coordinationsMax = 10_000;

/** How long to wait for a replica before retrying, or choosing a stand-in for it. */
function replicaTimeoutMs({ options }: Replica): number {
  return options.resendAfterMs || replicaTimeoutDefaultMs;
}

/** Starts a client operation. */
export function coordinate(
  replica: Replica,
  id: RequestId,
  request: Consistency & { readonly key: string; readonly write: Coordination['write'] },
): void {
  const { coordinations, options, ring, now, out } = replica;
  if (coordinations.size >= coordinationsMax) {
    reject(replica, id, 'temporarily-unavailable', 'too many pending operations');
    return;
  }
  const { key, write, level, r = options.r, w = options.w } = request;
  if (Math.max(r, w) > options.n) {
    reject(replica, id, 'temporarily-unavailable', `r and w can be at most n, which is ${options.n}`);
    return;
  }
  const levels = r === options.r && w === options.w ? options : { ...options, r, w };
  const replicas = ring.replicas(key);
  const coordination: Coordination = {
    operation: nextOperation(replica),
    key,
    write,
    quorums: quorumsOf(levels, { replicas, coordinator: replica.self }, level),
    replicas,
    sinceMs: now.monotonicMs,
    client: id,
    phase: 'ask',
    held: new Map(),
    answered: [],
    version: null,
    standIns: new Map(),
    resendAtMs: now.monotonicMs + replicaTimeoutMs(replica),
    resendDelayMs: replicaTimeoutMs(replica),
  };
  if (coordinations.size === 0) out.setTimer('sweep', sweepMs);
  coordinations.set(coordination.operation, coordination);
  if (write !== null && !queriesFirst(replica)) issueWrite(replica, coordination, write.value);
  else query(replica, coordination, coordination.replicas);
  settle(replica, coordination);
}

/** Operation ids increase across restarts, because the incarnation forms the high bits. */
function nextOperation(replica: Replica): number {
  return replica.incarnation * 2 ** 32 + ++replica.operationCount;
}

function queriesFirst({ options, rules }: Replica): boolean {
  return options.timestamps === 'logical' && rules.queriesHighest;
}

function query(replica: Replica, coordination: Coordination, nodes: readonly NodeId[]): void {
  const { operation, key } = coordination;
  for (const node of nodes) {
    if (node !== replica.self) replica.out.send(node, { type: 'read', operation, key });
    else recordVersion(replica, coordination, node, newestLocal(replica, key));
  }
}

/** Handles a replica's response to the query phase. */
export function onVersion(
  replica: Replica,
  coordination: Coordination,
  from: NodeId,
  held: Version | null,
): void {
  recordVersion(replica, coordination, from, held);
  settle(replica, coordination);
}

function recordVersion(
  replica: Replica,
  coordination: Coordination,
  from: NodeId,
  held: Version | null,
): void {
  const { phase, version, write } = coordination;
  coordination.held.set(from, held);
  if (phase === 'ask') coordination.answered.push(from);
  else if (version !== null && covers(held, version)) coordination.answered.push(from);
  // A write has already gone to all replicas. A read repairs each replica that turns out to be stale.
  else if (write === null) storeAt(replica, coordination, from);
}

/** Handles a node's acknowledgement of the version being stored. */
export function onStored(replica: Replica, coordination: Coordination, from: NodeId): void {
  const { replicas, standIns } = coordination;
  if (!replicas.includes(from) && !standIns.has(from)) return;
  coordination.answered.push(from);
  settle(replica, coordination);
}

/** Advances the operation as far as the responses so far allow. */
function settle(replica: Replica, coordination: Coordination): void {
  const { quorums, replicas } = coordination;
  if (coordination.phase === 'ask') {
    if (!hasQuorum(replica, coordination, quorums.read)) return;
    advance(replica, coordination);
  }
  const { version, answered } = coordination;
  if (version === null) return;
  if (coordination.client !== null && hasQuorum(replica, coordination, quorums.write))
    respond(replica, coordination, version);
  if (replicas.every((node) => answered.includes(node))) finish(replica, coordination);
}

/** Ends the query phase, once a read quorum has responded. */
function advance(replica: Replica, coordination: Coordination): void {
  const { options, rules } = replica;
  const { held, write } = coordination;
  const highest = newest(held.values());
  if (write !== null) {
    issueWrite(replica, coordination, write.value, highest);
    return;
  }
  const repairsFirst = options.readRepair === 'sync' && rules.awaitsRepair;
  if (highest === null || !repairsFirst) respond(replica, coordination, highest);
  if (highest === null || options.readRepair === 'off') finish(replica, coordination);
  else repair(replica, coordination, highest);
}

function issueWrite(
  replica: Replica,
  coordination: Coordination,
  value: Json,
  highest: Version | null = null,
): void {
  const { key, replicas } = coordination;
  // Keep a hint for every other replica, in case it is down. Its acknowledgement removes the hint.
  const missing = replica.options.handoff ? replicas.filter((node) => node !== replica.self) : [];
  const version = issue(replica, key, value, { highest, missing });
  enterStore(replica, coordination, version);
  for (const node of replicas) storeAt(replica, coordination, node);
}

/** Writes the newest version back to stale replicas. Those yet to respond are repaired when they do. */
function repair(replica: Replica, coordination: Coordination, version: Version): void {
  enterStore(replica, coordination, version);
  for (const [node, held] of coordination.held) {
    if (covers(held, version)) coordination.answered.push(node);
  }
  const lagging = [...coordination.held].filter(([, held]) => !covers(held, version));
  for (const [node] of lagging) storeAt(replica, coordination, node);
  if (lagging.length === 0) return;
  replica.out.probe('read-repaired');
  replica.out.log(`read repair of ${coordination.key} at ${lagging.map(([node]) => node).join(', ')}`);
}

function enterStore(replica: Replica, coordination: Coordination, version: Version): void {
  coordination.phase = 'store';
  coordination.version = version;
  coordination.answered = [];
  const { key } = coordination;
  const storing = replica.storing.get(key) ?? new Set();
  replica.storing.set(key, storing.add(coordination));
}

/** Stores the version on a node, either as a replica or as a stand-in. */
function storeAt(replica: Replica, coordination: Coordination, node: NodeId): void {
  const { key, version, standIns } = coordination;
  if (version === null) return;
  const standsFor = standIns.get(node);
  if (node !== replica.self || replica.sendsToSelf) {
    replica.out.send(node, { type: 'write', key, version, ...(standsFor && { standsFor }) });
    return;
  }
  if (standsFor === undefined) store(replica, key, version);
  else hint(replica, [standsFor], key, version);
  coordination.answered.push(node);
}

/** Responds to the client, and records the durability that the response implies, for `promise-kept`. */
function respond(replica: Replica, coordination: Coordination, version: Version | null): void {
  const { client, write, key, quorums } = coordination;
  const { out, options, changes } = replica;
  if (client === null) return;
  coordination.client = null;
  const isPromise = !options.sloppy && (write !== null || options.readRepair === 'sync');
  if (version !== null && isPromise) {
    const { timestamp } = version;
    for (const { count, of } of quorums.write)
      changes.push({ type: 'promised', key, timestamp, replicas: of, holders: count });
  }
  if (write === null || version === null) out.reply(client, { type: 'value', key, version });
  else out.reply(client, { type: 'written', key, version, status: 'success' });
}

/** Whether enough nodes of every group have responded in this phase. */
function hasQuorum(replica: Replica, coordination: Coordination, quorum: Needs): boolean {
  const { rules, options } = replica;
  return quorum.every(({ count, of }) => {
    const reached: QuorumProgress = {
      answered: answeredFor(coordination, of),
      replicas: of.length,
      silent: unresponsive(replica, coordination).filter((node) => of.includes(node)).length,
      areHinted: coordination.phase === 'store' && options.handoff && coordination.write !== null,
    };
    return rules.count(reached) >= rules.needed(count, reached);
  });
}

/** The responses from a group of replicas and from their stand-ins. */
function answeredFor({ answered, standIns }: Coordination, group: readonly NodeId[]): readonly NodeId[] {
  return answered.filter((node) => group.includes(standIns.get(node) ?? node));
}

/** The replicas that have not responded. Empty until `replicaTimeoutMs` has passed. */
function unresponsive(replica: Replica, { replicas, answered, sinceMs }: Coordination): readonly NodeId[] {
  if (replica.now.monotonicMs - sinceMs < replicaTimeoutMs(replica)) return [];
  return replicas.filter((node) => !answered.includes(node));
}

function reject(
  replica: Replica,
  id: RequestId,
  error: Extract<Response, { type: 'no-quorum' }>['error'],
  why: string,
): void {
  replica.out.reply(id, { type: 'no-quorum', error, why });
}

function finish(replica: Replica, coordination: Coordination): void {
  const { operation, key } = coordination;
  replica.coordinations.delete(operation);
  const storing = replica.storing.get(key);
  storing?.delete(coordination);
  if (storing?.size === 0) replica.storing.delete(key);
}

/** Times out overdue operations, and retries requests that have had no response. */
export function onSweep(replica: Replica): void {
  const { coordinations, now, out } = replica;
  for (const coordination of [...coordinations.values()]) {
    if (now.monotonicMs - coordination.sinceMs >= replica.options.requestTimeoutMs)
      timeOut(replica, coordination);
    else if (now.monotonicMs >= coordination.resendAtMs) resend(replica, coordination);
  }
  if (coordinations.size > 0) out.setTimer('sweep', sweepMs);
}

function resend(replica: Replica, coordination: Coordination): void {
  const { options, now } = replica;
  coordination.resendAtMs = now.monotonicMs + coordination.resendDelayMs;
  coordination.resendDelayMs *= 2;
  // Repair is not retried once the client has its response.
  if (coordination.client === null) return;
  const missing = unresponsive(replica, coordination);
  if (options.sloppy) chooseStandIns(replica, coordination, missing);
  const nodes = [...missing, ...coordination.standIns.keys()].filter(
    (node) => !coordination.answered.includes(node),
  );
  if (coordination.phase === 'ask') query(replica, coordination, nodes);
  else for (const node of nodes) storeAt(replica, coordination, node);
  settle(replica, coordination);
}

/** Assigns a stand-in to each unresponsive replica, in order, from the rest of the preference list. */
function chooseStandIns(replica: Replica, coordination: Coordination, missing: readonly NodeId[]): void {
  const { key, standIns } = coordination;
  const others = replica.ring.preferenceList(key).filter((node) => !isReplica(replica, node, key));
  for (const [at, node] of missing.entries()) {
    const standIn = others[at];
    if (standIn === undefined) continue;
    standIns.set(standIn, node);
    replica.out.log(`${standIn} stands in for ${node}, for ${key}`);
  }
  if (missing.length > 0 && others.length > 0) replica.out.probe('stand-in-asked');
}

/**
 * Fails an operation that timed out. The error is definite unless a write was issued, which may still take effect.
 */
function timeOut(replica: Replica, coordination: Coordination): void {
  const { client, write, phase } = coordination;
  finish(replica, coordination);
  if (client === null) return;
  const isIssued = write !== null && phase === 'store';
  const error = isIssued ? replica.rules.outcomeOfIssued : 'temporarily-unavailable';
  let [have, need] = [0, 0];
  for (const { count, of } of coordination.quorums[phase === 'ask' ? 'read' : 'write']) {
    have += Math.min(count, new Set(answeredFor(coordination, of)).size);
    need += count;
  }
  reject(replica, client, error, `${have} of ${need} replicas responded in time`);
}
