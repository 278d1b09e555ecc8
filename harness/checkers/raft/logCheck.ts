/** Raft's invariants on logs, as far as samples of their terms prove them. */
import type { NodeId } from '../../base/ids.ts';
import { listOf, message, type Phrase } from '../../contract/messages/index.ts';
import { firstLost, type Fact, type Logged } from './facts.ts';
import { Findings, type Check, type Finding, type InvariantName } from './finding.ts';
import type { Terms } from './terms.ts';

interface CommittedPrefix {
  readonly terms: Terms;
  readonly fact: Fact;
}

/** Where the entries of a term start in some log, and how far they reach. */
interface Start {
  readonly first: number;
  readonly last: number;
  /** The term of the entry before them. */
  readonly after: number;
  readonly fact: Fact;
}

/** A correct program has one start for each term. */
const startsMax = 8;

export class LogCheck implements Check {
  private readonly seen = new Set<InvariantName>();
  private readonly found = new Findings();
  private highestCommitted = 0;
  private readonly latest = new Map<NodeId, Logged>();
  private readonly starts = new Map<number, Start[]>();
  /** By term: each fact that had a later entry of it than all before. */
  private readonly records = new Map<number, { readonly last: number; readonly fact: Fact }[]>();
  /** Each node's longest committed prefix. */
  private readonly prefixes = new Map<NodeId, CommittedPrefix>();
  /** By term: the last entry that a node in that term considered committed, and the first log of its leader. */
  private readonly commits = new Map<number, { index: number; term: number; fact: Fact }>();
  private readonly leaders = new Map<number, Logged>();
  private readonly isAtomic: boolean;

  constructor(isAtomic: boolean) {
    this.isAtomic = isAtomic;
  }

  get checked(): ReadonlySet<InvariantName> {
    const hasLaterLeader = Math.max(...this.leaders.keys()) > Math.min(...this.commits.keys());
    return hasLaterLeader ? new Set([...this.seen, 'leader-completeness']) : this.seen;
  }

  add(given: Fact, stored: Fact | undefined, settled: Fact | undefined): void {
    if (given.log === undefined) return;
    const fact = given as Logged;
    const { node, life, log } = fact;
    const before = this.latest.get(node);
    if (before === undefined || !isPartOf(fact, before)) this.latest.set(node, fact);
    this.highestCommitted = Math.max(this.highestCommitted, log.committed);
    if (this.isAtomic) this.seen.add('monotonic-commit');
    if (log.end < log.committed)
      this.found.add(
        'monotonic-commit',
        [fact],
        message('committed-past-log', { node, committed: log.committed, end: log.end }),
      );
    if (before?.life === life) {
      this.checkAppendOnly(before, fact);
      this.checkOwnTerm(before, fact, '');
    } else if (stored?.log !== undefined) {
      this.checkRestart(stored as Logged, before!, fact);
    }
    this.checkMatching(fact);
    if (this.isAtomic) this.checkOrigin(fact, settled);
    this.checkCommitted(fact);
    this.noteLeadership(fact);
  }

  findings(): readonly Finding[] {
    return [...this.found.all, ...this.incompleteLeaders()];
  }

  private checkAppendOnly(before: Logged, fact: Logged): void {
    if (fact.role !== 'leader' || before.role !== 'leader' || before.term !== fact.term) return;
    if (!before.log.isCurrent) return;
    this.seen.add('leader-append-only');
    const index = firstLost(before.log.terms, fact.log);
    if (index === undefined) return;
    this.found.add(
      'leader-append-only',
      [before, fact],
      message('raft-leader-overwrote', { node: fact.node, term: fact.term!, index }),
    );
  }

  private checkRestart(stored: Logged, before: Logged, fact: Logged): void {
    if (this.isAtomic && stored.log.committed > 0 && this.isUnrepaired(before, fact))
      this.seen.add('durable-log');
    // A log that lags may not show all that the node has loaded.
    const loaded = this.isAtomic ? fact : { ...fact, log: { ...fact.log, end: Infinity } };
    this.checkDurable(stored, loaded);
    this.checkOwnTerm(stored, loaded, message('across-restart'));
  }

  /** A leader that had replaced lost entries would also have brought the restarted node's commit index up to date. */
  private isUnrepaired(before: Logged, { log: { committed } }: Logged): boolean {
    return committed < this.highestCommitted && committed <= before.log.committed;
  }

  /** A later leader may have overwritten any entry that was not committed. */
  private checkDurable(stored: Logged, fact: Logged): void {
    const index = firstLost(stored.log.terms.between(1, stored.log.committed), fact.log);
    if (index === undefined) return;
    this.found.add(
      'durable-log',
      [stored, fact],
      message('committed-entry-lost', { node: fact.node, index }),
    );
  }

  /** A follower has acknowledged what its leader sent, and only a later leader can overwrite that. */
  private checkOwnTerm(before: Logged, fact: Logged, when: Phrase): void {
    const { role, term, log } = before;
    if (role !== 'follower' || fact.term !== term || log.terms.runs.at(-1)?.term !== term) return;
    const index = firstLost(log.terms, fact.log);
    if (index === undefined) return;
    this.found.add(
      'durable-log',
      [before, fact],
      message('entry-lost', { node: fact.node, index, when, term: term! }),
    );
  }

  /** Logs that share an entry of some term have that term's first entry at the same index, after the same term. */
  private checkMatching(fact: Logged): void {
    this.seen.add('log-matching');
    const { runs } = fact.log.terms;
    for (const [at, { first, last, term }] of runs.entries()) {
      const after = first === 1 ? 0 : runs[at - 1]?.term;
      if (after === undefined) continue;
      const starts = this.starts.get(term) ?? [];
      const same = starts.find((start) => start.first === first && start.after === after);
      if (same !== undefined && same.last >= last) continue;
      const others = starts.filter((start) => start !== same).slice(0, startsMax);
      this.starts.set(term, [...others, { first, last, after, fact }]);
      const other = others.find((start) => start.first <= last && first <= start.last);
      if (other === undefined) continue;
      const who =
        other.fact.node === fact.node
          ? message('two-logs', { node: fact.node })
          : listOf([other.fact.node, fact.node], 'and');
      this.found.add(
        'log-matching',
        [other.fact, fact],
        message('logs-differ-before', { who, term, index: Math.max(first, other.first) }),
      );
    }
  }

  /**
   * Only the leader of a term makes its entries, and it keeps them while it leads. It may send one before it stores and shows it,
   * so it has to lack the entry for as long as that takes. A log that lags could lack it for any time.
   */
  private checkOrigin(fact: Logged, settled: Fact | undefined): void {
    for (const { term, last } of fact.log.terms.runs) {
      const records = this.records.get(term) ?? [];
      if (last > (records.at(-1)?.last ?? 0)) records.push({ last, fact });
      this.records.set(term, records);
    }
    const { node, role, term, log } = fact;
    if (role !== 'leader' || term === undefined || settled?.role !== 'leader' || settled.term !== term)
      return;
    const records = this.records.get(term) ?? [];
    const beyond = records[records.findLastIndex(({ last }) => last <= log.end) + 1];
    if (beyond === undefined || beyond.fact.node === node || beyond.fact.timeNs >= settled.fromNs) return;
    this.found.add(
      'log-matching',
      [beyond.fact, fact],
      message('entry-without-leader', {
        node: beyond.fact.node,
        term,
        index: beyond.last,
        leader: node,
        end: log.end,
      }),
    );
  }

  private checkCommitted(fact: Logged): void {
    if (fact.log.isCurrent) this.seen.add('state-machine-safety');
    const terms = fact.log.terms.between(1, fact.log.committed);
    for (const other of this.prefixes.values()) {
      const index = other.terms.firstDifference(terms);
      if (index === undefined) continue;
      this.found.add(
        'state-machine-safety',
        [other.fact, fact],
        message('commits-differ', {
          node: other.fact.node,
          term: other.terms.at(index)!,
          index,
          otherNode: fact.node,
          otherTerm: terms.at(index)!,
        }),
      );
    }
    if (terms.last > (this.prefixes.get(fact.node)?.terms.last ?? 0))
      this.prefixes.set(fact.node, { terms, fact });
  }

  private noteLeadership(fact: Logged): void {
    const { term, role, log } = fact;
    if (term === undefined) return;
    if (role === 'leader' && log.isCurrent && !this.leaders.has(term)) this.leaders.set(term, fact);
    const index = Math.min(log.committed, log.terms.last);
    const entryTerm = log.terms.at(index);
    if (entryTerm !== undefined && index > (this.commits.get(term)?.index ?? 0))
      this.commits.set(term, { index, term: entryTerm, fact });
  }

  private incompleteLeaders(): readonly Finding[] {
    const found = new Findings();
    for (const [ledIn, leader] of this.leaders)
      for (const [since, { index, term, fact }] of this.commits) {
        const { end, terms } = leader.log;
        if (since >= ledIn || (index <= end && (terms.at(index) ?? term) === term)) continue;
        found.add(
          'leader-completeness',
          fact.timeNs < leader.timeNs ? [fact, leader] : [leader, fact],
          message('raft-leader-incomplete', {
            node: leader.node,
            ledIn,
            index,
            term,
            otherNode: fact.node,
            since,
          }),
        );
      }
    return found.all;
  }
}

/** Whether the fact only shows less of an earlier one's log, as it does if its two samples disagree. */
function isPartOf(fact: Logged, before: Logged): boolean {
  const isAlike = fact.life === before.life && fact.term === before.term && fact.role === before.role;
  const { terms } = before.log;
  return isAlike && fact.log.terms.last < terms.last && firstLost(terms, fact.log) === undefined;
}
