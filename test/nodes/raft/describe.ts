/** Formats Raft's messages, responses and states for scenario scripts. `6/3` is the entry at index 6 of term 3. */
import { assertNever } from '../../../harness/base/assert.ts';
import type { LogView } from '../../../nodes/log/log.ts';
import type { MachineResult } from '../../../nodes/machines/machine.ts';
import { describeEntry } from '../../../nodes/raft/describe.ts';
import type { Entry, Message, Response, Status } from '../../../nodes/raft/messages.ts';

function describeEntries(entries: readonly Entry[]): string {
  return `[${entries.map(describeEntry).join(', ')}]`;
}

/** `(4/1) 5/2 6/3`: a log whose first four entries are compacted. */
export function describeLog(log: LogView<Entry>): string {
  const entries = log.entries.map((entry) => `${entry.index}/${entry.term}`);
  const base = log.baseIndex === 0 ? [] : [`(${log.baseIndex}/${log.baseTerm})`];
  return [...base, ...entries].join(' ') || 'empty';
}

export function describeMessage(message: Message): string {
  switch (message.type) {
    case 'request-vote': {
      const kind = message.preVote ? 'request-pre-vote' : 'request-vote';
      const transfer = message.transfer ? ' (transfer)' : '';
      return `${kind} term ${message.term} last ${message.lastIndex}/${message.lastTerm}${transfer}`;
    }
    case 'vote': {
      const kind = message.preVote ? 'pre-vote' : 'vote';
      return `${kind} term ${message.term} ${message.granted ? 'granted' : 'refused'}`;
    }
    case 'append-entries': {
      const previous = `${message.previousIndex}/${message.previousTerm}`;
      const entries = describeEntries(message.entries);
      return `append-entries term ${message.term} after ${previous} ${entries} commit ${message.commitIndex} round ${message.round}`;
    }
    case 'appended':
      return message.success
        ? `appended term ${message.term} match ${message.matchIndex} round ${message.round}`
        : `rejected term ${message.term} after ${message.previousIndex} conflict ${message.conflictIndex}/${message.conflictTerm} round ${message.round}`;
    case 'install-snapshot': {
      const last = `${message.lastIndex}/${message.lastTerm}`;
      const range = `${message.offset}+${message.chunk.length}${message.done ? ' done' : ''}`;
      return `install-snapshot term ${message.term} last ${last} chunk ${range} round ${message.round}`;
    }
    case 'snapshot-received': {
      const state = message.installed ? 'installed' : `received ${message.offset}`;
      return `snapshot-received term ${message.term} last ${message.lastIndex} ${state} round ${message.round}`;
    }
    case 'timeout-now':
      return `timeout-now term ${message.term}`;
    case 'ask-read-index':
    case 'ask-log-end':
      return `${message.type} term ${message.term} ticket ${message.incarnation}.${message.ticket}`;
    case 'read-index':
      return `read-index term ${message.term} ticket ${message.incarnation}.${message.ticket} index ${message.index ?? 'unknown'}`;
    case 'log-end':
      return `log-end term ${message.term} ticket ${message.incarnation}.${message.ticket} last ${message.lastIndex}`;
    default:
      return assertNever(message);
  }
}

export function describeResponse(response: Response): string {
  switch (response.type) {
    case 'not-leader':
      return `ask ${response.leader}`;
    case 'members':
      return `members ${response.members.join(',')}`;
    case 'transferred':
      return `led by ${response.leader}`;
    default:
      return describeResult(response);
  }
}

export function describeStatus(status: Status): string {
  const vote = status.votedFor === null ? '' : ` voted ${status.votedFor}`;
  const leader = status.leader === null ? '' : ` leader ${status.leader}`;
  return `${status.role} term ${status.term}${vote}${leader} commit ${status.commitIndex} log ${describeLog(status.log)}`;
}

function describeResult(result: MachineResult): string {
  switch (result.type) {
    case 'value':
      return `${result.key} is ${JSON.stringify(result.value)}`;
    case 'written':
      return `${result.key} set to ${JSON.stringify(result.value)}`;
    case 'txn':
      return `txn ${JSON.stringify(result.txn)}`;
    case 'sql':
      return `sql ${JSON.stringify(result.results.map(({ rows }) => rows))}`;
    case 'refused':
      return `${result.error}: ${result.why}`;
    default:
      return assertNever(result);
  }
}
