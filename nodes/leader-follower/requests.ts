/** Dispatches client requests to the log, the read path or the status routes. */
import { assertNever } from '../../harness/base/assert.ts';
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import { majority, highestReachedBy } from '../kernel/quorum.ts';
import { isFollowerRead } from '../log/followerReads.ts';
import { isRoundDue, notLeader, takeReads, type Reader } from '../log/leaderReads.ts';
import type { Operation, Query } from '../machines/index.ts';
import { unavailable, type MachineResult } from '../machines/machine.ts';
import { applyOnce } from '../machines/applyOnce.ts';
import { type Serial } from '../machines/sessions.ts';
import { onReplicate } from './courseLeader.ts';
import { onFollowerRead, rejectReader, sendReadIndex } from './followerReads.ts';
import type { Command, ResponseFormat, Message, Request } from './messages.ts';
import {
  appendEntries,
  formatResponse,
  journalShownIndex,
  type Leadership,
  type Replica,
} from './replica.ts';

/** The maximum number of pending reads, and of pending writes. Further requests fail with a definite error. */
const waitingMax = 10_000;

export function onRequest(replica: Replica, id: RequestId, request: Request): void {
  const { out, self, role, epoch, leader, alive } = replica;
  const rejection = rejectionOf(replica, request);
  if (rejection !== null) {
    out.reply(id, rejection);
    return;
  }
  switch (request.type) {
    case 'query':
      onQuery(replica, id, request.query);
      return;
    case 'operation':
      write(replica, id, 'key-value', request.operation, request.serial);
      return;
    case 'write-all':
      write(replica, id, 'course', request.operation, request.serial);
      return;
    case 'replicate':
      onReplicate(replica, id, request.values);
      return;
    case 'heartbeat':
      out.reply(id, { type: 'about', about: { status: 'alive', node: self, role, epoch } });
      return;
    case 'about': {
      const { ack, failover, reads } = replica.options;
      const about = { node: self, role, epoch, leader, alive, ack, failover, reads };
      out.reply(id, { type: 'about', about: { ...about, lastIndex: replica.log.lastIndex } });
      return;
    }
    case 'malformed':
      out.reply(id, { type: 'refused', error: 'malformed-request', why: request.why });
      return;
    default:
      assertNever(request);
  }
}

/** The error for a request that the state machine does not accept, or null. */
function rejectionOf({ machine }: Replica, request: Request): MachineResult | null {
  switch (request.type) {
    case 'query':
      return machine.rejection(request.query);
    case 'operation':
    case 'write-all':
      return machine.rejection(request.operation);
    case 'replicate':
      return machine.rejection({ type: 'txn', txn: [] });
    default:
      return null;
  }
}

/** Appends a client's operation to the leader's log. The client waits until enough followers have confirmed it. */
function write(
  replica: Replica,
  id: RequestId,
  form: ResponseFormat,
  operation: Operation,
  serial: Serial | undefined,
): void {
  const { leadership, log, epoch, now } = replica;
  if (leadership === null) {
    replica.out.reply(id, formatResponse(form, notLeader(replica)));
    return;
  }
  if (leadership.writes.size >= waitingMax) {
    replica.out.reply(id, formatResponse(form, unavailable('too many pending writes')));
    return;
  }
  const command: Command = { type: 'operation', operation, ...(serial && { serial }) };
  const index = log.lastIndex + 1;
  appendEntries(replica, [{ epoch, index, command }]);
  leadership.writes.set(index, { id, form, sinceMs: now.monotonicMs, result: null });
}

/** Applies visible entries in order. Results are held until the writes have enough confirmations. */
export function applyVisible(replica: Replica): void {
  const { log, leadership } = replica;
  // `shownIndex` exceeds the log only with a planted bug.
  const last = Math.min(replica.shownIndex, log.lastIndex);
  while (replica.appliedIndex < last) {
    const entry = log.entryAt(++replica.appliedIndex);
    if (entry?.command.type !== 'operation') continue;
    const result = applyOnce(replica, entry.command, replica.out);
    const waiting = leadership?.writes.get(entry.index);
    if (waiting !== undefined) waiting.result = result;
  }
}

function onQuery(replica: Replica, id: RequestId, query: Query): void {
  const { leadership, out } = replica;
  const isLocal = replica.options.reads === 'any';
  if (isFollowerRead(replica, isLocal)) onFollowerRead(replica, id, query);
  else if (isLocal) {
    // Make `shownIndex` durable before responding, so that reads stay monotonic across a restart.
    journalShownIndex(replica);
    out.reply(id, replica.machine.query(query));
  } else if (leadership === null) out.reply(id, notLeader(replica));
  else if (leadership.reads.length >= waitingMax) out.reply(id, unavailable('too many pending reads'));
  else addRead(replica, leadership, { kind: 'client', id, query });
}

/** Handles a follower's request for a read index. */
export function onReadIndexRequest(
  replica: Replica,
  node: NodeId,
  { to, incarnation, ticket }: Extract<Message, { type: 'ask-read-index' }>,
): void {
  const { leadership, self } = replica;
  const reader = { kind: 'node', node, incarnation, ticket } as const;
  if (to !== self) return;
  if (leadership === null || leadership.reads.length >= waitingMax) rejectReader(replica, reader);
  else addRead(replica, leadership, reader);
}

function addRead({ options, rules, now }: Replica, leadership: Leadership, reader: Reader): void {
  // Without failover there is no other leader. With it, a round that starts after the read must confirm leadership.
  const isConfirmed = options.failover === 'none' || !rules.confirmsReads;
  const round = isConfirmed ? 0 : leadership.round + 1;
  leadership.reads.push({ reader, sinceMs: now.monotonicMs, round });
}

/** Updates the confirmed round, and starts a new round if reads are waiting for one. */
export function advanceRounds(leadership: Leadership): void {
  const acked = [...leadership.followers.values()].map(({ ackedRound }) => ackedRound);
  const confirm = (): void => {
    const nodes = leadership.followers.size + 1;
    const confirmed = highestReachedBy(majority(nodes), [leadership.round, ...acked]);
    leadership.confirmedRound = Math.max(leadership.confirmedRound, confirmed);
  };
  confirm();
  if (!isRoundDue(leadership)) return;
  leadership.round++;
  // A leader that is a majority by itself gets no responses, so confirm the round now.
  confirm();
}

/** Serves confirmed reads, once every write that an earlier leader may have acknowledged is applied. */
export function serveReads(replica: Replica, leadership: Leadership): void {
  if (leadership.reads.length === 0 || replica.appliedIndex < leadership.startIndex) return;
  for (const { reader } of takeReads(leadership, ({ round }) => round <= leadership.confirmedRound)) {
    if (reader.kind === 'client') replica.out.reply(reader.id, replica.machine.query(reader.query));
    else sendReadIndex(replica, reader, replica.appliedIndex);
  }
}
