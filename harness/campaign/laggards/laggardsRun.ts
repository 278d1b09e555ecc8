/** Drives a run through its lapses (lapse.ts). Each is told as two rounds. */
import type { NodeId } from '../../base/ids.ts';
import { createPrng, type Prng } from '../../base/prng.ts';
import type { NemesisEvent } from '../../contract/event.ts';
import { roundEvents, type Absence, type RoundStart } from '../../contract/round.ts';
import { Groups } from '../../directed/rounds/groups.ts';
import { Operations, type Order } from '../../directed/rounds/operations.ts';
import { RoundsDirector } from '../../directed/rounds/roundsDirector.ts';
import { awaitSeenLeader } from '../../directed/rounds/seenLeader.ts';
import { crashOf } from '../../faults/disk.ts';
import type { DirectedRun, Director, Next } from '../../run/director.ts';
import { Backlogs } from '../../run/progress/backlogs.ts';
import { Runner } from '../../run/runner.ts';
import type { RunnerOptions } from '../../run/runnerOptions.ts';
import type { Waits } from '../../run/waits.ts';
import type { Lapse } from './lapse.ts';

/** The limits of the waits, as multiples of the system's pace. */
const paces = { service: 20, election: 4, operation: 4, messages: 0.5 } as const;
/** A restart comes after fewer messages than this, so before, during or just after the transfer of a snapshot. */
const messagesMax = 16;
const endingOperationsMax = 12;
/** As in rounds, the leader is seen without regular polls. */
const leaderPollMs = 60_000;

export function laggardsRun(lapses: readonly Lapse[], options: RunnerOptions): Runner {
  const operations = new Operations(options.workload);
  return new Runner({
    ...options,
    workload: operations.workload,
    timings: { ...options.timings, leaderPollMs },
    lead: (run) => new LaggardsDirector(lapses, run, operations, options),
  });
}

class LaggardsDirector implements Director {
  readonly warnings: readonly string[] = [];
  private readonly run: DirectedRun;
  private readonly options: RunnerOptions;
  private readonly operations: Operations;
  /** It has no rounds: it waits for the first leader, learns how to see one, and prepares the workload. */
  private readonly opening: RoundsDirector;
  private readonly groups: Groups;
  private readonly backlogs: Backlogs;
  private readonly waits: Waits;
  /** The last node that was seen to lead or to serve. */
  private leader: NodeId;
  private prng: Prng = createPrng('laggards');
  private rounds = 0;

  constructor(lapses: readonly Lapse[], run: DirectedRun, operations: Operations, options: RunnerOptions) {
    this.run = run;
    this.options = options;
    this.operations = operations;
    this.opening = new RoundsDirector({ rounds: [], hasEnding: false }, run, operations, options);
    this.groups = new Groups(run, crashOf(options.config));
    this.backlogs = new Backlogs(run.progress);
    this.leader = run.members[0]!;
    this.waits = this.steps(lapses);
  }

  dispatch(): Next {
    const next = this.opening.dispatch();
    return next === 'done' ? (this.waits.next().value ?? 'done') : next;
  }

  onEnd(): void {
    this.opening.onEnd();
  }

  private *steps(lapses: readonly Lapse[]): Waits {
    const { run, operations } = this;
    let isServing = yield* this.awaitService();
    if (isServing) yield* this.perform(operations.isWrite);
    for (const lapse of lapses) {
      if (!isServing) break;
      this.prng = createPrng(lapse.pick);
      isServing = (yield* this.leave(lapse)) && (yield* this.bringBack(lapse));
    }
    if (run.progress.stall !== undefined || this.groups.isStarting) return;
    // This ends the power losses after sends.
    run.port.setTraps([]);
    yield* this.connect(run.members, 'hold');
    if (!(yield* this.awaitService())) return;
    // A run in which some kind of operation never succeeded is vacuous.
    const isMissing: Order['suits'] = ({ f }) => operations.unsuccessful.includes(f);
    for (let left = endingOperationsMax; left > 0 && operations.unsuccessful.length > 0; left--)
      yield* this.perform(left % 2 === 0 ? operations.isRead : isMissing);
  }

  /** Here and below, the result says whether the group serves. */
  private *leave({ group: kind, absence, tail, backlog }: Lapse): Waits<boolean> {
    const { groups, backlogs, operations, leader: previous } = this;
    const { progress, port } = this.run;
    const { watch } = progress;
    const wasLeading = watch.hasRoles && watch.leaderOf(groups.current) === previous;
    backlogs.begin();
    yield* this.connect(groups.choose(kind, previous, this.prng), absence);
    const isCutOff = groups.absent.includes(previous);
    if (isCutOff && !groups.isDown(previous) && tail > 0)
      this.record(roundEvents.tail, { at: previous, writes: backlogs.leaveTail(previous, tail) });
    const sinceMs = port.elapsedMs();
    if (!(yield* this.awaitService())) return false;
    progress.onServed(port.elapsedMs() - sinceMs, wasLeading && isCutOff);
    // The new leader may have caught up from a snapshot, and a write would hide what that lacked.
    yield* this.perform(operations.isRead);
    yield* this.perform(operations.isWrite);
    const writes = yield* backlogs.write(this.leader, backlog);
    if (writes > 0) this.record(roundEvents.backlog, { at: this.leader, writes });
    return true;
  }

  private *bringBack({ absence, restarts }: Lapse): Waits<boolean> {
    const { groups, prng } = this;
    const { members, progress } = this.run;
    const chosen = [...new Set([this.leader, ...groups.absent, ...prng.shuffle(members)])];
    const group = members.filter((node) => chosen.indexOf(node) < groups.majority);
    const restarted = restarts === true ? groups.absent.find((node) => group.includes(node)) : undefined;
    yield* this.connect(group, absence, restarted);
    if (restarted !== undefined && !groups.isStarting) {
      yield* progress.watch.messages(prng.int(0, messagesMax), paces.messages * progress.paceMs);
      yield* groups.restart(restarted);
    }
    return yield* this.awaitService();
  }

  private *connect(group: readonly NodeId[], absence: Absence, restarted?: NodeId): Waits {
    const absent = this.run.members.filter((node) => !group.includes(node));
    const start: RoundStart = { number: ++this.rounds, group, absent, absence };
    this.record(roundEvents.start, { ...start, ...(restarted !== undefined && { restarted }) });
    yield* this.groups.leaveOut(absent, absence);
  }

  /** Demands a write if the system claims that the group can accept one. */
  private *awaitService(): Waits<boolean> {
    const { groups, backlogs } = this;
    const { progress, faults } = this.run;
    const { watch } = progress;
    const group = groups.current;
    // A node may wait for its peers before it listens. No fault can be aimed at it until then.
    if (groups.isStarting) return false;
    if (!progress.canProbe) yield* awaitSeenLeader(this.run, group, paces.election * progress.paceMs);
    const server = yield* faults.down.length === 0 && progress.isDemandedOf(group)
      ? progress.demand(group, backlogs.entries)
      : progress.awaitService(group, paces.service * progress.paceMs);
    if (server === undefined && progress.canProbe) return false;
    // A follower may have forwarded the write.
    if (server !== undefined && watch.followsStatus && watch.hasRoles)
      yield* awaitSeenLeader(this.run, group, paces.election * progress.paceMs);
    const seen = watch.hasRoles ? watch.leaderOf(group) : undefined;
    this.leader = seen ?? group.find((node) => node === server) ?? watch.leaderOf(group) ?? group[0]!;
    if (seen === undefined) return true;
    const { term } = watch.views.get(seen)!;
    this.record(roundEvents.leader, { node: seen, term });
    // The start of a fault records whether it hit the leader.
    faults.leaderWatch.onSample(seen, { role: 'leader', term });
    return true;
  }

  /** One operation of the workload, which the history records. */
  private *perform(suits: Order['suits']): Waits {
    const { run, prng, operations, leader } = this;
    const { entrances, progress } = run;
    const isAtFirst = this.options.profile?.writesAtFirst === true || !entrances.includes(leader);
    const timeoutMs = paces.operation * progress.paceMs;
    const invocation = operations.invoke(run, {
      node: isAtFirst ? entrances[0]! : leader,
      suits,
      timeoutMs,
      prng,
    });
    yield* progress.watch.until(() => !operations.isOpen(invocation), timeoutMs);
  }

  private record(f: string, value: NemesisEvent['value']): void {
    this.run.clients.recordNemesis({ f, value }, this.run.port.nowNs);
  }
}
