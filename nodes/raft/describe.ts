/** Formats log entries, messages and states for invariant violations and diagrams, in the terms of the Raft paper. */
import { raftSummary } from '../../harness/contract/state.ts';
import type { Descriptions } from '../../harness/contract/system.ts';
import type { RaftState } from '../../harness/contract/trace.ts';
import { displayWords } from '../kernel/displayWords.ts';
import { entryText } from '../log/display.ts';
import type { LogJson } from '../log/log.ts';
import { describeCommand, describeOperation } from '../machines/describe.ts';
import type { Entry, Message, Role, Status } from './messages.ts';

/** `6/3 put x=1`: index 6, term 3. */
export function describeEntry({ index, term, command }: Entry): string {
  if (command.type === 'members') return `${index}/${term} members ${command.members.join(',')}`;
  return `${index}/${term} ${command.type === 'operation' ? describeCommand(command) : command.type}`;
}

export const describe: Descriptions = {
  message(given, language) {
    const words = displayWords(language);
    const message = given as Message;
    if (message.type === 'request-vote')
      return `${message.preVote ? 'PreVote' : 'RequestVote'}, ${words.term} ${message.term}`;
    if (message.type === 'vote')
      return `${message.preVote ? words.preVote : words.vote} ${message.granted ? words.granted : words.denied}`;
    if (message.type === 'appended')
      return message.success ? `${words.success}, ${words.match} ${message.matchIndex}` : words.rejected;
    if (message.type !== 'append-entries') return undefined;
    const entries = message.entries.map(
      ({ index, command }) =>
        `${index}: ${command.type === 'operation' ? describeOperation(command.operation) : command.type}`,
    );
    return `${entries.length === 0 ? words.heartbeat : `AppendEntries [${entries.join(', ')}]`}, ${words.commit} ${message.commitIndex}`;
  },
  status(given) {
    if (!Object.hasOwn(given as object, 'log')) return undefined;
    const { role, term, log, commitIndex: commit } = given as Status;
    return `${role}, ${raftSummary({ ...termsOf(log.toJSON()), term, commit })}`;
  },
  raft(given) {
    const { role, term, votedFor, log, commitIndex: commit } = given as unknown as StatusJson;
    if (log === undefined) return undefined;
    return {
      role: paperRoleOf(role),
      term,
      votedFor,
      commit,
      ...termsOf(log),
      values: log.lastEntries.map(entryText),
    };
  },
};

/** A proxy's status has no log. */
type StatusJson = Omit<Status, 'log'> & { readonly log?: LogJson<Entry> };

function termsOf({ baseIndex, length, lastEntries }: LogJson<Entry>): Pick<RaftState, 'log' | 'logFrom'> {
  return { log: lastEntries.map(({ term }) => term), logFrom: baseIndex + length - lastEntries.length + 1 };
}

/** A pre-candidate has not started an election: it keeps its term and its vote. */
export function paperRoleOf(role: Role): Exclude<Role, 'pre-candidate'> {
  return role === 'pre-candidate' ? 'follower' : role;
}
