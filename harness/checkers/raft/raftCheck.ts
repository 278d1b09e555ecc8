/**
 * Checks Raft's invariants (nodes/raft/invariants.ts) on samples with gaps. It reports only what they prove under every
 * reading that fits them. Which readings fit is known only at the end, so the samples are kept until then.
 */
import type { NodeId } from '../../base/ids.ts';
import { withCoded } from '../../contract/messages/index.ts';
import type { InternalFailure } from '../../contract/results.ts';
import type { RaftReading, StateSource } from '../../contract/state.ts';
import { ActionCheck } from './actionCheck.ts';
import { Alignments } from './alignments.ts';
import { ElectionCheck } from './electionCheck.ts';
import { NodeFacts, type Fact } from './facts.ts';
import { actionInvariantNames, invariantNames } from './finding.ts';
import { LogCheck } from './logCheck.ts';
import { paperReadings, read, readingsOf, type Reading, type Shown } from './readings.ts';
import { ShortLogCheck } from './shortLogCheck.ts';
import { Terms } from './terms.ts';

export type RaftSample = RaftReading & Pick<Shown, 'node' | 'life' | 'askedNs' | 'timeNs' | 'isAtomic'>;

export interface RaftVerdict {
  /** The earliest violation. */
  readonly failure: InternalFailure | null;
  /** Every violation, in order of time. */
  readonly failures: readonly InternalFailure[];
  readonly invariants: readonly string[];
  /** Some logs were checked only in part, because one ended before its commit index or lost its first entries. */
  readonly mayBeCompacted: boolean;
  /** A commit index decreased without a restart. Raft's formal specification allows that. */
  readonly commitWentBack: boolean;
  /** The reading in whose numbers `failure` is explained. */
  readonly reading: Reading;
}

/** What the samples prove under one reading. */
interface Outcome extends Omit<RaftVerdict, 'failure'> {
  /** The invariants that are broken if the reading is right, even where no commit index confirms it. */
  readonly broken: ReadonlySet<string>;
}

export class RaftCheck {
  private readonly samples: Shown[] = [];
  private readonly actions = new ActionCheck();
  /** How many samples came before `stop`. */
  private checkable = Infinity;
  /** No sample had the fields for any invariant. */
  hasNoFields = true;
  private readonly isExact: boolean;

  constructor({ isExact }: Pick<StateSource, 'isExact'> = {}) {
    this.isExact = isExact === true;
  }

  add(sample: RaftSample): void {
    const { raft, hasPlaceholder = false, givenFrom, node, life, askedNs, timeNs, isAtomic } = sample;
    const { role, term, votedFor, commit, log, logFrom } = raft;
    if ((commit !== undefined && log !== undefined) || (role !== undefined && term !== undefined))
      this.hasNoFields = false;
    if (this.samples.length < this.checkable) this.actions.add(sample);
    this.samples.push({
      node,
      life,
      askedNs,
      timeNs,
      isAtomic,
      role,
      term,
      votedFor,
      commit,
      terms: log && Terms.of(log, 1),
      logFrom: givenFrom ?? logFrom,
      hasPlaceholder,
    });
  }

  /** A node may lose what it has stored, and then even a correct Raft can break any invariant. */
  stop(): void {
    this.checkable = Math.min(this.checkable, this.samples.length);
  }

  verdict(): RaftVerdict {
    const { fitting, possible } = this.isExact ? paperReadings : readingsOf(this.samples);
    const first = this.outcomeUnder(fitting[0]!);
    if (first.failures.length === 0 && !first.mayBeCompacted) return verdictOf(first, []);
    const outcomes = [first, ...fitting.slice(1).map((reading) => this.outcomeUnder(reading))];
    // A reading that leaves a log short of its commit index fits less well than one that does not.
    const aligned = outcomes.filter(({ mayBeCompacted }) => !mayBeCompacted);
    const [best, ...others] = aligned.length > 0 ? aligned : outcomes;
    return verdictOf(best!, [...others, ...possible.map((reading) => this.outcomeUnder(reading))]);
  }

  private outcomeUnder(reading: Reading): Outcome {
    const nodes = new Map<NodeId, NodeFacts>();
    const givesLogFrom = this.samples.some(({ logFrom }) => logFrom !== undefined);
    const alignments = new Alignments({ givesLogFrom });
    const checkable: (readonly [fact: Fact, stored: Fact | undefined])[] = [];
    for (const [at, sample] of this.samples.entries()) {
      const facts = nodes.get(sample.node) ?? new NodeFacts(this.isExact);
      nodes.set(sample.node, facts);
      const fact = facts.add(read(sample, reading));
      if (fact === undefined) continue;
      if (!this.isExact) alignments.add(fact);
      if (at < this.checkable) checkable.push([fact, facts.stored]);
    }
    const doubtful = alignments.doubtfulNodes();
    const elections = new ElectionCheck();
    const logs = new LogCheck((fact) => this.isExact || alignments.confirms(fact));
    const shortLogs = new ShortLogCheck(() => logs.confirmedPrefixes);
    for (const [fact, stored] of checkable) {
      elections.add(fact, stored);
      if (doubtful.has(fact.node)) shortLogs.add(fact);
      else logs.add(fact, stored);
    }
    const checks = [elections, logs, shortLogs];
    const ofVariables = checks
      .flatMap((check) => check.findings())
      .flatMap(({ kind, facts, explanation }) =>
        facts.slice(-1).map(({ node, timeNs }) => withCoded({ kind, node, timeNs, explanation })),
      );
    const failures = [...ofVariables, ...this.actions.failures];
    const checked = [
      ...elections.checked,
      ...logs.checked,
      ...this.actions.checked,
      ...failures.map(({ kind }) => kind),
    ];
    return {
      failures: failures.sort((one, other) => one.timeNs - other.timeNs),
      broken: new Set([...failures, ...logs.suspicions()].map(({ kind }) => kind)),
      invariants: [...invariantNames, ...actionInvariantNames].filter((name) => checked.includes(name)),
      mayBeCompacted: doubtful.size > 0,
      commitWentBack: [...nodes.values()].some(({ commitWentBack }) => commitWentBack),
      reading,
    };
  }
}

function verdictOf({ failures, broken: _, ...rest }: Outcome, others: readonly Outcome[]): RaftVerdict {
  const isProven = ({ kind }: InternalFailure): boolean => others.every(({ broken }) => broken.has(kind));
  const proven = failures.filter(isProven);
  return { ...rest, failures: proven, failure: proven[0] ?? null };
}
