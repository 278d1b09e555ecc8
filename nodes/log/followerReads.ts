/**
 * Linearizable reads at a node that is not the leader. A read first waits for an index that covers every write
 * acknowledged before it arrived, then until the node has applied that index. The model decides where the index comes from.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { Now } from '../kernel/protocol.ts';
import type { Machine, Query } from '../machines/index.ts';
import { unavailable, type MachineResult } from '../machines/machine.ts';
import type { Index } from './log.ts';
import type { ProxyChoices } from './options.ts';

/** Identifies a read across restarts, so that a late response cannot serve a newer read. */
export interface Ticket {
  readonly incarnation: number;
  readonly ticket: number;
}

/** `End` describes the end of another node's log; only quorum reads use it. */
export interface WaitingRead<End> {
  readonly id: RequestId;
  readonly query: Query;
  readonly sinceMs: number;
  index: Index | null;
  readonly ends: Map<NodeId, End>;
}

export interface WaitingReads<End> {
  /** By ticket number, which is unique within the incarnation. */
  readonly waiting: Map<number, WaitingRead<End>>;
  readonly incarnation: number;
  lastTicket: number;
}

interface ReadingNode<End> {
  readonly options: ProxyChoices;
  readonly rules: { readonly followersNeedReadIndex: boolean };
  readonly leader: NodeId | null;
  readonly leadership: object | null;
  readonly now: Now;
  readonly machine: Machine;
  readonly appliedIndex: Index;
  readonly followerReads: WaitingReads<End>;
  readonly out: {
    reply(id: RequestId, result: MachineResult): void;
    probe(name: string): void;
    setTimer(timer: 'reads', delayMs: number): void;
  };
}

/** Further reads are rejected. */
const waitingMax = 10_000;

export function createWaitingReads<End>(incarnation: number): WaitingReads<End> {
  return { waiting: new Map(), incarnation, lastTicket: 0 };
}

/** Whether a read from a proxy needs an index from other nodes. `isLocal`: the model serves all reads from local state. */
export function isFollowerRead<End>({ options, leadership }: ReadingNode<End>, isLocal: boolean): boolean {
  if (!options.proxy || options.proxyReads === 'leader') return false;
  return options.proxyReads === 'quorum' || (leadership === null && !isLocal);
}

/** Queues such a read; the caller then requests its index. Returns null if it has replied instead. */
export function queueRead<End>(
  { options, rules, leader, machine, now, followerReads, out }: ReadingNode<End>,
  id: RequestId,
  query: Query,
  timeoutMs: number,
): { readonly read: WaitingRead<End>; readonly ticket: Ticket } | null {
  const { waiting, incarnation } = followerReads;
  const needsLeader = options.proxyReads === 'follower';
  if (needsLeader && !rules.followersNeedReadIndex) out.reply(id, machine.query(query));
  else if (needsLeader && leader === null) out.reply(id, unavailable('no leader is known'));
  else if (waiting.size >= waitingMax) out.reply(id, unavailable('too many pending reads'));
  else {
    const ticket = ++followerReads.lastTicket;
    const read = { id, query, sinceMs: now.monotonicMs, index: null, ends: new Map<NodeId, End>() };
    if (waiting.size === 0) out.setTimer('reads', timeoutMs);
    waiting.set(ticket, read);
    return { read, ticket: { incarnation, ticket } };
  }
  return null;
}

/** Undefined if the ticket is from an earlier incarnation, or its read has ended or already has an index. */
export function pendingReadOf<End>(
  { followerReads }: Pick<ReadingNode<End>, 'followerReads'>,
  { incarnation, ticket }: Ticket,
): WaitingRead<End> | undefined {
  if (incarnation !== followerReads.incarnation) return undefined;
  const read = followerReads.waiting.get(ticket);
  return read?.index === null ? read : undefined;
}

/** The leader's response; the index is null if that node is not the leader. */
export function onReadIndex<End>(
  node: ReadingNode<End>,
  { index, ...ticket }: Ticket & { readonly index: Index | null },
): void {
  const read = pendingReadOf(node, ticket);
  if (read === undefined) return;
  read.index = index;
  if (index !== null) return;
  node.followerReads.waiting.delete(ticket.ticket);
  node.out.reply(read.id, unavailable('the last known leader is no longer the leader'));
}

/** Serves the reads whose index has been applied. */
export function serveFollowerReads<End>({
  followerReads,
  machine,
  out,
  appliedIndex,
}: ReadingNode<End>): void {
  for (const [ticket, { id, query, index }] of followerReads.waiting) {
    if (index === null || index > appliedIndex) continue;
    followerReads.waiting.delete(ticket);
    out.reply(id, machine.query(query));
    out.probe('follower-read');
  }
}

/** Rejects reads that timed out: no leader responded, or their index was never committed. */
export function expireFollowerReads<End>(
  { followerReads, now, out }: ReadingNode<End>,
  timeoutMs: number,
): void {
  for (const [ticket, { id, sinceMs }] of followerReads.waiting) {
    if (now.monotonicMs - sinceMs < timeoutMs) continue;
    followerReads.waiting.delete(ticket);
    out.reply(id, unavailable('timed out waiting for a read index'));
  }
  if (followerReads.waiting.size > 0) out.setTimer('reads', timeoutMs);
}
