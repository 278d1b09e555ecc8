/**
 * Turns one node's samples into facts, which hold however the samples were taken.
 *
 * - A route without a lock may return fields from before and after an update. Unless the runtime rules that out, a fact
 *   is what two samples, some time apart, agree on.
 * - A commit index may decrease, but what a node has once considered committed stays so.
 * - A node may show a change before it has stored it. Only what it has shown for a while must survive a restart.
 */
import type { NodeId } from '../../base/ids.ts';
import type { RaftState } from '../../contract/trace.ts';
import type { Read } from './readings.ts';
import type { Terms } from './terms.ts';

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
  readonly log: LogFact | undefined;
}

export interface LogFact {
  /** Entries that the node had. */
  readonly terms: Terms;
  /** It had none after this index. */
  readonly end: number;
  /** It has considered at least this many entries committed since it started. */
  readonly committed: number;
}

export type Logged = Fact & { readonly log: LogFact };

/** Longer than an update takes, even if it syncs a file. */
const apartNs = 50e6;
/** How long a change may take to reach the disk. A real machine can stall. */
const settleNs = { atomic: 300e6, torn: 1000e6 };

export class NodeFacts {
  /** The latest fact of the previous lives that the node must have stored. */
  stored: Fact | undefined;
  commitWentBack = false;
  private committed = 0;
  private life: number | undefined;
  private previous: Read | undefined;
  /** Until then, the node's role may be left over from its previous term. */
  private doubtUntilNs = -Infinity;
  /** Facts of this life by the time for which the node had been watched. The first may have settled. */
  private recent: { readonly fact: Fact; readonly watchedNs: number }[] = [];
  private settled: Fact | undefined;
  private readonly showsOnlyStored: boolean;

  constructor(showsOnlyStored = false) {
    this.showsOnlyStored = showsOnlyStored;
  }

  /** Undefined if the sample proves nothing yet. */
  add(sample: Read): Fact | undefined {
    if (sample.life !== this.life) this.restart(sample.life);
    const { previous } = this;
    if (!sample.isAtomic && previous !== undefined && sample.askedNs - previous.timeNs < apartNs)
      return undefined;
    this.previous = sample;
    const partner = sample.isAtomic ? sample : previous;
    if (partner === undefined) return undefined;
    // A program that awaits its disk between adopting a term and stepping down is briefly a leader of that term.
    if (previous?.role === 'leader' && previous.term !== sample.term)
      this.doubtUntilNs = sample.timeNs + settleNs.atomic;
    if (sample.role !== 'leader') this.doubtUntilNs = -Infinity;
    this.noteCommit(partner.commit, sample.commit);
    const agreed = factOf(partner, sample, this.committed);
    const fact = sample.timeNs < this.doubtUntilNs ? { ...agreed, role: undefined } : agreed;
    if (this.showsOnlyStored) this.settled = fact;
    else this.settle(fact, sample.isAtomic ? settleNs.atomic : settleNs.torn);
    return fact;
  }

  private noteCommit(one: number | undefined, other: number | undefined): void {
    if (one === undefined || other === undefined) return;
    this.commitWentBack ||= Math.max(one, other) < this.committed;
    this.committed = Math.max(this.committed, Math.min(one, other));
  }

  private restart(life: number): void {
    this.committed = 0;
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

function factOf(first: Read, second: Read, committed: number): Fact {
  const term = first.term === second.term ? second.term : undefined;
  const agreed = <T>(one: T, other: T): T | undefined =>
    term !== undefined && one === other ? one : undefined;
  return {
    node: second.node,
    life: second.life,
    fromNs: first.askedNs,
    timeNs: second.timeNs,
    term,
    role: agreed(first.role, second.role),
    vote: agreed(first.vote, second.vote),
    log: logOf(first, second, committed),
  };
}

/** Without the commit index, a log that has been compacted cannot be told from one that has lost entries. */
function logOf(first: Read, second: Read, committed: number): LogFact | undefined {
  const [one, other] = [first, second].map(({ terms, commit }) => (commit === undefined ? undefined : terms));
  if (one === undefined || other === undefined) return undefined;
  return { terms: one === other ? one : one.common(other), end: Math.max(one.last, other.last), committed };
}

/** The first of `had` that the log certainly lacks. */
export function firstLost(had: Terms, { terms, end }: LogFact): number | undefined {
  return (
    had.firstDifference(terms) ??
    (end < had.last && had.first <= had.last ? Math.max(end + 1, had.first) : undefined)
  );
}
