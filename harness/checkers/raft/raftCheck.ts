/**
 * Checks Raft's invariants (nodes/raft/invariants.ts) on samples with gaps, and reports only what they prove. How the program
 * numbers its entries is known only at the end, so the samples are kept until then.
 */
import type { NodeId } from '../../base/ids.ts';
import { withCoded } from '../../contract/messages/index.ts';
import type { InternalFailure } from '../../contract/results.ts';
import type { RaftReading, StateSource } from '../../contract/state.ts';
import { ActionCheck } from './actionCheck.ts';
import { compactionSigns } from './compaction.ts';
import { ElectionCheck } from './electionCheck.ts';
import { NodeFacts, type Sample } from './facts.ts';
import { actionInvariantNames, invariantNames, type Finding } from './finding.ts';
import { LogCheck } from './logCheck.ts';
import {
  numberingsOf,
  paperNumbering,
  renumbered,
  withKnownStarts,
  withOwnIndexes,
  type Numbering,
  type Shown,
} from './numbering.ts';
import { Terms } from './terms.ts';

export interface RaftSample extends RaftReading, Pick<Sample, 'node' | 'life' | 'askedNs' | 'timeNs'> {
  /** It is from a route in virtual time, where nothing stalls unnoticed. */
  readonly isSimulatedRoute?: boolean;
}

export interface RaftVerdict {
  /** The earliest violation. */
  readonly failure: InternalFailure | null;
  /** Every violation, in order of time. */
  readonly failures: readonly InternalFailure[];
  readonly invariants: readonly string[];
  /** The logs were not checked, because they have no indexes and show signs of compaction. */
  readonly mayBeCompacted: boolean;
  /** What they would then prove if they were whole. */
  readonly ifWhole: InternalFailure | undefined;
  /** A commit index decreased without a restart. Raft's formal specification allows that. */
  readonly commitWentBack: boolean;
  /** Set if `failure` is explained in other indexes than the program's. */
  readonly renumbering: Numbering | undefined;
}

/** What the samples show under one numbering. */
interface Outcome {
  readonly numbering: Numbering;
  readonly elections: ElectionCheck;
  readonly logs: LogCheck;
  readonly commitWentBack: boolean;
}

/** How long a change may take to reach the disk. A real machine can stall. */
const settleNs = { simulatedRoute: 300e6, other: 1000e6 };

export class RaftCheck {
  private readonly samples: Shown[] = [];
  private readonly actions = new ActionCheck();
  /** How many samples came before `stop`. */
  private checkable = Infinity;
  /** No sample had the fields for any invariant. */
  hasNoFields = true;
  private readonly isExact: boolean;
  private readonly isAtomic: boolean;
  private settleNs = settleNs.other;

  constructor({ isExact, isAtomic }: Pick<StateSource, 'isExact' | 'isAtomic'> = {}) {
    this.isExact = isExact === true;
    this.isAtomic = this.isExact || isAtomic === true;
  }

  add(sample: RaftSample): void {
    const { raft, hasPlaceholder = false, givenFrom, firstIndex, node, life, askedNs, timeNs } = sample;
    const { role, term, votedFor, commit, log, logFrom } = raft;
    if ((commit !== undefined && log !== undefined) || (role !== undefined && term !== undefined))
      this.hasNoFields = false;
    if (sample.isSimulatedRoute === true) this.settleNs = settleNs.simulatedRoute;
    if (this.samples.length < this.checkable) this.actions.add(sample);
    this.samples.push({
      node,
      life,
      askedNs,
      timeNs,
      role,
      term,
      vote: typeof votedFor === 'number' ? String(votedFor) : votedFor,
      commit,
      terms: log && Terms.of(log, 1),
      from: givenFrom ?? logFrom,
      firstIndex,
      hasPlaceholder,
    });
  }

  /** A node may lose what it has stored, and then even a correct Raft can break any invariant. */
  stop(): void {
    this.checkable = Math.min(this.checkable, this.samples.length);
  }

  /** With `isAtomic`, it is the verdict that the samples would get if they were declared so. */
  verdict(isAtomic = this.isAtomic): RaftVerdict {
    const samples = withOwnIndexes(this.samples);
    const { numbering, elections, logs, commitWentBack } = this.mildestOutcome(samples, isAtomic);
    const isAssumed = !this.isExact && samples.every(({ from }) => from === undefined);
    const ofLogs = logs.findings();
    const signs = isAssumed ? compactionSigns(renumbered(samples, numbering), ofLogs) : undefined;
    // Logs that agree under the assumption need less doubt than logs that would convict.
    const mayBeCompacted = (ofLogs.length > 0 ? signs?.hasAny : signs?.endsShort) === true;
    const failures = [
      ...elections.findings().map(failureOf),
      ...(mayBeCompacted ? [] : ofLogs.map(failureOf)),
      ...this.actions.failures,
    ].sort((one, other) => one.timeNs - other.timeNs);
    const checked = new Set<string>([
      ...elections.checked,
      ...(mayBeCompacted ? [] : logs.checked),
      ...this.actions.checked,
      ...failures.map(({ kind }) => kind),
    ]);
    const isRenumbered = numbering.commitOffset !== 0 || numbering.logOffset !== 0;
    return {
      failure: failures[0] ?? null,
      failures,
      invariants: [...invariantNames, ...actionInvariantNames].filter((name) => checked.has(name)),
      mayBeCompacted,
      ifWhole: mayBeCompacted && ofLogs[0] ? failureOf(ofLogs[0]) : undefined,
      commitWentBack,
      renumbering: isRenumbered && !mayBeCompacted && ofLogs.length > 0 ? numbering : undefined,
    };
  }

  /** That of the numbering under which the logs stay correct for longest. So they convict only if they do under all. */
  private mildestOutcome(samples: readonly Shown[], isAtomic: boolean): Outcome {
    const brokenNs = ({ logs }: Outcome): number =>
      Math.min(...logs.findings().map(({ facts }) => facts.at(-1)!.timeNs));
    const placed = withKnownStarts(samples);
    let mildest: Outcome | undefined;
    for (const numbering of this.isExact ? [paperNumbering] : numberingsOf(samples)) {
      const outcome = this.outcomeUnder(placed, numbering, isAtomic);
      if (mildest === undefined || brokenNs(outcome) > brokenNs(mildest)) mildest = outcome;
      if (brokenNs(mildest) === Infinity) break;
    }
    return mildest!;
  }

  private outcomeUnder(samples: readonly Shown[], numbering: Numbering, isAtomic: boolean): Outcome {
    const trust = { isAtomic, settleNs: this.isExact ? 0 : this.settleNs };
    const nodes = new Map<NodeId, NodeFacts>();
    const [elections, logs] = [new ElectionCheck(), new LogCheck(isAtomic)];
    for (const sample of renumbered(samples, numbering).slice(0, this.checkable)) {
      const facts = nodes.get(sample.node) ?? new NodeFacts(trust);
      nodes.set(sample.node, facts);
      const fact = facts.add(sample);
      if (fact === undefined) continue;
      elections.add(fact, facts.stored);
      logs.add(fact, facts.stored, facts.settled);
    }
    const commitWentBack = [...nodes.values()].some((facts) => facts.commitWentBack);
    return { numbering, elections, logs, commitWentBack };
  }
}

function failureOf({ kind, facts, explanation }: Finding): InternalFailure {
  const { node, timeNs } = facts.at(-1)!;
  return withCoded({ kind, node, timeNs, explanation });
}
