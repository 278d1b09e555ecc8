/**
 * The safety properties of a replicated log (Ongaro 2014, Figure 3.2, and supporting invariants), as observers of all
 * nodes in a run. Observers see only released statuses, so state that is not yet durable does not count. Each costs
 * O(change) per status. Each model supplies the names, citations and terminology.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import { message, type Phrase } from '../../harness/contract/messages/forModels.ts';
import type { Index, LogEntry, LogView, Term } from './log.ts';

/** The part of a released status that these properties need. */
export interface LogStatus<E extends LogEntry> {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly isLeader: boolean;
  readonly term: Term;
  readonly log: LogView<E>;
  /** Entries up to this index must survive any change of leader. */
  readonly committedIndex: Index;
}

/** Returns a description of the violation, or null if the property holds. */
export type Observe<S> = (status: S) => Phrase | null;

/** The model's words for "term" and "committed", and its entry formatter. */
export interface Terminology<E extends LogEntry> {
  readonly term: Phrase;
  readonly committed: Phrase;
  entry(entry: E): string;
}

/** An observer that compares each status with the same node's previous status. */
export function withPrevious<S extends { readonly node: NodeId }>(
  check: (current: S, previous: S) => Phrase | null,
): Observe<S> {
  const latest = new Map<NodeId, S>();
  return (current) => {
    const previous = latest.get(current.node);
    latest.set(current.node, current);
    return previous === undefined ? null : check(current, previous);
  };
}

/** At most one leader in a term (election safety). */
export function oneLeaderPerTerm<E extends LogEntry>(terms: Terminology<E>): Observe<LogStatus<E>> {
  const leaders = new Map<Term, NodeId>();
  return ({ node, isLeader, term }) => {
    if (!isLeader) return null;
    const leader = leaders.get(term) ?? node;
    leaders.set(term, leader);
    return leader === node ? null : message('two-leaders', { leader, node, period: terms.term, term });
  };
}

/** A leader never overwrites or deletes entries in its log. */
export function leaderAppendsOnly<E extends LogEntry>(terms: Terminology<E>): Observe<LogStatus<E>> {
  return withPrevious((now, before) => {
    const isSameLeader =
      now.incarnation === before.incarnation && now.isLeader && before.isLeader && now.term === before.term;
    if (!isSameLeader) return null;
    const changed = now.log.firstChangeSince(before.log);
    if (changed > before.log.lastIndex) return null;
    return message('leader-overwrote', {
      node: now.node,
      period: terms.term,
      term: now.term,
      index: changed,
    });
  });
}

/** A restart loses no released entry, unless a later leader has overwritten it. */
export function durableLog<E extends LogEntry>(): Observe<LogStatus<E>> {
  return withPrevious((current, previous) => {
    if (current.incarnation === previous.incarnation) return null;
    const [now, before] = [current.log, previous.log];
    const last = before.lastIndex;
    if (now.baseIndex > last || now.termAt(last) === before.termAt(last)) return null;
    // A later leader may have overwritten entries in a step that was durable but not yet released at the crash. Its
    // term is higher than that of any entry it overwrites, but the replacement may be an entry of an earlier term, or
    // a snapshot. Compacted entries are never overwritten. The logs differ at the last entry, so the loop terminates.
    let index = Math.max(now.baseIndex, before.baseIndex);
    while (now.termAt(index) === before.termAt(index)) index++;
    const isReplaced = index > before.baseIndex && now.termAt(index) !== null;
    if (isReplaced && current.term > (before.termAt(index) ?? 0)) return null;
    return message('log-shrank', { node: current.node, before: last, now: now.lastIndex });
  });
}

/** A log prefix as a linked list: its last entry and the prefix before it. Identical prefixes share one object. */
interface Prefix {
  readonly entry: LogEntry | null;
  readonly before: Prefix | null;
}

/** Logs that have an entry with the same index and term are the same up to that entry (log matching). */
export function logMatching<E extends LogEntry>(terms: Terminology<E>): Observe<LogStatus<E>> {
  // The prefix ending at each entry: in `seen` as first observed on any node, and in `nodes` for each node.
  const seen = new Map<string, Prefix>([['0/0', { entry: null, before: null }]]);
  const nodes = new Map<NodeId, { log: LogView<E>; prefixes: Prefix[] }>();
  return ({ node, log }) => {
    const known = nodes.get(node);
    if (known?.log === log) return null;
    const from = known === undefined ? log.baseIndex + 1 : log.firstChangeSince(known.log);
    const prefixes = known?.prefixes ?? [];
    if (from === log.baseIndex + 1) {
      // The compacted part may have arrived in a snapshot, so use the prefix already seen for the base entry.
      const base = seen.get(`${log.baseIndex}/${log.baseTerm}`);
      if (base === undefined) return null;
      prefixes[log.baseIndex] = base;
    }
    nodes.set(node, { log, prefixes });
    for (let index = from; index <= log.lastIndex; index++) {
      const [entry, term] = at(log, index);
      const before = prefixes[index - 1] ?? null;
      const key = `${index}/${term}`;
      let prefix = seen.get(key);
      if (prefix === undefined) seen.set(key, (prefix = { entry, before }));
      else if (prefix.before !== before || !isSame(prefix.entry, entry))
        return message('logs-differ', { node, entry: terms.entry(entry) });
      prefixes[index] = prefix;
    }
    return null;
  };
}

/** No two nodes commit different entries at the same index (state machine safety). */
export function committedAgree<E extends LogEntry>(terms: Terminology<E>): Observe<LogStatus<E>> {
  const committed = new Map<Index, { entry: E; term: Term; node: NodeId }>();
  const latest = new Map<NodeId, { log: LogView<E>; committedIndex: Index }>();
  return ({ node, log, committedIndex }) => {
    const before = latest.get(node);
    latest.set(node, { log, committedIndex });
    const unchanged = before === undefined ? 0 : log.firstChangeSince(before.log) - 1;
    const from = Math.max(log.baseIndex, Math.min(before?.committedIndex ?? 0, unchanged)) + 1;
    for (let index = from; index <= Math.min(committedIndex, log.lastIndex); index++) {
      const [entry, term] = at(log, index);
      const other = committed.get(index);
      if (other === undefined) committed.set(index, { entry, term, node });
      else if (other.term !== term || !isSame(other.entry, entry))
        return message('entries-disagree', {
          node: other.node,
          entry: terms.entry(other.entry),
          committed: terms.committed,
          otherNode: node,
          otherEntry: terms.entry(entry),
        });
    }
    const base = committed.get(log.baseIndex);
    if (base === undefined || base.term === log.baseTerm) return null;
    return message('snapshot-disagrees', {
      node,
      baseIndex: log.baseIndex,
      period: terms.term,
      baseTerm: log.baseTerm,
      otherNode: base.node,
      entry: terms.entry(base.entry),
      committed: terms.committed,
    });
  };
}

/** An entry that is committed in a term is in the log of every leader of a later one (leader completeness). */
export function leaderHasCommitted<E extends LogEntry>(terms: Terminology<E>): Observe<LogStatus<E>> {
  // The last entry known to be committed in each term, and the latest log of the leader of each term.
  const commits = new Map<Term, { index: Index; term: Term }>();
  const leaders = new Map<Term, { node: NodeId; log: LogView<E> }>();
  let highest = 0;
  const lacks = (log: LogView<E>, { index, term }: { index: Index; term: Term }): boolean =>
    index >= log.baseIndex && log.termAt(index) !== term;
  const describeMissing = (
    node: NodeId,
    ledIn: Term,
    last: { index: Index; term: Term },
    since: Term,
  ): Phrase =>
    message('leader-incomplete', {
      node,
      period: terms.term,
      ledIn,
      index: last.index,
      term: last.term,
      committed: terms.committed,
      since,
    });
  return ({ node, isLeader, term, log, committedIndex }) => {
    if (committedIndex > highest && committedIndex >= log.baseIndex) {
      highest = committedIndex;
      const last = { index: committedIndex, term: log.termAt(committedIndex) ?? 0 };
      commits.set(term, last);
      for (const [laterTerm, leader] of leaders) {
        if (laterTerm > term && lacks(leader.log, last))
          return describeMissing(leader.node, laterTerm, last, term);
      }
    }
    if (!isLeader) return null;
    const isNew = !leaders.has(term);
    leaders.set(term, { node, log });
    if (!isNew) return null;
    for (const [earlierTerm, last] of commits) {
      if (earlierTerm < term && lacks(log, last)) return describeMissing(node, term, last, earlierTerm);
    }
    return null;
  };
}

/** The entry at `index`, which must exist, and its term. */
function at<E extends LogEntry>(log: LogView<E>, index: Index): readonly [E, Term] {
  return [log.entryAt(index) as E, log.termAt(index) as Term];
}

/** Whether two entries of the same term are equal. In a simulation they are usually the same object. */
function isSame(a: LogEntry | null, b: LogEntry | null): boolean {
  return a === b || JSON.stringify(a?.command) === JSON.stringify(b?.command);
}
