/**
 * Turns one node's samples into facts, which hold however the samples were taken.
 *
 * - Unless the state is atomic, its fields may be from different moments. A fact is then what two samples agree on.
 * - Its log may then also be any earlier one of the node. But a log with an entry of the node's term is a prefix of that
 *   term's leader's, so the commit index applies to it.
 * - A commit index may decrease, but what a node has once considered committed stays so.
 * - A node may show a change before it has stored it. Only what it has shown for a while must survive a restart.
 */
import type { NodeId } from '../../base/ids.ts';
import type { RaftState } from '../../contract/trace.ts';
import type { Terms } from './terms.ts';

export interface Sample {
  readonly node: NodeId;
  readonly life: number;
  /** Its fields were read between these times. */
  readonly askedNs: number;
  readonly timeNs: number;
  readonly role: RaftState['role'];
  readonly term: number | undefined;
  readonly vote: string | null | undefined;
  readonly commit: number | undefined;
  readonly terms: Terms | undefined;
}

export interface Fact {
  readonly node: NodeId;
  readonly life: number;
  /** It held at some moment between these times. */
  readonly fromNs: number;
  readonly timeNs: number;
  readonly term: number | undefined;
  /** The term in the later sample. One field cannot be torn. */
  readonly latestTerm: number | undefined;
  /** These two are known only with the term. */
  readonly role: RaftState['role'];
  readonly vote: string | null | undefined;
  readonly log: LogFact | undefined;
}

export interface LogFact {
  /** Entries that the node had. */
  readonly terms: Terms;
  /** That log had none after this index. */
  readonly end: number;
  /** The node has considered at least this many entries of that log committed since it started. */
  readonly committed: number;
  /** The node had that log in the fact's term, and not only before. */
  readonly isCurrent: boolean;
}

export type Logged = Fact & { readonly log: LogFact };

export interface Trust {
  /** All fields of a sample are from one moment. */
  readonly isAtomic: boolean;
  /** How long a change may take to reach the disk. */
  readonly settleNs: number;
}

/** Longer than an update takes, even if it syncs a file. */
const apartNs = 50e6;
/** How long a leader may await its disk between adopting a term and stepping down. */
const stepDownNs = 300e6;

/** A sample, and for how long the node had been watched by then. */
interface Watched {
  readonly sample: Sample;
  readonly watchedNs: number;
}

export class NodeFacts {
  /** The latest fact of the previous lives that the node must have stored. */
  stored: Fact | undefined;
  /** The latest fact of this life since which the node has had time to store a change, or to show one. */
  settled: Fact | undefined;
  commitWentBack = false;
  private readonly trust: Trust;
  private life: number | undefined;
  private highestCommit = 0;
  /** The highest index that was committed in a current log, and the term in which that was last so. */
  private confirmed = 0;
  private confirmedInTerm: number | undefined;
  /** The highest of those indexes that has come before the start of a log. */
  private compacted = 0;
  /** The samples of this life, from the latest one's partner on. */
  private recent: Watched[] = [];
  /** Until then, the node's role may be left over from its previous term. */
  private doubtUntilNs = -Infinity;
  private unsettled: { readonly fact: Fact; readonly watchedNs: number }[] = [];

  constructor(trust: Trust) {
    this.trust = trust;
  }

  /** Undefined if the sample proves nothing yet. */
  add(sample: Sample): Fact | undefined {
    if (sample.life !== this.life) this.restart(sample.life);
    const { watchedNs } = this.watch(sample);
    const partner = this.partnerOf(sample);
    if (partner === undefined) return undefined;
    const fact = this.factOf(partner.sample, sample);
    this.unsettled.push({ fact, watchedNs: partner.watchedNs });
    while ((this.unsettled[0]?.watchedNs ?? Infinity) <= watchedNs - this.trust.settleNs)
      this.settled = this.unsettled.shift()?.fact;
    return fact;
  }

  private restart(life: number): void {
    this.life = life;
    this.highestCommit = this.confirmed = this.compacted = 0;
    this.stored = this.settled ?? this.stored;
    this.settled = undefined;
    this.recent = [];
    this.unsettled = [];
  }

  private watch(sample: Sample): Watched {
    const previous = this.recent.at(-1);
    if (previous?.sample.role === 'leader' && previous.sample.term !== sample.term)
      this.doubtUntilNs = sample.timeNs + stepDownNs;
    if (sample.role !== 'leader') this.doubtUntilNs = -Infinity;
    // A long gap counts for little, because the node may have been paused.
    const gapNs = Math.min(sample.timeNs - (previous?.sample ?? sample).timeNs, this.trust.settleNs / 3);
    const watched = { sample, watchedNs: (previous?.watchedNs ?? 0) + gapNs };
    this.recent.push(watched);
    return watched;
  }

  /** The latest sample that is far enough from this one. An atomic sample is its own partner. */
  private partnerOf({ askedNs }: Sample): Watched | undefined {
    const at = this.recent.findLastIndex(
      ({ sample }) => this.trust.isAtomic || askedNs - sample.timeNs >= apartNs,
    );
    if (at < 0) return undefined;
    this.recent = this.recent.slice(at);
    return this.recent[0];
  }

  private factOf(first: Sample, second: Sample): Fact {
    const term = first.term === second.term ? second.term : undefined;
    const agreed = <T>(one: T, other: T): T | undefined =>
      term !== undefined && one === other ? one : undefined;
    return {
      node: second.node,
      life: second.life,
      fromNs: first.askedNs,
      timeNs: second.timeNs,
      term,
      latestTerm: second.term,
      role: second.timeNs < this.doubtUntilNs ? undefined : agreed(first.role, second.role),
      vote: agreed(first.vote, second.vote),
      log: this.logOf(first, second, term),
    };
  }

  /** Without the commit index, a log that has been compacted cannot be told from one that has lost entries. */
  private logOf(first: Sample, second: Sample, term: number | undefined): LogFact | undefined {
    if (first.commit === undefined || second.commit === undefined) return undefined;
    this.commitWentBack ||= Math.max(first.commit, second.commit) < this.highestCommit;
    this.highestCommit = Math.max(this.highestCommit, Math.min(first.commit, second.commit));
    const [one, other] = [first.terms, second.terms];
    // `logFrom` may be from another moment than `log`.
    if (one === undefined || other === undefined || one.first !== other.first) return undefined;
    if (this.trust.isAtomic)
      return { terms: one, end: one.last, committed: this.highestCommit, isCurrent: true };
    const terms = one.common(other);
    const isCurrent = term !== undefined && terms.at(terms.last) === term;
    const committed = this.committedIn(terms, term, isCurrent);
    return { terms, end: Math.max(one.last, other.last), committed, isCurrent };
  }

  /** How many entries are committed in a log that may lag. */
  private committedIn(terms: Terms, term: number | undefined, isCurrent: boolean): number {
    const isSameTerm = term !== undefined && term === this.confirmedInTerm;
    // A view may omit the last few entries, so a later leader can shorten it to less than is committed.
    const kept = isSameTerm ? this.confirmed : Math.min(this.confirmed, terms.last);
    if (isCurrent) {
      this.confirmed = Math.max(kept, Math.min(this.highestCommit, terms.last));
      this.confirmedInTerm = term;
    }
    this.compacted = Math.max(this.compacted, Math.min(this.confirmed, terms.first - 1));
    return Math.max(this.compacted, isCurrent ? this.confirmed : kept);
  }
}

/** The first of `had` that the log certainly lacks. */
export function firstLost(had: Terms, { terms, end }: LogFact): number | undefined {
  return (
    had.firstDifference(terms) ??
    (end < had.last && had.first <= had.last ? Math.max(end + 1, had.first) : undefined)
  );
}
