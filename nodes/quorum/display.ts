/** How quorum replication looks in the playground: each node's own copy of a key, and whom it keeps hints for. */
import { call, reply, type Display } from '../kernel/display.ts';
import { displayWords } from '../kernel/displayWords.ts';
import { valueText } from '../kernel/notation.ts';
import { entriesText, keyFields } from '../kernel/shownKeys.ts';
import type { JournalRecord, QuorumProtocol, Timestamp, Version } from './messages.ts';
import { compareTimestamps, describeTimestamp } from './timestamps.ts';

/** Longer than a session, so the digits above it never differ. */
const wallPeriodSeconds = 1000;

function timestampText(timestamp: Timestamp): string {
  return typeof timestamp === 'number'
    ? `@${(timestamp % wallPeriodSeconds).toFixed(3)}s`
    : `v${describeTimestamp(timestamp)}`;
}

function versionText(version: Version | null): string {
  return version === null
    ? valueText(null)
    : `${valueText(version.value)} ${timestampText(version.timestamp)}`;
}

/** A status has only timestamps. The value is unknown if a planted bug kept it out of the journal. */
function storedText(journal: readonly JournalRecord[], key: string, timestamp: Timestamp): string {
  const record = journal.findLast(
    (one) =>
      one.type === 'version' && one.key === key && compareTimestamps(one.version.timestamp, timestamp) === 0,
  );
  return versionText(record?.type === 'version' ? record.version : { value: '?', timestamp });
}

export const display: Display<QuorumProtocol> = {
  node({ nodes }, journal) {
    const stored = new Map<string, Timestamp>();
    const hinted = new Map(nodes.map((node) => [node, new Set<string>()]));
    return {
      update({ changes }) {
        for (const change of changes) {
          if (change.type === 'stored') stored.set(change.key, change.timestamp);
          if (change.type === 'hinted') hinted.get(change.node)?.add(change.key);
          if (change.type === 'delivered') hinted.get(change.node)?.delete(change.key);
        }
      },
      look({ hints }, language) {
        const records = journal();
        const owed = nodes.filter((node) => hinted.get(node)?.size !== 0);
        const named = owed.length > 2 ? `${owed[0]},…` : owed.join();
        const rest = hints === 0 ? {} : { [displayWords(language).hints]: `→ ${named}` };
        return { fields: keyFields(stored, (timestamp, key) => storedText(records, key, timestamp), rest) };
      },
    };
  },
  message(message, { language }) {
    const words = displayWords(language);
    switch (message.type) {
      case 'read':
        return call('control', `${words.read} ${message.key}`);
      case 'version':
        return reply('data', `${message.key}=${versionText(message.version)}`);
      case 'write': {
        const { key, version, standsFor, isHandoff } = message;
        const text = `${key}=${versionText(version)}`;
        if (standsFor !== undefined) return call('data', `${words.hint} ${text} → ${standsFor}`);
        return call('data', `${isHandoff ? words.handoff : words.write} ${text}`);
      }
      case 'written':
        return reply('control', `${words.ack} ${message.key} ${timestampText(message.timestamp)}`);
      case 'compare':
        return call('control', `Merkle, ${words.level} ${message.level}`);
      case 'summaries':
        return reply('control', `Merkle, ${words.keys} #${message.summaries.length}`);
      case 'versions':
        return message.versions.length === 0
          ? call('control', `${words.ask(words.repair)} ${message.wanted.join(', ')}`)
          : call('data', `${words.repair} ${entriesText(message.versions, versionText)}`);
    }
  },
};
