/**
 * Looks at the first requests of a run: does the program have these routes, and answer in the form that was said of it? If
 * it certainly does not, the run ends, instead of asking in vain until its time is over. The requests are those of the
 * clients, and part of the history. Pure.
 *
 * It ends as well if nobody ever answers (silence.ts).
 *
 * Certain means that for a second whoever was asked to do something either did not understand it or sent the client to
 * another node, and that nobody ever did it.
 *
 * Who looks for a key is rightly told 404 if it was never written, and some programs say that in the same words as that
 * there is no such route. So lookups count only where a node is asked for what it has acknowledged itself, and if it
 * answers them like a path that no program has, which is asked for once beside the clients.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { WireRequest } from '../../../nodes/kernel/wire.ts';
import { isObserver, type Action, type ActionKind } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Op } from '../../contract/event.ts';
import type { Command, Report, Run, WireOutcome } from '../../contract/world.ts';
import { Conversation, type SentRequest } from './conversation.ts';
import { classify, type Rejection, type Classification } from './classify.ts';
import { Silence, type SilenceKind } from './silence.ts';

export interface PreflightOptions {
  readonly run: Run;
  readonly profile: ApiProfile;
  /** Whom clients ask. */
  readonly entrances: readonly NodeId[];
  readonly actionOf: (invocation: Op) => Action;
  /** The last lines that a node has printed. */
  readonly printed: (node: NodeId) => string;
  /** How long nodes that accept connections may take to answer. */
  readonly readyMs: number;
}

/** A request that was not understood, or whose answer was not. */
export interface Mismatch extends SentRequest {
  readonly outcome: WireOutcome;
  readonly reading: Rejection;
  /** Else it may only have looked for what was never written. */
  readonly isCertain: boolean;
}

/** What became of the requests of one kind, as long as nobody understood them. */
interface Evidence {
  /** Since when they were certainly misunderstood, and how often. */
  readonly sinceNs: number;
  readonly count: number;
  /** The last word of each node; null: it sends clients to others. */
  readonly byNode: ReadonlyMap<NodeId, Mismatch | null>;
}

const none: Evidence = { sinceNs: 0, count: 0, byNode: new Map() };
const certainAfterNs = 1e9;
/** Whoever has understood all until then is looked at no longer. */
const looksForNs = 5e9;
const countMin = 4;

/** Whether a program has these, those who run it may not know; it can be judged without. */
const dispensable: ReadonlySet<ActionKind> = new Set([
  'cas',
  'delete',
  'remove',
  'release',
  'transfer',
  'sell',
  'leader',
]);

/** The run's own requests have numbers from 0. */
const nowhere = {
  id: -1,
  request: { method: 'GET', path: '/ordeal/no-such-route' },
  timeoutMs: 1000,
} as const;

export class Preflight implements Run {
  private readonly options: PreflightOptions;
  private readonly conversation: Conversation;
  private readonly evidence = new Map<ActionKind, Evidence>();
  /** Of whom each kind was asked: a directed test may ask one node alone. */
  private readonly asked = new Map<ActionKind, Set<NodeId>>();
  private readonly understood = new Set<ActionKind>(dispensable);
  /** How the program answers who asks for a path that it does not have. */
  private nowhereSays: string | null = null;
  private hasAskedNowhere = false;
  private hasEnded = false;
  private readonly silence: Silence;
  /** Set if the run ended because nobody answered. */
  unresponsive: SilenceKind | null = null;

  constructor(options: PreflightOptions) {
    this.options = options;
    this.silence = new Silence(options.entrances, options.readyMs);
    this.conversation = new Conversation(options.profile, options.actionOf);
  }

  /** One for each kind of operation that nobody understood, if that is certain of any; what changes something first. */
  get mismatches(): readonly Mismatch[] {
    const all = [...this.evidence];
    return all.some(([kind, evidence]) => this.isCertain(kind, evidence))
      ? all
          .map(([, evidence]) => evidence)
          .flatMap((evidence) => mismatchesIn(evidence).sort(surestFirst).slice(0, 1))
          .sort((one, other) => Number(isObserver(one.action.kind)) - Number(isObserver(other.action.kind)))
      : [];
  }

  on(report: Report, nowNs: number): readonly Command[] {
    const { run } = this.options;
    if (this.hasEnded || (this.evidence.size === 0 && nowNs > looksForNs)) return run.on(report, nowNs);
    if (report.kind === 'exited') this.silence.exited(report.node);
    if (report.kind === 'outcome') {
      const { id, outcome } = report;
      this.silence.heard(outcome);
      if (id === nowhere.id) {
        this.nowhereSays = outcome.kind === 'answer' ? wordsOf(nowhere.request, outcome) : null;
        this.hasAskedNowhere = this.nowhereSays !== null;
        return [];
      }
      const asked = this.conversation.answered(id, outcome);
      if (asked !== null) this.learn(asked, outcome, nowNs);
    }
    const commands = run.on(report, nowNs);
    for (const command of commands) {
      const asked = this.conversation.hear(command);
      if (asked === null) continue;
      const { node, action } = asked;
      const { kind } = action;
      this.asked.set(kind, (this.asked.get(kind) ?? new Set()).add(node));
      if (!this.understood.has(kind) && !this.evidence.has(kind)) this.evidence.set(kind, none);
    }
    // Whoever has done all that is asked of it was heard.
    this.unresponsive = this.evidence.size > 0 ? this.silence.at(nowNs) : null;
    this.hasEnded =
      this.unresponsive !== null ||
      [...this.evidence].some(
        ([kind, evidence]) => this.isCertain(kind, evidence) && nowNs - evidence.sinceNs >= certainAfterNs,
      );
    return this.hasEnded
      ? [...commands, ...run.on({ kind: 'interrupt' }, nowNs)]
      : [...commands, ...this.askNowhere()];
  }

  private learn(asked: SentRequest, outcome: WireOutcome, nowNs: number): void {
    const { profile, printed } = this.options;
    const { node, action } = asked;
    const evidence = this.evidence.get(action.kind);
    // Who does not answer says nothing about what it would understand.
    if (evidence === undefined || outcome.kind === 'refused' || outcome.kind === 'timeout') return;
    const reading = classify(asked, profile, outcome, () => printed(node));
    if (reading.kind === 'understood' || this.isAbsence(asked, outcome, reading)) {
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
      const isCertain = this.counts(asked, reading);
      byNode.set(node, { ...asked, outcome, reading, isCertain });
      const { sinceNs, count } = evidence;
      const counted = isCertain && { sinceNs: count === 0 ? nowNs : sinceNs, count: count + 1 };
      this.evidence.set(action.kind, { ...evidence, ...counted, byNode });
    }
  }

  /** It is said in other words that there is no such key than that there is no such route: so there is this one. */
  private isAbsence(
    { action, request }: SentRequest,
    outcome: WireOutcome,
    { kind }: Classification,
  ): boolean {
    return (
      kind === 'no-route' &&
      isObserver(action.kind) &&
      this.nowhereSays !== null &&
      this.nowhereSays !== wordsOf(request, outcome)
    );
  }

  private counts({ action, node, written }: SentRequest, { kind, isPlain = false }: Rejection): boolean {
    if (!isObserver(action.kind) || isPlain) return true;
    return (kind !== 'no-route' || this.nowhereSays !== null) && written.some((write) => write.node === node);
  }

  private isCertain(kind: ActionKind, { count, byNode }: Evidence): boolean {
    return count >= countMin && [...(this.asked.get(kind) ?? [])].every((node) => byNode.has(node));
  }

  /** Once somebody who looks for something was told 404. */
  private askNowhere(): readonly Command[] {
    const found = [...this.evidence.values()]
      .flatMap(mismatchesIn)
      .find(({ action, reading }) => isObserver(action.kind) && reading.kind === 'no-route');
    if (this.hasAskedNowhere || found === undefined) return [];
    this.hasAskedNowhere = true;
    return [{ kind: 'send', node: found.node, ...nowhere }];
  }
}

function surestFirst(one: Mismatch, other: Mismatch): number {
  return Number(other.isCertain) - Number(one.isCertain);
}

function mismatchesIn({ byNode }: Evidence): Mismatch[] {
  return [...byNode.values()].filter((said) => said !== null);
}

/** An answer without what differs from request to request: its path, its method, and numbers such as times. */
function wordsOf({ method, path }: WireRequest, outcome: WireOutcome): string {
  if (outcome.kind !== 'answer') return outcome.kind;
  const [asked = ''] = path.split('?', 1);
  const own = [path, asked, decoded(asked), method];
  const text = own.reduce((rest, part) => rest.replaceAll(part, ''), outcome.raw?.text ?? '');
  return `${outcome.status} ${text.replace(/[\d.:TZ+-]+/g, '')}`;
}

/** As a program may name it in its answer; submission.json may have a % in a path that encodes nothing. */
function decoded(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
