/**
 * Plays a directed test until its situation has arisen. With a known leader, once is usually enough. Otherwise a test
 * that aims at the leader is played with each node as node 1. All attempts share one run, each on keys of its own, so
 * one command repeats them and a violation in any of them counts. If the situation never arises, the history says so.
 */
import type { NodeId } from '../base/ids.ts';
import { expectedEvent } from '../checkers/expectations.ts';
import type { NodeResponse } from '../client/client.ts';
import type { Op } from '../contract/event.ts';
import type { SituationCause } from '../contract/faultEvent.ts';
import { distinct, type Phrase } from '../contract/messages/index.ts';
import { stretchOf, type Pace } from '../contract/pace.ts';
import type { Statement } from '../contract/statement.ts';
import type { Invocation } from '../generator/generator.ts';
import type { Completion } from '../generator/interpreter.ts';
import { awaitAnswers, awaitFaults, awaitRestarts, record } from '../run/actions.ts';
import type { DirectedRun, Director, Next } from '../run/director.ts';
import { sleep, waitUntil, type Waits } from '../run/waits.ts';
import { aimOf, AttemptWatch, type Aim, type AttemptEnd } from './attemptWatch.ts';
import { looksAgain, faultsIn, type DirectedTest } from './directedTest.ts';
import { LateReads } from './lateReads.ts';
import { surveyLeader, type Probe } from './leaderSurvey.ts';
import { Patience } from './patience.ts';
import { PromiseRecord } from './promiseRecord.ts';
import { Script, type ScriptOptions } from './script.ts';
import { FinalLook } from './secondLook.ts';

export interface AttemptsOptions extends Pick<
  ScriptOptions,
  'leadership' | 'hasFixedLeader' | 'timeoutMs' | 'withinMs' | 'conditions' | 'modelOptions'
> {
  /** Undefined if unknown. */
  readonly pace: Pace | undefined;
  /** The node that the program is told to make its first leader. */
  readonly assumed: NodeId | undefined;
  /** A write that no workload reads, if clients may send it to any node. */
  readonly probe: Probe | undefined;
  /** Whether preparatory, closing and final reads wait for the last write to appear. */
  readonly waitsForWrites: boolean;
  /** Present if its promises judge the test. */
  readonly statement?: Statement | undefined;
}

/** A program has already accepted a write, so one that reports its leader does so within this time. */
const reportMs = 2000;
/** Leadership may move between attempts, so one turn for each node can miss it. */
const turnsMax = 3;
/** One stall may be a run of split votes. */
const stallsMax = 2;
/** Time for a node that rejoins with a higher term to depose the leader. */
const rejoinMs = 500;

export class Attempts implements Director {
  readonly readsAll: true | undefined;
  readonly skipsHealing: boolean;
  private readonly test: DirectedTest;
  private readonly run: DirectedRun;
  private readonly options: AttemptsOptions;
  private readonly aim: Aim;
  private readonly lateReads: LateReads | null;
  private readonly record: PromiseRecord | undefined;
  private readonly waits: Waits = this.playAll();
  private readonly notes = new Set<Phrase>();
  private readonly ends: AttemptEnd[] = [];
  /** The nodes that have had their turn as node 1. */
  private readonly tried = new Set<NodeId>();
  private script: Script | undefined;
  private finalLook: FinalLook | undefined;
  private isSettled = false;
  /** An attempt has shown that a supposed leader did not lead. */
  private isMisled = false;

  constructor(test: DirectedTest, run: DirectedRun, options: AttemptsOptions) {
    this.test = test;
    this.run = run;
    this.options = options;
    this.readsAll = test.readsAll;
    this.skipsHealing = test.steps.some((step) => 'staysAway' in step);
    const seeksLeader = options.leadership === 'observed' && test.isLeaderGiven !== true;
    this.aim = seeksLeader ? aimOf(test, options.hasFixedLeader) : 'nobody';
    this.lateReads = options.waitsForWrites ? new LateReads(stretchOf(options.pace)) : null;
    const { statement, modelOptions = {}, conditions } = options;
    this.record = statement && new PromiseRecord(run, modelOptions, conditions.includes('virtual-time'));
  }

  get warnings(): readonly Phrase[] {
    return distinct([...this.notes]);
  }

  dispatch(): Next {
    const next = this.waits.next().value ?? 'done';
    this.record?.flush();
    return next;
  }

  observe(op: Op): void {
    this.script?.handle(op);
  }

  onResponse(response: NodeResponse): void {
    this.script?.onResponse(response);
    this.record?.onResponse(response);
  }

  amend(invocation: Op, completion: Completion, nowNs: number): Completion {
    const amended = this.script?.amend(invocation, completion, nowNs) ?? completion;
    this.finalLook?.observe(invocation, amended);
    this.record?.onCompletion(invocation, completion, amended);
    return amended;
  }

  furtherReads(): readonly Invocation[] {
    return this.finalLook?.take(this.run.entrances) ?? [];
  }

  onEnd(isInterrupted: boolean): void {
    const { run } = this;
    this.record?.onEnding();
    // Reads that wait for convergence ask every node anyway.
    if (this.lateReads !== null && this.test.workload === 'register' && run.settling === undefined)
      this.finalLook = new FinalLook(this.lateReads);
    // A refusal is excused only by an attempt that worked.
    const refused = this.ends.find((end) => end.kind === 'refused');
    if (refused !== undefined && this.count('played') === 0 && !isInterrupted)
      record(run, expectedEvent(refused.expected));
    if (this.test.waivesRecovery === true) record(run, { f: 'recovery-waived', value: {} });
    if (!this.isSettled) record(run, { f: 'no-situation', value: { cause: this.cause } });
  }

  private get cause(): SituationCause {
    const stalls = this.ends.filter((end) => end.kind === 'stalled');
    if (stalls.length >= stallsMax)
      return stalls.every(({ isFailover }) => isFailover) ? 'no-failover' : 'stalled';
    return this.ends.length >= this.attemptsMax ? 'missed' : 'unfinished';
  }

  private get attemptsMax(): number {
    return turnsMax * this.run.members.length;
  }

  /** Reads went on without each node in all its turns. So followers serve them, and they do not show a missed leader. */
  private get readsNeedNoLeader(): boolean {
    const { ends } = this;
    return ends.length >= this.attemptsMax && ends.every((end) => end.kind === 'missed' && end.isRead);
  }

  private count(kind: AttemptEnd['kind']): number {
    return this.ends.filter((end) => end.kind === kind).length;
  }

  private newPatience(): Patience {
    const { leadership, pace, statement } = this.options;
    const retriesMs = statement && 1000 * statement.patience;
    return new Patience({ hasLeader: leadership !== 'none', pace, settling: this.run.settling, retriesMs });
  }

  private *playAll(): Waits {
    const { port, faults } = this.run;
    const { leadership } = this.options;
    if (leadership !== 'none') {
      const endNs = port.atMs(leadership === 'reported' ? this.newPatience().availabilityMs : reportMs);
      yield* waitUntil(port, () => !faults.leaderWatch.awaitsReport, endNs);
    }
    for (;;) {
      const candidate = yield* this.choose();
      this.isSettled = this.settles(yield* this.play(candidate), candidate);
      if (this.isSettled || this.count('stalled') >= stallsMax || this.ends.length >= this.attemptsMax)
        return;
      yield* this.restore();
    }
  }

  /** The node that the next attempt tries first as node 1. */
  private *choose(): Waits<NodeId> {
    const { run, aim, tried } = this;
    const { leadership, assumed, probe } = this.options;
    const { leaderWatch } = run.faults;
    const isFirst = this.ends.length === 0;
    if (leadership === 'none') return run.members[0]!;
    // A follower of a fixed leader may take a write for itself, which only a test aimed at the leader has to risk.
    const needsLeader = aim === 'leader' || (aim === 'follower' && assumed === undefined);
    const isSurveyed = probe !== undefined && (!isFirst || (needsLeader && leaderWatch.leader === null));
    const patienceMs = isFirst ? 0 : this.newPatience().availabilityMs;
    const winners = isSurveyed ? yield* surveyLeader(run, probe, patienceMs) : [];
    const { leader, reported } = leaderWatch;
    if (leader !== null && !this.isMisled) return leader;
    if (isFirst && assumed !== undefined) return reported ?? assumed;
    const untried = run.members.filter((node) => !tried.has(node));
    // The route outweighs the luck of one round, but not a clear result.
    const votes = (node: NodeId): number =>
      winners.filter((winner) => winner === node).length + (node === reported ? 1.5 : 0);
    if (untried.length > 0) return untried.toSorted((a, b) => votes(b) - votes(a))[0]!;
    return run.members[this.ends.length % run.members.length]!;
  }

  private *play(candidate: NodeId): Waits<AttemptWatch> {
    const { run, test, ends, lateReads } = this;
    const attempt = new AttemptWatch(
      run,
      this.aim !== 'nobody' && this.count('refused') + 1 < run.members.length,
    );
    this.script = new Script(test.steps, run, {
      ...this.options,
      patience: this.newPatience(),
      looksAgain: looksAgain(this.test),
      endsWhenUnmet: test.level === 'none',
      record: this.record,
      reliesOn: test.reliesOn,
      candidate,
      keySuffix: ends.length === 0 ? '' : `-try${ends.length + 1}`,
      lateReads,
      attempt,
      warn: (warning) => this.notes.add(warning),
    });
    yield* this.script.play();
    return attempt;
  }

  /** Takes note of an attempt. Returns whether the history now shows what the test is about. */
  private settles({ end: observed, aimed }: AttemptWatch, candidate: NodeId): boolean {
    const { aim, tried, run } = this;
    const end: AttemptEnd = observed.kind === 'missed' && aim !== 'leader' ? { kind: 'played' } : observed;
    this.ends.push(end);
    if (end.kind === 'unmet') return true;
    if (end.kind === 'stalled') return false;
    // A candidate that let another node serve the first operation was not the leader.
    tried.add(candidate).add(aimed?.node ?? candidate);
    if (aim !== 'leader') return end.kind === 'played';
    const isKnown = aimed?.isKnown === true;
    this.isMisled ||= isKnown && end.kind === 'missed';
    if (isKnown && !this.isMisled) return end.kind === 'played';
    if (run.members.some((node) => !tried.has(node))) return false;
    if (this.count('played') === 0 && !this.readsNeedNoLeader) return false;
    record(run, { f: 'each-node-tried', value: { attempts: this.ends.length } });
    return true;
  }

  /** Ends what an attempt has left in place. */
  private *restore(): Waits {
    const { run } = this;
    run.breakpoint.clear();
    for (const fault of faultsIn(this.test)) {
      run.faults.stop(fault);
      yield* awaitFaults(run);
    }
    yield* awaitRestarts(run);
    yield* awaitAnswers(run);
    yield* sleep(run.port, rejoinMs * stretchOf(this.options.pace));
  }
}
