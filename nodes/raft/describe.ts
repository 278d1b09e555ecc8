/** Formats log entries for invariant violations. */
import { assertNever } from '../kernel/assert.ts';
import { describeOperation } from '../machines/describe.ts';
import type { Command, Entry } from './messages.ts';

function describeCommand(command: Command): string {
  switch (command.type) {
    case 'no-op':
      return 'no-op';
    case 'operation': {
      const { operation, serial } = command;
      return describeOperation(operation) + (serial ? ` #${serial.client}/${serial.number}` : '');
    }
    case 'members':
      return `members ${command.members.join(',')}`;
    default:
      return assertNever(command);
  }
}

/** `6/3 put x=1`: index 6, term 3. */
export function describeEntry(entry: Entry): string {
  return `${entry.index}/${entry.term} ${describeCommand(entry.command)}`;
}
