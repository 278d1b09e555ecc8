/**
 * Raft's safety properties (Figure 3.2 of the thesis, and supporting invariants), as observers of all nodes in a run.
 * The log properties are shared with other models (nodes/log/safety.ts); those about votes and restarts are defined
 * here.
 */
import { message } from '../../harness/contract/messages/forModels.ts';
import type { Invariant, Released } from '../kernel/model.ts';
import * as safety from '../log/safety.ts';
import { describeEntry } from './describe.ts';
import type { Entry, RaftProtocol, Status } from './messages.ts';

const terms: safety.Terminology<Entry> = {
  term: message('term'),
  committed: message('committed'),
  entry: describeEntry,
};

/** Adapts a generic log observer to Raft's status. */
function fromLogObserver(observe: safety.Observe<safety.LogStatus<Entry>>): safety.Observe<Released<Status>> {
  return ({ node, incarnation, status: { role, term, log, commitIndex } }) =>
    observe({ node, incarnation, isLeader: role === 'leader', term, log, committedIndex: commitIndex });
}

export const invariants: readonly Invariant<RaftProtocol>[] = [
  {
    name: 'election-safety',
    source: 'Ongaro §3.2, §3.4',
    meaning: 'at most one leader is elected in a term',
    observer: () => fromLogObserver(safety.oneLeaderPerTerm(terms)),
  },
  {
    name: 'leader-append-only',
    source: 'Ongaro §3.2, §3.5',
    meaning: 'a leader never overwrites or deletes entries in its log',
    observer: () => fromLogObserver(safety.leaderAppendsOnly(terms)),
  },
  {
    name: 'log-matching',
    source: 'Ongaro §3.2, §3.5',
    meaning: 'if two logs have an entry with the same index and term, they are identical up to that entry',
    observer: () => fromLogObserver(safety.logMatching(terms)),
  },
  {
    name: 'leader-completeness',
    source: 'Ongaro §3.2, §3.6.3',
    meaning: 'a committed entry is in the log of every leader of a later term',
    isTestedBy: ({ status: now }, { status: before }) =>
      now.role === 'leader' && before.role !== 'leader' && before.commitIndex > 0,
    observer: () => fromLogObserver(safety.leaderHasCommitted(terms)),
  },
  {
    name: 'state-machine-safety',
    source: 'Ongaro §3.2, §3.6.3',
    meaning: 'no two nodes commit different entries at the same index',
    observer: () => fromLogObserver(safety.committedAgree(terms)),
  },
  {
    name: 'monotonic-commit',
    source: 'Ongaro §3.5, §3.6',
    meaning:
      'the commit index stays within the log, and decreases only when a restart resets it to the last persisted value',
    observer: () => {
      const compare = safety.withPrevious<Released<Status>>((current, previous) => {
        const [now, before] = [current.status, previous.status];
        const isSameIncarnation = current.incarnation === previous.incarnation;
        const bound = isSameIncarnation ? before.commitIndex : before.journaledCommitIndex;
        if (now.commitIndex >= bound) return null;
        const when = isSameIncarnation ? '' : message('across-restart');
        return message('commit-went-back', { node: current.node, bound, commitIndex: now.commitIndex, when });
      });
      return (released) => {
        const { node, status } = released;
        const { commitIndex, log } = status;
        const wentBack = compare(released);
        if (wentBack !== null || commitIndex <= log.lastIndex) return wentBack;
        return message('commit-past-log', { node, commitIndex, lastIndex: log.lastIndex });
      };
    },
  },
  {
    name: 'one-vote-per-term',
    source: 'Ongaro §3.4, §3.8',
    meaning: 'a node votes at most once per term, and its term and vote survive a restart',
    observer: () =>
      safety.withPrevious<Released<Status>>(({ node, status: now }, { status: before }) => {
        if (now.term < before.term)
          return message('term-decreased', { node, bound: before.term, term: now.term, when: '' });
        if (now.term > before.term || before.votedFor === null || now.votedFor === before.votedFor)
          return null;
        const later =
          now.votedFor === null ? message('forgot-vote') : message('then-voted', { votedFor: now.votedFor });
        return message('vote-changed', { node, votedFor: before.votedFor, term: now.term, later });
      }),
  },
  {
    name: 'durable-log',
    source: 'Ongaro §3.8',
    meaning: 'a restart loses no acknowledged entry, unless a later leader has overwritten it',
    isTestedBy: (now, before) => now.incarnation !== before.incarnation && before.status.log.lastIndex > 0,
    observer: () => fromLogObserver(safety.durableLog()),
  },
];
