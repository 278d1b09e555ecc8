/** Formats log entries for invariant violations. */
import { describeCommand } from '../machines/describe.ts';
import type { Entry } from './messages.ts';

/** `6/3 put x=1`: index 6, term 3. */
export function describeEntry({ index, term, command }: Entry): string {
  if (command.type === 'members') return `${index}/${term} members ${command.members.join(',')}`;
  return `${index}/${term} ${command.type === 'operation' ? describeCommand(command) : command.type}`;
}
