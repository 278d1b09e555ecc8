/**
 * Checks the logs whose indexes are in doubt. Compaction leaves the end of a log, so a log has lost entries if its terms
 * show that it is not that end, wherever it starts.
 */
import type { NodeId } from '../../base/ids.ts';
import { message } from '../../contract/messages/index.ts';
import type { Fact, Logged } from './facts.ts';
import { Findings, type Check, type Finding, type InvariantName } from './finding.ts';
import type { CommittedPrefix } from './logCheck.ts';
import type { Terms } from './terms.ts';

export class ShortLogCheck implements Check {
  /** It sees too few of the violations of any invariant. */
  readonly checked = new Set<InvariantName>();
  private readonly found = new Findings();
  private readonly latest = new Map<NodeId, Logged>();
  private readonly short: Logged[] = [];
  private readonly prefixes: () => readonly CommittedPrefix[];

  /** `prefixes` returns what the nodes with whole logs have committed. */
  constructor(prefixes: () => readonly CommittedPrefix[]) {
    this.prefixes = prefixes;
  }

  add(given: Fact): void {
    // An empty log fits any snapshot. Of two samples that differ, a fact has only the common start, and not the end.
    if (given.log === undefined || given.log.terms.runs.length === 0) return;
    if (given.log.terms.last !== given.log.end) return;
    const fact = given as Logged;
    const before = this.latest.get(fact.node);
    this.latest.set(fact.node, fact);
    if (before?.life === fact.life) this.checkOwnTerm(before, fact);
    if (fact.log.end < fact.log.committed) this.short.push(fact);
  }

  findings(): readonly Finding[] {
    return [...this.found.all, ...this.firstMisfit()];
  }

  /** Only a later leader can overwrite the entries of a node's current term. */
  private checkOwnTerm(before: Logged, fact: Logged): void {
    const { node, role, term } = fact;
    if (term === undefined || before.term !== term || before.role !== role) return;
    if (role !== 'leader' && role !== 'follower') return;
    const lastTerm = lastTermOf(fact);
    if (lastTermOf(before) !== term || lastTerm >= term) return;
    this.found.add(
      role === 'leader' ? 'leader-append-only' : 'durable-log',
      [before, fact],
      message('own-term-lost', { node, term, lastTerm }),
    );
  }

  private firstMisfit(): readonly Finding[] {
    const prefixes = this.prefixes();
    for (const fact of this.short) {
      const { terms, end, committed } = fact.log;
      const whole = prefixes.find((prefix) => prefix.terms.at(committed) !== undefined);
      if (whole === undefined || canFollowSnapshot(terms, committed, whole.terms)) continue;
      const otherNode = whole.fact.node;
      const explanation = message('short-without-snapshot', { node: fact.node, committed, end, otherNode });
      return [{ kind: 'monotonic-commit', facts: [fact], explanation }];
    }
    return [];
  }
}

function lastTermOf({ log }: Logged): number {
  return log.terms.runs.at(-1)!.term;
}

/** Whether the entries can start at an index from which they reach the commit index, and agree with `whole` up to it. */
function canFollowSnapshot(shown: Terms, committed: number, whole: Terms): boolean {
  const count = shown.last - shown.first + 1;
  const firstTerm = shown.runs[0]!.term;
  for (let first = committed - count + 1; first <= committed + 1; first++) {
    const agrees = shown.startingAt(first).between(first, committed).firstDifference(whole) === undefined;
    if (agrees && firstTerm >= (whole.at(first - 1) ?? 0)) return true;
  }
  return false;
}
