/** How Raft looks in the playground. */
import { call, reply, type Display } from '../kernel/display.ts';
import { displayWords } from '../kernel/displayWords.ts';
import { AppliedValues } from '../log/appliedValues.ts';
import { lastTermsOf, logEntriesText, readMessageLook } from '../log/display.ts';
import { rulesOf } from './bugs.ts';
import { describe, paperRoleOf } from './describe.ts';
import type { RaftProtocol } from './messages.ts';
import { parseOptions } from './options.ts';

export const display: Display<RaftProtocol> = {
  electionTimer: 'election',
  node({ options, bug }, journal) {
    const { sessionLimit } = parseOptions(options);
    const { deduplicates } = rulesOf(bug);
    const values = new AppliedValues({ journal, sessionLimit, deduplicates, rollsBack: false });
    return {
      update: ({ log, appliedIndex }) => values.update(log, appliedIndex),
      look: ({ role, term, votedFor, commitIndex, log }) => ({
        raft: { role: paperRoleOf(role), term, votedFor, commit: commitIndex, ...lastTermsOf(log) },
        fields: values.fields,
      }),
    };
  },
  message(message, { language }) {
    const words = displayWords(language);
    const described = describe.message?.(message, language) ?? message.type;
    switch (message.type) {
      case 'request-vote':
        return call('election', described);
      case 'vote':
        return reply('election', described);
      case 'timeout-now':
        return call('election', 'TimeoutNow');
      case 'append-entries':
        // The description of even one entry may be too long.
        return message.entries.length === 0
          ? call('control', described)
          : call('data', `AppendEntries ${logEntriesText(message.entries)}`);
      case 'appended':
        return reply('control', described);
      case 'install-snapshot':
        return call('data', `InstallSnapshot ≤ ${message.lastIndex}`);
      case 'snapshot-received':
        return reply(
          'control',
          message.installed
            ? `${words.installed} ≤ ${message.lastIndex}`
            : `${words.offset} ${message.offset}`,
        );
      default:
        return readMessageLook(message);
    }
  },
};
