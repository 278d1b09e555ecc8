/** How leader–follower replication looks in the playground. */
import { call, reply, type Display } from '../kernel/display.ts';
import { displayWords } from '../kernel/displayWords.ts';
import { AppliedValues } from '../log/appliedValues.ts';
import { lastTermsOf, logEntriesText, readMessageLook } from '../log/display.ts';
import type { LeaderFollowerProtocol } from './messages.ts';
import { parseOptions } from './options.ts';

export const display: Display<LeaderFollowerProtocol> = {
  electionTimer: 'silence',
  node({ options }, journal) {
    const { sessionLimit } = parseOptions(options);
    const values = new AppliedValues({ journal, sessionLimit, deduplicates: true, rollsBack: true });
    return {
      update: ({ log, shownIndex }) => values.update(log, Math.min(shownIndex, log.lastIndex)),
      look: ({ role, epoch, safeIndex, log }) => ({
        // An entry that reads can see is not committed while a failover may still lose it.
        raft: {
          role: role === 'asking' ? 'candidate' : role,
          term: epoch,
          commit: safeIndex,
          ...lastTermsOf(log),
        },
        termName: 'epoch',
        fields: values.fields,
      }),
    };
  },
  message(message, { language }) {
    const words = displayWords(language);
    switch (message.type) {
      case 'append':
        return message.entries.length === 0
          ? call('control', `${words.heartbeat}, ${words.commit} ${message.safeIndex}`)
          : call('data', `${words.append} ${logEntriesText(message.entries)}`);
      case 'install':
        return call('data', `${words.snapshot} ≤ ${message.snapshot.index}`);
      case 'confirmed':
        return reply('control', `${words.ack}, ${words.match} ${message.matchIndex}`);
      case 'mismatch':
        return reply('control', `${words.mismatch}, ${words.index} ${message.previousIndex}`);
      case 'fenced':
        return reply('election', `${words.fenced}, ${words.epoch} ${message.epoch}`);
      case 'ask':
        return call(
          'election',
          `${words.ask(message.binding ? words.promise : words.failover)} ${words.epoch} ${message.epoch}`,
        );
      case 'promise': {
        const { binding, epoch, end } = message;
        return reply(
          'election',
          binding
            ? `${words.promise}, ${words.epoch} ${epoch}, ${words.index} ${end.lastIndex}`
            : `${words.failover} ✓ ${words.epoch} ${epoch}`,
        );
      }
      case 'lead':
        return call('election', `${words.lead}, ${words.epoch} ${message.epoch}`);
      default:
        return readMessageLook(message);
    }
  },
};
