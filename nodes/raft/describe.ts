/** Formats log entries, messages and states for invariant violations and diagrams, in the terms of the Raft paper. */
import type { Descriptions } from '../../harness/contract/system.ts';
import { describeCommand, describeOperation } from '../machines/describe.ts';
import type { Entry, Message, Status } from './messages.ts';

/** `6/3 put x=1`: index 6, term 3. */
export function describeEntry({ index, term, command }: Entry): string {
  if (command.type === 'members') return `${index}/${term} members ${command.members.join(',')}`;
  return `${index}/${term} ${command.type === 'operation' ? describeCommand(command) : command.type}`;
}

/** The log is shown as the terms of its last entries, as in the paper's figures. */
const termsShown = 5;

export const describe: Descriptions = {
  message(given) {
    const message = given as Message;
    if (message.type === 'request-vote')
      return `${message.preVote ? 'PreVote' : 'RequestVote'}, term ${message.term}`;
    if (message.type === 'vote')
      return `${message.preVote ? 'pre-vote' : 'vote'} ${message.granted ? 'granted' : 'denied'}`;
    if (message.type === 'appended')
      return message.success ? `success, match ${message.matchIndex}` : 'rejected';
    if (message.type !== 'append-entries') return undefined;
    const entries = message.entries.map(
      ({ index, command }) =>
        `${index}: ${command.type === 'operation' ? describeOperation(command.operation) : command.type}`,
    );
    return `${entries.length === 0 ? 'heartbeat' : `AppendEntries [${entries.join(', ')}]`}, commit ${message.commitIndex}`;
  },
  status(given) {
    const { role, term, log, commitIndex } = given as Partial<Status>;
    if (log === undefined) return undefined;
    const terms = log.entries.slice(-termsShown).map((entry) => entry.term);
    const earlier = log.lastIndex > terms.length ? ['…'] : [];
    return `${role}, term ${term}, log [${[...earlier, ...terms].join(' ')}], commit ${commitIndex}`;
  },
};
