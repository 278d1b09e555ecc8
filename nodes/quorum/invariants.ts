/**
 * The safety properties of quorum replication, as observers of all nodes in a run. Observers see only released
 * changes, so state that is not yet durable does not count. Each costs O(change), or O(keys on the node) after a
 * restart.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import { nodeNumber } from '../../harness/base/ids.ts';
import { message, type Phrase } from '../../harness/contract/messages/forModels.ts';
import type { Invariant, Released } from '../kernel/model.ts';
import type { Change, QuorumProtocol, Status, Timestamp } from './messages.ts';
import { compareTimestamps, describeTimestamp } from './timestamps.ts';

type OfType<T extends Change['type']> = Extract<Change, { type: T }>;

/** Checks every change of one type, and returns the first violation. */
function checkChanges<T extends Change['type']>(
  { status }: Released<Status>,
  type: T,
  check: (change: OfType<T>) => Phrase | null,
): Phrase | null {
  for (const change of status.changes) {
    const found = change.type === type ? check(change as OfType<T>) : null;
    if (found !== null) return found;
  }
  return null;
}

/** The last released timestamp of each key, per node. */
class TimestampsByNode {
  private readonly nodes = new Map<
    NodeId,
    { readonly incarnation: number; readonly keys: Map<string, Timestamp> }
  >();

  /** After a restart, returns the previous incarnation's timestamps and starts afresh. Otherwise returns null. */
  previousIncarnation({ node, incarnation }: Released<Status>): ReadonlyMap<string, Timestamp> | null {
    const before = this.nodes.get(node);
    if (before?.incarnation === incarnation) return null;
    this.nodes.set(node, { incarnation, keys: new Map() });
    return before?.keys ?? null;
  }

  of(node: NodeId): Map<string, Timestamp> {
    return this.nodes.get(node)?.keys ?? new Map<string, Timestamp>();
  }
}

/** Describes the first key that is missing or older than before, or returns null. */
function findLost(
  before: ReadonlyMap<string, Timestamp>,
  now: ReadonlyMap<string, Timestamp>,
  what: (key: string) => Phrase,
): Phrase | null {
  for (const [key, timestamp] of before) {
    const later = now.get(key);
    if (later !== undefined && compareTimestamps(later, timestamp) >= 0) continue;
    const found = later === undefined ? message('nothing') : describeTimestamp(later);
    return message('lost-in-restart', { held: what(key), timestamp: describeTimestamp(timestamp), found });
  }
  return null;
}

/** `hint` is the node that the write is for, a space and the key. */
function describeHint(node: NodeId, hint: string): Phrase {
  const space = hint.indexOf(' ');
  return message('held-hint', { node, owner: hint.slice(0, space), key: hint.slice(space + 1) });
}

export const invariants: readonly Invariant<QuorumProtocol>[] = [
  {
    name: 'replica-forward',
    source: 'ABD 1995, §3: a server adopts larger timestamps only',
    meaning: "a replica's timestamp for a key never decreases, even across restarts",
    observer: () => {
      const known = new TimestampsByNode();
      return (released) => {
        const { node } = released;
        const before = known.previousIncarnation(released);
        const held = known.of(node);
        const wentBack = checkChanges(released, 'stored', ({ key, timestamp }) => {
          const earlier = held.get(key);
          held.set(key, timestamp);
          if (earlier === undefined || compareTimestamps(timestamp, earlier) >= 0) return null;
          return message('timestamp-decreased', {
            node,
            earlier: describeTimestamp(earlier),
            timestamp: describeTimestamp(timestamp),
            key,
          });
        });
        return wentBack ?? (before && findLost(before, held, (key) => message('held-key', { node, key })));
      };
    },
  },
  {
    name: 'unique-timestamps',
    source: 'Lynch & Shvartsman 1997: timestamps are unique, and increase at each writer',
    meaning: "a coordinator's logical timestamps for a key increase, and carry its node number",
    isTestedBy: ({ status }) =>
      status.changes.some(({ type, timestamp }) => type === 'issued' && typeof timestamp !== 'number'),
    observer: () => {
      const latest = new Map<string, Timestamp>();
      return (released) =>
        checkChanges(released, 'issued', ({ key, timestamp }) => {
          // Wall clocks may go backwards.
          if (typeof timestamp === 'number') return null;
          const { node } = released;
          const slot = `${node} ${key}`;
          const earlier = latest.get(slot);
          latest.set(slot, timestamp);
          const isForward = earlier === undefined || compareTimestamps(timestamp, earlier) > 0;
          if (isForward && timestamp[1] === nodeNumber(node)) return null;
          return message('timestamp-reused', {
            node,
            timestamp: describeTimestamp(timestamp),
            key,
            earlier: earlier === undefined ? message('nothing') : describeTimestamp(earlier),
          });
        });
    },
  },
  {
    name: 'promise-kept',
    source: 'ABD 1995, §3: an operation ends once a quorum has its timestamp',
    meaning:
      'with strict quorums, an acknowledged write is durable on a write quorum; with readRepair=sync, so is every value that is read',
    isTestedBy: ({ status }) => status.changes.some(({ type }) => type === 'promised'),
    observer: () => {
      const held = new Map<NodeId, Map<string, Timestamp>>();
      const incarnations = new Map<NodeId, number>();
      return (released) => {
        const { node, incarnation } = released;
        if (incarnations.get(node) !== incarnation) held.set(node, new Map());
        incarnations.set(node, incarnation);
        checkChanges(released, 'stored', ({ key, timestamp }) => {
          held.get(node)?.set(key, timestamp);
          return null;
        });
        return checkChanges(released, 'promised', ({ key, timestamp, replicas, holders }) => {
          const holding = replicas.filter((replica) => {
            const own = held.get(replica)?.get(key);
            return own !== undefined && compareTimestamps(own, timestamp) >= 0;
          });
          if (holding.length >= holders) return null;
          return message('quorum-not-reached', {
            node,
            key,
            timestamp: describeTimestamp(timestamp),
            count: holding.length,
            holders,
          });
        });
      };
    },
  },
  {
    name: 'hints-durable',
    source: 'DeCandia et al. 2007, §4.6: hints are kept in a local database',
    meaning: 'an undelivered hint survives a restart',
    isTestedBy: (now, before) => now.incarnation !== before.incarnation && before.status.hints > 0,
    observer: () => {
      const known = new TimestampsByNode();
      const stored = new Map<string, Timestamp>();
      const isNeeded = ([hint, timestamp]: readonly [string, Timestamp]): boolean =>
        !stored.has(hint) || compareTimestamps(stored.get(hint)!, timestamp) < 0;
      return (released) => {
        const { node } = released;
        const before = known.previousIncarnation(released);
        const kept = known.of(node);
        for (const change of released.status.changes) {
          if (change.type === 'hinted') kept.set(`${change.node} ${change.key}`, change.timestamp);
          else if (change.type === 'delivered') kept.delete(`${change.node} ${change.key}`);
          else if (change.type === 'stored') stored.set(`${node} ${change.key}`, change.timestamp);
        }
        if (before === null) return null;
        // A compaction may have dropped a delivered hint, in a step that was durable but not yet released at the crash.
        return findLost(new Map([...before].filter(isNeeded)), kept, (hint) => describeHint(node, hint));
      };
    },
  },
];
