/**
 * Turns one node's samples into facts, which hold however the samples were taken.
 *
 * - A route without a lock may return fields from before and after an update. Unless the runtime rules that out, a fact
 *   is what two samples, some time apart, agree on.
 * - A node may show a change before it has stored it. Only what it has shown for a while must survive a restart.
 */
import type { NodeId } from '../../base/ids.ts';
import type { RaftReading } from '../../contract/state.ts';
import type { RaftState } from '../../contract/trace.ts';
import { Terms } from './terms.ts';

export interface RaftSample extends RaftReading {
  readonly node: NodeId;
  readonly life: number;
  readonly askedNs: number;
  readonly timeNs: number;
  readonly isAtomic: boolean;
}

export interface Fact {
  readonly node: NodeId;
  readonly life: number;
  /** It held at some moment between these times. */
  readonly fromNs: number;
  readonly timeNs: number;
  readonly term: number | undefined;
  /** These two are known only with the term. */
  readonly role: RaftState['role'];
  readonly vote: string | null | undefined;
  /** Bounds on the commit index, as the node counts it. */
  readonly commit: { readonly min: number; readonly max: number } | undefined;
  readonly log: LogFact | undefined;
}

export interface LogFact {
  /** Entries that the node had. */
  readonly terms: Terms;
  /** It had none after this index. */
  readonly end: number;
  /** It considered at least this many entries committed. */
  readonly committed: number;
}

/** Longer than an update takes, even if it syncs a file. */
const apartNs = 50e6;
/** How long a change may take to reach the disk. A real machine can stall. */
const settleNs = { atomic: 300e6, torn: 1000e6 };

export class NodeFacts {
  /** The latest fact of the previous lives that the node must have stored. */
  stored: Fact | undefined;
  private life: number | undefined;
  private previous: RaftSample | undefined;
  /** Until then, the node's role may be left over from its previous term. */
  private doubtUntilNs = -Infinity;
  /** Facts of this life by the time for which the node had been watched. The first may have settled. */
  private recent: { readonly fact: Fact; readonly watchedNs: number }[] = [];
  private settled: Fact | undefined;

  /** Undefined if the sample proves nothing yet. */
  add(sample: RaftSample): Fact | undefined {
    if (sample.life !== this.life) this.restart(sample.life);
    const { previous } = this;
    if (!sample.isAtomic && previous !== undefined && sample.askedNs - previous.timeNs < apartNs)
      return undefined;
    this.previous = sample;
    const partner = sample.isAtomic ? sample : previous;
    if (partner === undefined) return undefined;
    // A program that awaits its disk between adopting a term and stepping down is briefly a leader of that term.
    if (previous?.raft.role === 'leader' && previous.raft.term !== sample.raft.term)
      this.doubtUntilNs = sample.timeNs + settleNs.atomic;
    if (sample.raft.role !== 'leader') this.doubtUntilNs = -Infinity;
    const agreed = factOf(partner, sample);
    const fact = sample.timeNs < this.doubtUntilNs ? { ...agreed, role: undefined } : agreed;
    this.settle(fact, sample.isAtomic ? settleNs.atomic : settleNs.torn);
    return fact;
  }

  private restart(life: number): void {
    this.life = life;
    this.stored = this.settled ?? this.stored;
    this.previous = this.settled = undefined;
    this.recent = [];
  }

  /** A long gap counts for little, because the node may have been paused. */
  private settle(fact: Fact, neededNs: number): void {
    const last = this.recent.at(-1);
    const watchedNs = last ? last.watchedNs + Math.min(fact.timeNs - last.fact.timeNs, neededNs / 3) : 0;
    this.recent.push({ fact, watchedNs });
    while ((this.recent[0]?.watchedNs ?? Infinity) <= watchedNs - neededNs)
      this.settled = this.recent.shift()?.fact;
  }
}

function factOf(first: RaftSample, second: RaftSample): Fact {
  const [a, b] = [first.raft, second.raft];
  const term = a.term === b.term ? b.term : undefined;
  const agreed = <T>(one: T, other: T): T | undefined =>
    term !== undefined && one === other ? one : undefined;
  const vote = agreed(a.votedFor, b.votedFor);
  const [one, other] = [logOf(first), first === second ? undefined : logOf(second)];
  return {
    ...{ node: second.node, life: second.life, fromNs: first.askedNs, timeNs: second.timeNs, term },
    role: agreed(a.role, b.role),
    vote: typeof vote === 'number' ? String(vote) : vote,
    commit:
      a.commit === undefined || b.commit === undefined
        ? undefined
        : { min: Math.min(a.commit, b.commit), max: Math.max(a.commit, b.commit) },
    log: first === second ? one : one && other && commonLog(one, other),
  };
}

/** Without the commit index, a log that has been compacted cannot be told from one that has lost entries. */
function logOf({ raft: { log, logFrom = 1, commit }, hasPlaceholder }: RaftSample): LogFact | undefined {
  if (log === undefined || commit === undefined) return undefined;
  const terms = Terms.of(log, logFrom);
  // A commit index that counts from 0 is an underestimate, which is safe. One that counts a placeholder is not.
  return { terms, end: terms.last, committed: Math.max(0, commit - (hasPlaceholder === true ? 1 : 0)) };
}

function commonLog(one: LogFact, other: LogFact): LogFact {
  return {
    terms: one.terms.common(other.terms),
    end: Math.max(one.end, other.end),
    committed: Math.min(one.committed, other.committed),
  };
}
