/**
 * Watches the first requests of a run to see whether the program has the API that submission.json describes,
 * and interrupts the run if it certainly does not, or never responds (silence.ts). These are ordinary client
 * requests and are part of the history. Pure.
 *
 * A mismatch is certain when, for one second, every node that received an operation rejected it as malformed
 * or redirected it, and none executed it. A single success ends the check for that kind of operation. Responses
 * that a cluster without a leader may also give count only after the start-up timeout.
 *
 * A 404 can mean "no such key" or "no such route". It counts only for a key whose write the same node has
 * acknowledged, and only if it equals the response to a path that no program has, which is requested once. A
 * store that loses everything is therefore checked, not rejected.
 */
import type { NodeId } from '../../base/ids.ts';
import { isObserver, type Action, type ActionKind } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Op } from '../../contract/event.ts';
import type { Command, Report, Run, WireOutcome } from '../../contract/runtime.ts';
import { RequestTracker, type SentRequest } from './requestTracker.ts';
import { classify, type Rejection, type Classification } from './classify.ts';
import { Silence, type SilenceKind } from './silence.ts';
import { fingerprint, unknownPath } from './unknownPath.ts';

export interface PreflightOptions {
  readonly run: Run;
  readonly profile: ApiProfile;
  /** The nodes that clients connect to. */
  readonly entrances: readonly NodeId[];
  readonly actionOf: (invocation: Op) => Action;
  /** The last lines that a node has printed. */
  readonly printed: (node: NodeId) => string;
  /** How long a node that accepts connections may take to respond. */
  readonly readyMs: number;
  /** How long the run's opening fault lasts. An error during it says nothing about the API. */
  readonly openingMs?: number | undefined;
}

/** A request that the program did not understand, or whose response we did not. */
export interface Mismatch extends SentRequest {
  readonly outcome: WireOutcome;
  readonly reading: Rejection;
  /** False if the key may simply not have been written. */
  readonly isCertain: boolean;
}

/** The outcomes of one kind of request, kept until one succeeds. */
interface Evidence {
  /** The time of the first certain mismatch; `count` says how many there were. */
  readonly sinceNs: number;
  readonly count: number;
  /** Each node's latest mismatch; null if it redirects clients. */
  readonly byNode: ReadonlyMap<NodeId, Mismatch | null>;
}

const none: Evidence = { sinceNs: 0, count: 0, byNode: new Map() };
const certainAfterNs = 1e9;
/** The check stops after this time if every kind of request so far has succeeded. */
const watchDurationNs = 5e9;
const countMin = 4;

/** Optional operations: a program can be checked without them. */
const optional: ReadonlySet<ActionKind> = new Set([
  'cas',
  'delete',
  'remove',
  'release',
  'transfer',
  'sell',
  'leader',
]);

export class Preflight implements Run {
  private readonly options: PreflightOptions;
  private readonly tracker: RequestTracker;
  private readonly evidence = new Map<ActionKind, Evidence>();
  /** The nodes that received each kind of request. A directed test may use only one. */
  private readonly recipients = new Map<ActionKind, Set<NodeId>>();
  private readonly understood = new Set<ActionKind>(optional);
  /** The program's response to an unknown path. */
  private unknownPathResponse: string | null = null;
  private hasProbed = false;
  private hasEnded = false;
  private readonly silence: Silence;
  /** Set if the run was interrupted because no node responded. */
  unresponsive: SilenceKind | null = null;

  constructor(options: PreflightOptions) {
    this.options = options;
    this.silence = new Silence(options.entrances, options.readyMs);
    this.tracker = new RequestTracker(options.profile, options.actionOf);
  }

  get firstWrite(): Run['firstWrite'] {
    return this.options.run.firstWrite;
  }

  get followUpsMs(): number {
    return this.options.run.followUpsMs ?? 0;
  }

  get isProbing(): boolean {
    return this.options.run.isProbing === true;
  }

  /** One mismatch per failing kind of operation, updates first. Empty unless at least one is certain. */
  get mismatches(): readonly Mismatch[] {
    const all = [...this.evidence];
    return all.some(([kind, evidence]) => this.isCertain(kind, evidence))
      ? all
          .map(([, evidence]) => evidence)
          .flatMap((evidence) => mismatchesIn(evidence).sort(certainFirst).slice(0, 1))
          .sort((one, other) => Number(isObserver(one.action.kind)) - Number(isObserver(other.action.kind)))
      : [];
  }

  /** Whether the program has understood these kinds of request, and all others that it was sent. */
  understands(kinds: readonly ActionKind[]): boolean {
    return this.evidence.size === 0 && kinds.every((kind) => this.understood.has(kind));
  }

  on(report: Report, nowNs: number): readonly Command[] {
    const { run, openingMs = 0 } = this.options;
    if (this.hasEnded || (this.evidence.size === 0 && nowNs > watchDurationNs)) return run.on(report, nowNs);
    if (report.kind === 'exited') this.silence.exited(report.node);
    if (report.kind === 'outcome') {
      const { id, outcome } = report;
      this.silence.onOutcome(outcome);
      if (id === unknownPath.id) {
        this.unknownPathResponse =
          outcome.kind === 'answer' ? fingerprint(unknownPath.request, outcome) : null;
        this.hasProbed = this.unknownPathResponse !== null;
        return [];
      }
      const sent = this.tracker.onOutcome(id, outcome);
      if (sent !== null && nowNs >= openingMs * 1e6) this.recordOutcome(sent, outcome, nowNs);
    }
    const commands = run.on(report, nowNs);
    for (const command of commands) {
      const sent = this.tracker.handle(command);
      if (sent === null) continue;
      const { node, action } = sent;
      const { kind } = action;
      this.recipients.set(kind, (this.recipients.get(kind) ?? new Set()).add(node));
      if (!this.understood.has(kind) && !this.evidence.has(kind)) this.evidence.set(kind, none);
    }
    // With no pending evidence, every kind of request has succeeded, so the program is responsive.
    this.unresponsive = this.evidence.size > 0 ? this.silence.at(nowNs) : null;
    this.hasEnded =
      this.unresponsive !== null ||
      [...this.evidence].some(
        ([kind, evidence]) => this.isCertain(kind, evidence) && this.hasLasted(evidence, nowNs),
      );
    return this.hasEnded
      ? [...commands, ...run.on({ kind: 'interrupt' }, nowNs)]
      : [...commands, ...this.probeUnknownPath()];
  }

  private recordOutcome(sent: SentRequest, outcome: WireOutcome, nowNs: number): void {
    const { profile, printed } = this.options;
    const { node, action } = sent;
    const evidence = this.evidence.get(action.kind);
    // A missing response says nothing about the API.
    if (evidence === undefined || outcome.kind === 'refused' || outcome.kind === 'timeout') return;
    const reading = classify(sent, profile, outcome, () => printed(node));
    if (reading.kind === 'understood' || this.isMissingKey(sent, outcome, reading)) {
      this.understood.add(action.kind);
      this.evidence.delete(action.kind);
      return;
    }
    const byNode = new Map(evidence.byNode);
    if (reading.kind === 'nothing') {
      byNode.delete(node);
      this.evidence.set(action.kind, { ...none, byNode });
    } else if (reading.kind === 'elsewhere') {
      byNode.set(node, null);
      this.evidence.set(action.kind, { ...evidence, byNode });
    } else {
      const isCertain = this.isConclusive(sent, reading);
      byNode.set(node, { ...sent, outcome, reading, isCertain });
      const { sinceNs, count } = evidence;
      const counted = isCertain && { sinceNs: count === 0 ? nowNs : sinceNs, count: count + 1 };
      this.evidence.set(action.kind, { ...evidence, ...counted, byNode });
    }
  }

  /** A 404 that differs from the response to an unknown path means that the route exists and the key does not. */
  private isMissingKey(
    { action, request }: SentRequest,
    outcome: WireOutcome,
    { kind }: Classification,
  ): boolean {
    return (
      kind === 'no-route' &&
      isObserver(action.kind) &&
      this.unknownPathResponse !== null &&
      this.unknownPathResponse !== fingerprint(request, outcome)
    );
  }

  private isConclusive(
    { action, node, written }: SentRequest,
    { kind, isPlain = false }: Rejection,
  ): boolean {
    if (!isObserver(action.kind) || isPlain) return true;
    return (
      (kind !== 'no-route' || this.unknownPathResponse !== null) &&
      written.some((write) => write.node === node)
    );
  }

  private isCertain(kind: ActionKind, { count, byNode }: Evidence): boolean {
    return count >= countMin && [...(this.recipients.get(kind) ?? [])].every((node) => byNode.has(node));
  }

  private hasLasted(evidence: Evidence, nowNs: number): boolean {
    const mayBeStarting = mismatchesIn(evidence).some(({ reading }) => reading.mayBeStarting);
    return (
      nowNs - evidence.sinceNs >= certainAfterNs && (!mayBeStarting || nowNs >= this.options.readyMs * 1e6)
    );
  }

  /** Requests the unknown path, after the first read that returned 404. */
  private probeUnknownPath(): readonly Command[] {
    const found = [...this.evidence.values()]
      .flatMap(mismatchesIn)
      .find(({ action, reading }) => isObserver(action.kind) && reading.kind === 'no-route');
    if (this.hasProbed || found === undefined) return [];
    this.hasProbed = true;
    return [{ kind: 'send', node: found.node, ...unknownPath }];
  }
}

function certainFirst(one: Mismatch, other: Mismatch): number {
  return Number(other.isCertain) - Number(one.isCertain);
}

function mismatchesIn({ byNode }: Evidence): Mismatch[] {
  return [...byNode.values()].filter((mismatch) => mismatch !== null);
}
