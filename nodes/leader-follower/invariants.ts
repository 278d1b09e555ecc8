/**
 * The safety properties, as observers of all nodes in a run. The log properties are shared with other models
 * (nodes/log/safety.ts). An entry is "safe" if it must survive any change of leader. If acknowledgements wait for a
 * majority, every acknowledged write is safe.
 */
import { message } from '../../harness/contract/messages/forModels.ts';
import type { Invariant, Released } from '../kernel/model.ts';
import * as safety from '../log/safety.ts';
import { describeCommand } from '../machines/describe.ts';
import type { Entry, LeaderFollowerProtocol, Status } from './messages.ts';

/** `6/3 put x=1`: index 6, epoch 3. */
function describeEntry({ index, epoch, command }: Entry): string {
  return `${index}/${epoch} ${command.type === 'operation' ? describeCommand(command) : command.type}`;
}

const terms: safety.Terminology<Entry> = {
  term: message('epoch'),
  committed: message('safe'),
  entry: describeEntry,
};

/** Adapts a generic log observer to this model's status. */
function fromLogObserver(observe: safety.Observe<safety.LogStatus<Entry>>): safety.Observe<Released<Status>> {
  return ({ node, incarnation, status: { role, epoch, log, safeIndex } }) =>
    observe({ node, incarnation, isLeader: role === 'leader', term: epoch, log, committedIndex: safeIndex });
}

export const invariants: readonly Invariant<LeaderFollowerProtocol>[] = [
  {
    name: 'one-leader-per-epoch',
    source: 'Ongaro 2014, §3.2 (election safety)',
    meaning: 'at most one node leads in an epoch',
    observer: () => fromLogObserver(safety.oneLeaderPerTerm(terms)),
  },
  {
    name: 'epochs-never-decrease',
    source: 'fencing',
    meaning: 'a node that has promised an epoch never follows an earlier leader, even after a restart',
    observer: () =>
      safety.withPrevious<Released<Status>>(({ node, status: now }, { status: before }) =>
        now.epoch < before.epoch
          ? message('epoch-decreased', { node, before: before.epoch, now: now.epoch })
          : null,
      ),
  },
  {
    name: 'leader-appends-only',
    source: 'Ongaro 2014, §3.2',
    meaning: 'a leader never overwrites or deletes entries in its log',
    observer: () => fromLogObserver(safety.leaderAppendsOnly(terms)),
  },
  {
    name: 'log-matching',
    source: 'Ongaro 2014, §3.2, §3.5',
    meaning: 'if two logs have an entry with the same index and epoch, they are identical up to that entry',
    observer: () => fromLogObserver(safety.logMatching(terms)),
  },
  {
    name: 'safe-entries-survive',
    source: 'Ongaro 2014, §3.2, §3.6.3 (leader completeness)',
    meaning: 'a safe (committed) entry is in the log of every leader of a later epoch',
    isTestedBy: ({ status: now }, { status: before }) =>
      now.role === 'leader' && before.role !== 'leader' && before.safeIndex > 0,
    observer: () => fromLogObserver(safety.leaderHasCommitted(terms)),
  },
  {
    name: 'safe-entries-agree',
    source: 'Ongaro 2014, §3.2 (state machine safety)',
    meaning: 'no two nodes consider different entries safe (committed) at the same index',
    observer: () => fromLogObserver(safety.committedAgree(terms)),
  },
  {
    name: 'safe-entries-stay',
    source: 'safe entries are permanent',
    meaning: "a node's log keeps every entry that is safe (committed) or visible to reads",
    observer: () => {
      const compare = safety.withPrevious<Released<Status>>(({ node, status: now }, { status: before }) => {
        const { safeIndex } = before;
        const isKept =
          safeIndex <= now.log.baseIndex || now.log.termAt(safeIndex) === before.log.termAt(safeIndex);
        return isKept ? null : message('safe-entry-lost', { node, safeIndex });
      });
      return (released) => {
        const { node, status } = released;
        const lost = compare(released);
        if (lost !== null || status.shownIndex <= status.log.lastIndex) return lost;
        return message('reads-past-log', {
          node,
          shownIndex: status.shownIndex,
          lastIndex: status.log.lastIndex,
        });
      };
    },
  },
  {
    name: 'durable-log',
    source: 'acknowledged entries are durable',
    meaning: 'a restart loses no acknowledged entry, unless a later leader has overwritten it',
    isTestedBy: (now, before) => now.incarnation !== before.incarnation && before.status.log.lastIndex > 0,
    observer: () => fromLogObserver(safety.durableLog()),
  },
];
