/**
 * Receives the samples of the nodes' state from either runtime. It keeps them, checks them if the system is a Raft, and
 * says what was wrong with the route. Samples are not part of the history.
 */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf, isObject, type JsonObject } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';
import { hookCallIn, hookedFault } from '../../contract/memberHooks.ts';
import { inEnglish, message, phraseOf, type Phrase } from '../../contract/messages/index.ts';
import type { InternalFailure } from '../../contract/results.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { Command, Report, StateSample, WireOutcome } from '../../contract/runtime.ts';
import {
  raftSummary,
  stateCall,
  type InvariantFindings,
  type RaftReading,
  type SampledStates,
  type StateFindings,
  type StateSource,
} from '../../contract/state.ts';
import type { RaftState } from '../../contract/trace.ts';
import type { NodeView, Watcher } from '../../contract/watcher.ts';
import { RaftCheck, type RaftVerdict } from '../../checkers/raft/raftCheck.ts';
import { Progress } from './progress.ts';
import { StateLog } from './stateLog.ts';

export interface StateWatchOptions {
  readonly source: StateSource;
  readonly nodes: () => readonly NodeId[];
  /** While it is false, samples are only kept and shown. */
  readonly isChecking?: () => boolean;
  readonly onRaft: (node: NodeId, raft: RaftState) => void;
  readonly onView?: Watcher['onView'];
}

const problemsMax = 8;
/** The response of a node that is still recovering. */
const unavailable = 503;

export class StateWatch implements SampledStates {
  readonly source: StateSource;
  readonly nodes: () => readonly NodeId[];
  private readonly isChecking: () => boolean;
  private readonly onRaft: StateWatchOptions['onRaft'];
  private readonly onView: StateWatchOptions['onView'];
  private readonly log = new StateLog();
  private readonly check: RaftCheck;
  private readonly progress = new Progress();
  private readonly lives = new Map<NodeId, number>();
  private readonly latest = new Map<NodeId, RaftState>();
  private hasRoles = false;
  /** Says what ended the check before the end of the run. */
  private stopWarning: Phrase | undefined;
  private readonly problems = new Map<string, Phrase>();
  /** Why the last request failed. Faults also make requests fail, so it matters only if none succeeds. */
  private failure: Phrase = message('no-request-completed');

  constructor({ source, nodes, isChecking = () => true, onRaft, onView }: StateWatchOptions) {
    this.source = source;
    this.check = new RaftCheck(source);
    this.nodes = nodes;
    this.isChecking = isChecking;
    this.onRaft = onRaft;
    this.onView = onView;
  }

  add({ outcome, simulatedUs, ...sample }: StateSample, timeNs: number): void {
    const state = this.stateIn(outcome);
    if (state === undefined) return;
    const { node, life } = sample;
    if ((this.lives.get(node) ?? life) !== life) this.onEnded();
    this.lives.set(node, life);
    const reading = this.source.raft?.read(state);
    const shown = reading && withFirstIndex(reading);
    this.log.add(timeNs, node, life, state, shown, simulatedUs);
    this.onView?.(node, {
      ...viewOf(state, shown),
      sampledNs: timeNs,
      isLearner: reading?.isLearner,
      commit: this.commitIn(state, reading?.raft),
      log: this.source.logExtent?.(state, reading?.raft),
    });
    if (reading === undefined || !this.isChecking()) return;
    for (const problem of reading.problems ?? []) this.note(problem);
    const isSimulatedRoute = simulatedUs !== undefined && this.source.request !== stateCall;
    this.check.add({ ...sample, ...reading, timeNs, isSimulatedRoute });
    this.progress.onSample(node, reading.raft, sample.askedNs);
    this.latest.set(node, reading.raft);
    this.onRaft(node, reading.raft);
  }

  get simulatedTimesUs(): readonly number[] {
    return this.log.simulatedTimesUs;
  }

  /** The leader whose term and commit index this follower has reached. */
  followedBy(node: NodeId): NodeId | undefined {
    const own = this.latest.get(node);
    if (own?.role !== 'follower' || own.term === undefined || (own.commit ?? 0) <= 0) return undefined;
    const isFollowed = ({ role, term, commit }: RaftState): boolean =>
      role === 'leader' && term === own.term && commit === own.commit;
    return [...this.latest].find(([, raft]) => isFollowed(raft))?.[0];
  }

  onReport(report: Report, nowNs: number): void {
    if (report.kind === 'state') this.add(report.sample, nowNs);
    if (report.kind === 'exited') this.onEnded();
  }

  observe(op: Op, nowNs: number): void {
    this.progress.onOperation(op, nowNs);
  }

  onCommand(command: Command): void {
    // A hook changes what a majority is, and may erase its node.
    if (command.kind === 'send' && hookCallIn(command.request)) this.stopAt(hookedFault);
    if (command.kind !== 'perform') return;
    for (const action of command.actions) {
      const { kind } = action;
      // A user's own fault may restart a node unnoticed, or erase its data.
      if (kind === 'custom') this.stopAt(action.fault);
      if (kind === 'kill' && action.erases === true) this.stop(message('invariants-ended-by-erasure'));
      if (kind === 'disk' && action.trouble?.kind === 'corrupt') this.stop(message('disk.invariants-ended'));
      if (kind === 'kill' || kind === 'stop') this.onEnded();
    }
  }

  /** A node's process has ended. */
  onEnded(): void {
    if (this.source.raft?.isDurable === false) this.stop(message('invariants-ended-not-durable'));
  }

  /** `ofNodes` comes from the nodes' own record. It misses no change, but may end before the samples do. */
  findings(ofNodes?: InvariantFindings): StateFindings {
    const sampled = this.ofSamples();
    if (ofNodes === undefined || ofNodes.invariants.length === 0) return sampled;
    return {
      ...sampled,
      failure: ofNodes.failure ?? sampled.failure,
      invariants: [...new Set([...ofNodes.invariants, ...sampled.invariants])],
      // Those of the samples say what they left unchecked, which the nodes' record covers.
      warnings: ofNodes.warnings,
    };
  }

  /** All that the samples prove, of which `findings` has the earliest. */
  brokenInvariants(): readonly InternalFailure[] {
    return this.lives.size === 0 || this.source.raft === undefined ? [] : this.check.verdict().failures;
  }

  private ofSamples(): StateFindings {
    const { name, raft } = this.source;
    const problems = [...this.problems.values()];
    if (this.lives.size === 0) {
      const loss = raft === undefined ? '' : message('so-no-invariant');
      const warning = message('no-state', { name, loss, problem: problems[0] ?? this.failure });
      return { hasState: false, states: [], failure: null, invariants: [], warnings: [warning] };
    }
    const warnings: Phrase[] = problems.map((problem) => message('state-partly-unusable', { name, problem }));
    const unchecked = { hasState: true, states: this.log.states, failure: null, invariants: [], warnings };
    if (raft === undefined) return unchecked;
    const verdict = this.check.verdict();
    const { failure, invariants } = verdict;
    const why = failure === null ? this.whyUnchecked() : undefined;
    if (why !== undefined)
      return { ...unchecked, warnings: [...warnings, message('invariants-unchecked', { why })] };
    if (failure === null && this.stopWarning !== undefined) warnings.push(this.stopWarning);
    if (failure === null && this.wouldFailIfAtomic()) warnings.push(message('broken-if-atomic', { name }));
    return { ...unchecked, failure, invariants, warnings: [...warnings, ...remarksOn(verdict, name)] };
  }

  /** Only a route can be declared atomic. */
  private wouldFailIfAtomic(): boolean {
    const { request, isAtomic, isExact } = this.source;
    return request !== stateCall && !isAtomic && !isExact && this.check.verdict(true).failure !== null;
  }

  private stopAt(fault: string): void {
    this.stop(message('own.invariants-ended', { fault }));
  }

  private stop(warning: Phrase): void {
    this.check.stop();
    this.stopWarning ??= warning;
  }

  private whyUnchecked(): Phrase | undefined {
    const { name } = this.source;
    if (this.check.hasNoFields) return message('no-raft-fields', { name });
    const why = this.progress.whyNoEvidence();
    return why && message('state-from', { name, why });
  }

  /** Undefined for a node whose role is none of Raft's, since it may have left the cluster. */
  private commitIn(state: JsonObject, raft: RaftState | undefined): number | undefined {
    if (raft === undefined) return this.source.commitOf?.(state);
    this.hasRoles ||= raft.role !== undefined;
    return this.hasRoles && raft.role === undefined ? undefined : raft.commit;
  }

  private stateIn(outcome: WireOutcome): JsonObject | undefined {
    if (outcome.kind !== 'answer') {
      if (outcome.kind !== 'refused')
        this.failure = outcome.kind === 'broken' ? storedPhrase(outcome.why) : message('state-timed-out');
      return undefined;
    }
    const { within } = this.source;
    const { status, body } = outcome;
    const state = within === undefined ? body : fieldsOf(body)[within];
    if (status === 200 && isObject(state)) return state;
    if (status === unavailable) this.failure = message('state-status', { status });
    else if (status !== 200) this.note(message('state-status', { status }));
    else if (within === undefined) this.note(message('state-not-object'));
    return undefined;
  }

  private note(problem: Phrase): void {
    if (this.problems.size < problemsMax) this.problems.set(inEnglish(problem), problem);
  }
}

/** For people to read. */
function withFirstIndex({ raft, firstIndex = 1 }: RaftReading): RaftState {
  return firstIndex > 1 ? { logFrom: firstIndex, ...raft } : raft;
}

function viewOf(state: JsonObject, raft: RaftState = {}): NodeView {
  return {
    isLeader: raft.role === 'leader',
    term: raft.term ?? 0,
    describe: () => raftSummary(raft) || JSON.stringify(state),
  };
}

function remarksOn(
  { mayBeCompacted, ifWhole, commitWentBack, failure, failures, renumbering }: RaftVerdict,
  name: Phrase,
): Phrase[] {
  const remarks: Phrase[] = [];
  const finding = ifWhole && phraseOf(ifWhole, ifWhole.explanation);
  if (mayBeCompacted && failure === null)
    remarks.push(
      finding ? message('unless-compacted', { finding, name }) : message('log-compacted', { name }),
    );
  // The remark calls harmless what that failure reports.
  if (commitWentBack && failures.every(({ kind }) => kind !== 'monotonic-apply'))
    remarks.push(message('commit-decreased', { name }));
  if (renumbering !== undefined) remarks.push(message('own-numbering', { name, ...renumbering }));
  return remarks;
}
