/** Dispatches client requests to the log, the read path or cluster administration. */
import { assert, assertNever } from '../../harness/base/assert.ts';
import type { RequestId } from '../../harness/base/ids.ts';
import { notLeader } from '../log/leaderReads.ts';
import type { Operation, Query } from '../machines/index.ts';
import { unavailable } from '../machines/machine.ts';
import { applyOnce } from '../machines/applyOnce.ts';
import { onChangeRequest } from './changes.ts';
import type { Request } from './messages.ts';
import { appendEntries, type Raft } from './raft.ts';
import { onQuery } from './reads.ts';
import { onTransferRequest } from './transfer.ts';

export function onRequest(raft: Raft, id: RequestId, request: Request): void {
  switch (request.type) {
    case 'query':
      if (!rejectIfInvalid(raft, id, request.query)) onQuery(raft, id, request.query);
      return;
    case 'operation':
      if (!rejectIfInvalid(raft, id, request.operation)) propose(raft, id, request);
      return;
    case 'add-member':
      onChangeRequest(raft, id, 'add', request.node);
      return;
    case 'remove-member':
      onChangeRequest(raft, id, 'remove', request.node);
      return;
    case 'transfer':
      onTransferRequest(raft, id, request.to);
      return;
    case 'malformed':
      raft.out.reply(id, { type: 'refused', error: 'malformed-request', why: request.why });
      return;
    default:
      assertNever(request);
  }
}

/** Rejects a request that the state machine does not accept. Returns true if it did so. */
function rejectIfInvalid(raft: Raft, id: RequestId, request: Operation | Query): boolean {
  const rejection = raft.machine.rejection(request);
  if (rejection !== null) raft.out.reply(id, rejection);
  return rejection !== null;
}

/** Appends a client's operation to the leader's log. The client waits until the entry is applied (§3.5). */
function propose(raft: Raft, id: RequestId, command: Extract<Request, { type: 'operation' }>): void {
  const { leadership, log, rules } = raft;
  if (leadership === null) {
    raft.out.reply(id, notLeader(raft));
    return;
  }
  if (leadership.transfer !== null) {
    raft.out.reply(id, unavailable('leadership is being transferred'));
    return;
  }
  const index = log.lastIndex + 1;
  appendEntries(raft, [{ term: raft.term, index, command }]);
  const early = rules.respondsBeforeCommit ? raft.machine.preview(command.operation) : null;
  if (early !== null && early.type !== 'refused') raft.out.reply(id, early);
  else leadership.pending.set(index, id);
}

/** Applies committed entries in order, and responds to the clients waiting for them (§3.5). */
export function applyCommitted(raft: Raft): void {
  const { log, leadership } = raft;
  // The commit index exceeds the log only with a planted bug.
  const last = Math.min(raft.commitIndex, log.lastIndex);
  while (raft.appliedIndex < last) {
    const entry = log.entryAt(++raft.appliedIndex);
    assert(entry !== undefined, 'unapplied entries must be in the log');
    if (entry.command.type !== 'operation') continue;
    const result = raft.rules.deduplicates
      ? applyOnce(raft, entry.command, raft.out)
      : raft.machine.apply(entry.command.operation);
    const id = leadership?.pending.get(entry.index);
    if (id === undefined) continue;
    leadership?.pending.delete(entry.index);
    raft.out.reply(id, result);
  }
}
