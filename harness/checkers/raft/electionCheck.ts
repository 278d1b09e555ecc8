/**
 * Raft's invariants on terms, votes and leaders, as far as samples prove them.
 *
 * Correct programs change `votedFor` within a term: some clear it once there is a leader, and some set it to the leader.
 * So a second vote counts only if both went to candidates, and the second of them had not won. Programs name nodes in
 * their own way. A node's name is learnt from its vote for itself.
 */
import type { NodeId } from '../../base/ids.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Fact } from './facts.ts';
import { Findings, type Check, type Finding, type InvariantName } from './finding.ts';

/** What was seen in one term. */
interface Election {
  leader?: Fact;
  /** The last fact in which each node was a candidate that had voted. */
  readonly candidates: Map<NodeId, Fact>;
  /** The first fact with each vote of each node, in order. */
  readonly votes: Map<NodeId, Fact[]>;
}

/** More than any cluster has candidates. */
const votesMax = 16;

export class ElectionCheck implements Check {
  readonly checked = new Set<InvariantName>();
  private readonly found = new Findings();
  /** Proven only if the program never clears a vote while it runs. */
  private readonly forgotten = new Findings();
  private clearsVotes = false;
  private readonly elections = new Map<number, Election>();
  /** The votes with which each node has entered a term as a candidate or leader. */
  private readonly names = new Map<NodeId, Set<string>>();
  private readonly lastWithTerm = new Map<NodeId, Fact>();
  private readonly lastWithVote = new Map<NodeId, Fact>();

  add(fact: Fact, stored: Fact | undefined): void {
    const { term, latestTerm, role, vote } = fact;
    if (latestTerm !== undefined) this.checkTerm(fact, latestTerm);
    if (term === undefined) return;
    const election: Election = this.elections.get(term) ?? { candidates: new Map(), votes: new Map() };
    this.elections.set(term, election);
    if (stored !== undefined) this.checkStoredTerm(fact, term, stored);
    if (role !== undefined) this.checkLeader(fact, election);
    if (role !== undefined && vote !== undefined) this.noteVote(fact, vote, election, stored);
  }

  findings(): readonly Finding[] {
    const second = new Findings();
    for (const election of this.elections.values())
      for (const votes of election.votes.values()) this.checkVotes(votes, election, second);
    return [...this.found.all, ...second.all, ...(this.clearsVotes ? [] : this.forgotten.all)];
  }

  private checkTerm(fact: Fact, term: number): void {
    const before = this.lastWithTerm.get(fact.node);
    this.lastWithTerm.set(fact.node, fact);
    if (before?.life === fact.life) this.checkBound(fact, term, before.latestTerm!, '');
  }

  private checkStoredTerm(fact: Fact, term: number, stored: Fact): void {
    // A term that a node has only heard of in a response need not be stored yet.
    const hasActed = stored.role === 'leader' || isVote(stored.vote);
    if (hasActed) this.checkBound(fact, term, stored.term!, message('across-restart'));
  }

  private checkBound(fact: Fact, term: number, bound: number, when: Phrase): void {
    if (term >= bound) return;
    this.found.add(
      'one-vote-per-term',
      [fact],
      message('term-decreased', { node: fact.node, bound, term, when }),
    );
  }

  private checkLeader(fact: Fact, election: Election): void {
    this.checked.add('election-safety');
    if (fact.role !== 'leader') return;
    const { node } = (election.leader ??= fact);
    if (node !== fact.node)
      this.found.add(
        'election-safety',
        [fact],
        message('two-raft-leaders', { node, otherNode: fact.node, term: fact.term! }),
      );
  }

  private noteVote(fact: Fact, vote: string | null, election: Election, stored: Fact | undefined): void {
    const { node, life, term, role } = fact;
    this.checked.add('one-vote-per-term');
    const before = this.lastWithVote.get(node);
    this.lastWithVote.set(node, fact);
    if (before?.life === life)
      this.clearsVotes ||= before.term === term && isVote(before.vote) && !isVote(vote);
    else {
      const wasStored = (one: Fact): boolean => stored?.term === term && stored?.vote === one.vote;
      election.votes.set(node, (election.votes.get(node) ?? []).filter(wasStored));
      if (stored?.role === 'leader' && stored.term === term && isVote(stored.vote) && vote === null)
        this.forgotten.add('one-vote-per-term', [fact], message('own-vote-forgotten', { node, term: term! }));
    }
    if (vote === null) return;
    const votes = election.votes.get(node) ?? [];
    if (votes.length < votesMax && votes.at(-1)?.vote !== vote) election.votes.set(node, [...votes, fact]);
    // A leader that has stepped down may call itself a candidate during a pre-vote.
    if (role === 'candidate' && election.leader?.node !== node) election.candidates.set(node, fact);
    // A later vote in the term may be the second one.
    if (before?.term !== term && (role === 'candidate' || role === 'leader'))
      this.names.set(node, (this.names.get(node) ?? new Set<string>()).add(vote));
  }

  private checkVotes(votes: readonly Fact[], { leader, candidates }: Election, found: Findings): void {
    const cast = votes.flatMap((fact) => {
      const candidate = this.nodeNamed(fact.vote ?? '');
      return candidate !== undefined && (candidates.has(candidate) || leader?.node === candidate)
        ? [{ fact, candidate }]
        : [];
    });
    const [first] = cast;
    const second = cast.find(({ fact, candidate }) => {
      if (candidate === first?.candidate) return false;
      if (leader !== undefined && leader.node !== candidate) return true;
      return (candidates.get(candidate)?.fromNs ?? -1) >= fact.timeNs;
    });
    if (first === undefined || second === undefined) return;
    const { node, term } = second.fact;
    found.add(
      'one-vote-per-term',
      [second.fact],
      message('voted-twice', {
        node,
        candidate: first.candidate,
        term: term!,
        otherCandidate: second.candidate,
      }),
    );
  }

  /** Undefined unless exactly one node has used the name, and no other name. */
  private nodeNamed(name: string): NodeId | undefined {
    const [only, other] = [...this.names].filter(([, names]) => names.has(name));
    return other === undefined && only?.[1].size === 1 ? only[0] : undefined;
  }
}

function isVote(vote: Fact['vote']): boolean {
  return typeof vote === 'string';
}
