/** How leader–follower replication looks in the playground. */
import { call, reply, type Display } from '../kernel/display.ts';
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
  message(message) {
    switch (message.type) {
      case 'append':
        return message.entries.length === 0
          ? call('control', `heartbeat, commit ${message.safeIndex}`)
          : call('data', `append ${logEntriesText(message.entries)}`);
      case 'install':
        return call('data', `snapshot ≤ ${message.snapshot.index}`);
      case 'confirmed':
        return reply('control', `ack, match ${message.matchIndex}`);
      case 'mismatch':
        return reply('control', `mismatch, index ${message.previousIndex}`);
      case 'fenced':
        return reply('election', `fenced, epoch ${message.epoch}`);
      case 'ask':
        return call('election', `${message.binding ? 'promise' : 'failover'}? epoch ${message.epoch}`);
      case 'promise': {
        const { binding, epoch, end } = message;
        return reply(
          'election',
          binding ? `promise, epoch ${epoch}, index ${end.lastIndex}` : `failover ✓ epoch ${epoch}`,
        );
      }
      case 'lead':
        return call('election', `lead, epoch ${message.epoch}`);
      default:
        return readMessageLook(message);
    }
  },
};
