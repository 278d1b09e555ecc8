/** Finds the messages that arrived after one that was sent later on their link. */
import type { MessageRecord } from '../../contract/messageRecord.ts';

/** TCP restores the order within a connection, so only a message from outside it counts. O(messages). */
export function overtakenAmong(messages: readonly MessageRecord[]): ReadonlySet<MessageRecord> {
  const overtaken = new Set<MessageRecord>();
  /** By link: the arrival that was sent last, and the last one from outside its connection. */
  const newest = new Map<string, readonly MessageRecord[]>();
  for (const record of messages) {
    if (record.fate !== 'arrived') continue;
    const link = `${record.from} ${record.to}`;
    const earlier = newest.get(link) ?? [];
    if (earlier.some((one) => one.sentNs > record.sentNs && areIndependent(one, record)))
      overtaken.add(record);
    const [first, ...others] = [...earlier, record].sort((a, b) => b.sentNs - a.sentNs);
    const second = others.find((one) => areIndependent(one, first!));
    newest.set(
      link,
      [first, second].filter((one) => one !== undefined),
    );
  }
  return overtaken;
}

function areIndependent(one: MessageRecord, other: MessageRecord): boolean {
  return one.connection === undefined || one.connection !== other.connection;
}
