/** Drives a run through its rounds, from a cluster that serves to one that is whole again. */
import type { NodeId } from '../../base/ids.ts';
import { createPrng, type Prng } from '../../base/prng.ts';
import { testsReferenceModel } from '../../contract/config.ts';
import type { Op } from '../../contract/event.ts';
import { roundEvents, type Round, type RoundStart } from '../../contract/round.ts';
import { isLeaderless } from '../../contract/systemDescription.ts';
import { crashOf } from '../../faults/disk.ts';
import { awaitLeader, record } from '../../run/actions.ts';
import type { DirectedRun, Director, Next } from '../../run/director.ts';
import { Backlogs } from '../../run/progress/backlogs.ts';
import type { RunnerOptions } from '../../run/runnerOptions.ts';
import type { Waits } from '../../run/waits.ts';
import { FollowerRequests } from './followers.ts';
import { Groups } from './groups.ts';
import { MemberRequests } from './memberRequests.ts';
import type { Operations, Order } from './operations.ts';

export interface RoundsScript {
  readonly rounds: readonly Round[];
  /** Whether the whole cluster then has to serve. That is evidence for a pass, which a shrunk failure may not need. */
  readonly hasEnding: boolean;
}

/** The limits of the waits, as multiples of the system's pace. */
const paces = {
  start: 30,
  election: 4,
  catchUp: 20,
  operation: 4,
  firstMessage: 1,
  messages: 0.2,
  responses: 0.5,
  calm: 3,
} as const;
/** Enough to include a write and a few heartbeats. */
const calmMessagesPerNode = 8;
/** A returning node restarts after fewer messages than this, so before, during or just after the transfer of a snapshot. */
const returnMessagesMax = 16;
const endingOperationsMax = 12;
/** The share of a round's writes that may be compare-and-sets. */
const anyUpdateShare = 0.25;

export class RoundsDirector implements Director {
  readonly warnings: readonly string[] = [];
  private readonly run: DirectedRun;
  private readonly options: RunnerOptions;
  private readonly operations: Operations;
  private readonly groups: Groups;
  private readonly backlogs: Backlogs;
  private readonly members: MemberRequests | undefined;
  private readonly followerReads: FollowerRequests;
  private readonly followerWrites: FollowerRequests;
  private readonly waits: Waits;
  /** The last node that was seen to lead or to serve. */
  private leader: NodeId;
  /** That of the current round. */
  private prng: Prng = createPrng('rounds');

  constructor(script: RoundsScript, run: DirectedRun, operations: Operations, options: RunnerOptions) {
    const { membership } = options;
    this.run = run;
    this.options = options;
    this.operations = operations;
    this.groups = new Groups(run, crashOf(options.config));
    this.backlogs = new Backlogs(run.progress);
    this.members = membership && new MemberRequests(run, membership);
    this.followerReads = new FollowerRequests(operations);
    this.followerWrites = new FollowerRequests(operations);
    this.leader = run.members[0]!;
    this.waits = this.steps(script);
    run.progress.watch.isWatching = true;
  }

  dispatch(): Next {
    return this.waits.next().value ?? 'done';
  }

  onEnd(): void {
    this.operations.release();
    this.run.progress.watch.isWatching = false;
  }

  private *steps({ rounds, hasEnding }: RoundsScript): Waits {
    yield* this.begin();
    for (const [index, round] of rounds.entries()) {
      this.prng = createPrng(round.pick);
      yield* this.connect(round, index + 1);
      // A node may wait for its peers before it listens. No fault can be aimed at it until then.
      if (this.groups.isStarting) break;
      yield* this.play(round);
      if (this.run.progress.stall !== undefined) return;
    }
    if (hasEnding) yield* this.end(rounds.length + 1);
  }

  private *begin(): Waits {
    const { progress, members } = this.run;
    const { watch } = progress;
    const server = yield* progress.awaitService(members, this.ms(paces.start));
    progress.hasServed = server !== undefined;
    if (watch.followsStatus) yield* this.awaitSeenLeader(members);
    else if (!progress.canProbe) yield* watch.until(() => watch.hasRoles, this.ms(paces.election));
    if (!watch.hasRoles && !testsReferenceModel(this.options.config)) {
      watch.traffic.startLearning();
      yield* progress.awaitService(members, this.ms(paces.responses));
      yield* watch.messages(calmMessagesPerNode * members.length, this.ms(paces.calm));
      watch.traffic.endLearning();
    }
    this.follow(server);
    // Its first operation, such as opening the accounts, is needed by all others.
    if (this.options.workload.precondition !== undefined)
      yield* this.responses(this.write(1), paces.operation);
  }

  private *connect({ group: kind, absence, restarts }: Round, number: number): Waits {
    const { groups, prng } = this;
    const { members, progress } = this.run;
    const group = groups.choose(kind, this.leader, prng);
    const absent = members.filter((node) => !group.includes(node));
    const member = prng.pick(group);
    const returning = kind === 'returning' ? groups.absent.find((node) => group.includes(node)) : undefined;
    const restarted = returning ?? (group.includes(this.leader) ? this.leader : member);
    const start: RoundStart = { number, group, absent, absence, ...(restarts === true && { restarted }) };
    this.reportLeaders();
    record(this.run, { f: roundEvents.start, value: { ...start } });
    this.backlogs.begin();
    yield* groups.leaveOut(absent, absence);
    if (restarts !== true || groups.isStarting) return;
    if (returning !== undefined)
      yield* progress.watch.messages(prng.int(0, returnMessagesMax), this.ms(paces.responses));
    yield* groups.restart(restarted);
  }

  private *play(round: Round): Waits {
    const { progress } = this.run;
    const { watch } = progress;
    this.leaveTail(round.tail);
    this.write(round.earlyWrites);
    this.changeMembers(round.earlyChanges);

    if (round.isHasty === true) yield* watch.messages(1, this.ms(paces.firstMessage));
    const server = round.isHasty === true ? undefined : yield* this.awaitLeader();
    if (progress.stall !== undefined) return;
    yield* watch.messages(round.messagesBefore ?? 0, this.ms(paces.messages));

    if (this.follow(server)) {
      this.changeMembers(round.changes);
      const writes = this.write(round.writes);
      this.writeAtFollowers(round.followerWrites);
      if (round.awaitsWrites === true) yield* this.responses(writes, paces.responses);
      yield* watch.messages(round.messagesAfter ?? 0, this.ms(paces.messages));
    }
    if (round.reads === true) yield* this.read();
    if (round.followerReads === true) this.readAtFollowers();
    if (round.demands === true) yield* this.demand(round.group === 'returning');
    if (progress.stall !== undefined) return;
    if (round.readsThenWrites === true)
      for (const suits of [this.operations.isRead, this.operations.isWrite])
        yield* this.responses([this.invoke(this.leader, suits)], paces.operation);
    yield* this.writeBacklog(round.backlog);
  }

  /** A group that only waits for a node to catch up says nothing about the pace, and gets time even if nothing is claimed. */
  private *demand(isCatchingUp: boolean): Waits {
    if (this.members !== undefined) yield* this.members.restore();
    if (isCatchingUp) this.follow(yield* this.probe(paces.catchUp));
    else if (this.mustServe) this.follow(yield* this.awaitService());
  }

  /** Reconnects all nodes, and lets each kind of operation succeed, so that the run has something to check. */
  private *end(number: number): Waits {
    const { operations } = this;
    // This ends the power losses after sends.
    this.run.port.setTraps([]);
    yield* this.connect({ pick: 0, group: 'all', absence: 'hold' }, number);
    if (this.members !== undefined) yield* this.members.restore();
    this.follow(yield* this.awaitLeader());
    if (this.run.progress.stall === undefined) this.follow(yield* this.awaitService());
    if (this.run.progress.stall !== undefined) return;
    // A write would hide what the replicas have lost or disagree on, so there is one only if none has succeeded.
    for (let left = endingOperationsMax; left > 0 && operations.unsuccessful.length > 0; left--) {
      const isMissing: Order['suits'] = ({ f }) => operations.unsuccessful.includes(f);
      const invocation = this.invoke(this.leader, left % 2 === 0 ? operations.isRead : isMissing);
      yield* this.responses([invocation], paces.operation);
    }
  }

  private get mustServe(): boolean {
    const { groups, members, run } = this;
    const isWhole = members?.isUnchanged !== false && !groups.isStarting && run.faults.down.length === 0;
    return isWhole && run.progress.isDemandedOf(groups.current);
  }

  private get isLeaderless(): boolean {
    return isLeaderless(this.options.description) && !this.run.progress.watch.seesLeaders;
  }

  /** Probes are the last resort: the deepest bugs need a leader that has not yet written in its term. */
  private *awaitLeader(): Waits<NodeId | undefined> {
    const { progress, port } = this.run;
    const { watch } = progress;
    const { current: group, majority } = this.groups;
    const isTooSmall = group.length < majority && this.members?.isUnchanged !== false;
    if (this.isLeaderless || isTooSmall) return undefined;
    const sinceMs = port.elapsedMs();
    if (watch.seesLeaders) yield* this.awaitSeenLeader(group);
    const leader = watch.leaderOf(group);
    if (leader !== undefined) {
      progress.onServed(port.elapsedMs() - sinceMs, leader !== this.leader);
      return undefined;
    }
    if (watch.seesLeaders && !this.mustServe) return undefined;
    return yield* this.awaitService(sinceMs);
  }

  /** Samples and messages show a new leader at once. A status has to be asked for, and the last one may be old. */
  private awaitSeenLeader(group: readonly NodeId[]): Waits {
    const { watch } = this.run.progress;
    const isSeen = (): boolean => watch.leaderOf(group) !== undefined;
    if (!watch.followsStatus) return watch.until(isSeen, this.ms(paces.election));
    watch.forgetRoles(group);
    return awaitLeader(this.run, isSeen, this.ms(paces.election));
  }

  private *awaitService(sinceMs = this.run.port.elapsedMs()): Waits<NodeId | undefined> {
    const { progress, port } = this.run;
    const probedMs = port.elapsedMs();
    const server = yield* this.probe(paces.election);
    if (server === undefined) return undefined;
    const servedMs = port.elapsedMs();
    const fromMs = this.wasWaitNeedless(servedMs - probedMs) ? probedMs : sinceMs;
    progress.onServed(servedMs - fromMs, false);
    return server;
  }

  /** Returns the node that accepted a write. `limit` applies if the group does not have to. */
  private probe(limit: number): Waits<NodeId | undefined> {
    const { progress } = this.run;
    const group = this.groups.current;
    if (this.mustServe) return progress.demand(group, this.backlogs.entries);
    return progress.awaitService(group, this.ms(limit));
  }

  /**
   * Gossip can look like a leader's traffic, and a group that serves promptly had a leader that was not seen. The wait for one
   * is a multiple of the pace, which would multiply in every round if such a wait counted.
   */
  private wasWaitNeedless(probingMs: number): boolean {
    const { description } = this.options;
    return isLeaderless(description) || probingMs <= this.run.progress.paceMs;
  }

  /** Moves on to the group's leader, or else to the node that served. Returns false if the group has to elect one first. */
  private follow(server: NodeId | undefined): boolean {
    const { watch } = this.run.progress;
    const group = this.groups.current;
    const seen = watch.leaderOf(group);
    const leader = seen ?? group.find((node) => node === server);
    if (leader === undefined && watch.seesLeaders) return false;
    this.leader = leader ?? this.prng.pick(group);
    if (seen !== undefined && watch.hasRoles)
      record(this.run, { f: roundEvents.leader, value: { node: seen, term: watch.views.get(seen)!.term } });
    return true;
  }

  /** The start of a fault records whether it hit the leader. A program's samples have told that already. */
  private reportLeaders(): void {
    const { faults, progress } = this.run;
    if (!testsReferenceModel(this.options.config)) return;
    for (const [node, { isLeader, term }] of progress.watch.views)
      if (isLeader === true) faults.leaderWatch.onSample(node, { role: 'leader', term });
  }

  private leaveTail(count = 0): void {
    const { leader, groups } = this;
    if (count > 0 && groups.absent.includes(leader) && !groups.isDown(leader))
      record(this.run, {
        f: roundEvents.tail,
        value: { at: leader, writes: this.backlogs.leaveTail(leader, count) },
      });
  }

  private *writeBacklog(count = 0): Waits {
    const writes = yield* this.backlogs.write(this.leader, count);
    if (writes > 0) record(this.run, { f: roundEvents.backlog, value: { at: this.leader, writes } });
  }

  private changeMembers(count = 0): void {
    const { leader, groups } = this;
    if (count === 0) return;
    const unreachable = groups.absent.includes(leader) ? groups.current : groups.absent;
    this.members?.change(leader, count, unreachable, this.prng);
  }

  /** Without a leader, the writes after the first race with it from other nodes. */
  private write(count = 0): readonly (Op | undefined)[] {
    const { operations, prng } = this;
    return Array.from({ length: count }, (_, index) => {
      const node = index > 0 && this.isLeaderless ? prng.pick(this.groups.current) : this.leader;
      return this.invoke(node, prng.chance(anyUpdateShare) ? operations.isUpdate : operations.isWrite);
    });
  }

  /** The reads of leaders stay open, so that they can meet the messages that the next round releases. */
  private *read(): Waits {
    const { members, progress } = this.run;
    const { isRead } = this.operations;
    if (progress.watch.seesLeaders) for (const node of progress.watch.claimants) this.invoke(node, isRead);
    else
      for (const node of this.prng.shuffle(members))
        yield* this.responses([this.invoke(node, isRead)], paces.messages);
  }

  /** Where no leader is seen, `read` has asked every node. */
  private readAtFollowers(): void {
    const { followerReads, operations } = this;
    const { watch } = this.run.progress;
    if (!watch.seesLeaders || !followerReads.areWorthwhile) return;
    for (const node of this.followers(watch.claimants))
      followerReads.add(this.invoke(node, operations.isRead));
  }

  private writeAtFollowers(count = 0): void {
    const { followerWrites, operations, prng } = this;
    if (count === 0 || this.options.profile?.writesAtFirst === true || !followerWrites.areWorthwhile) return;
    for (const node of prng.shuffle(this.followers([this.leader])).slice(0, count))
      followerWrites.add(this.invoke(node, operations.isUpdate));
  }

  /** The other running nodes that clients can reach. */
  private followers(leaders: readonly NodeId[]): readonly NodeId[] {
    const { members, entrances } = this.run;
    const isAvailable = (node: NodeId): boolean => entrances.includes(node) && !this.groups.isDown(node);
    return members.filter((node) => !leaders.includes(node) && isAvailable(node));
  }

  private invoke(wanted: NodeId, suits: Order['suits']): Op | undefined {
    const { run, prng, operations } = this;
    const { profile, timings } = this.options;
    const reachable = run.entrances.includes(wanted) ? wanted : prng.pick(run.entrances);
    const node =
      profile?.writesAtFirst === true && suits !== operations.isRead ? run.entrances[0]! : reachable;
    if (this.groups.isDown(node)) return undefined;
    const timeoutMs = Math.max(timings?.attemptTimeoutMs ?? 0, this.ms(paces.operation));
    return operations.invoke(run, { node, suits, timeoutMs, prng });
  }

  private responses(invocations: readonly (Op | undefined)[], limit: number): Waits {
    const areComplete = (): boolean => !invocations.some((one) => this.operations.isOpen(one));
    return this.run.progress.watch.until(areComplete, this.ms(limit));
  }

  private ms(multiple: number): number {
    return multiple * this.run.progress.paceMs;
  }
}
