/**
 * A follow-up for a system that claims that every node catches up. The others can serve without a node that never
 * does, so no history need show it. It is a stall in virtual time. A real run is only unknown, since its machine may be busy.
 *
 * It is an *epilogue*: unless it finds something, the run has the history, the samples and the hash that it had before. Where it
 * cannot tell, it adds a caveat. If it gave up, that is a doubt (contract/doubts.ts).
 */
import { faultEventsIn } from '../../contract/faultEvent.ts';
import { message } from '../../contract/messages/index.ts';
import { exitWarning } from '../../faults/faultReports.ts';
import { scriptStep, type FinishedRun, type Step } from '../followUp.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import type { Waits } from '../waits.ts';
import { commitGauge, showsOneCommit, unfollowedCommit } from './commitGauge.ts';
import { copyGauge, newKeyGauge, type OnBlind } from './copyGauge.ts';
import { hasChangedMembers, hasWholeRoster } from './finalDemand.ts';
import type { Gauge, Lag } from './lag.ts';
import { missedKey, writeWithout } from './missedWrite.ts';
import type { ProgressCheck } from './progressCheck.ts';
import { RepeatedMessages } from './repeatedMessages.ts';

type Paced = Pick<FinishedRun, 'progress' | 'stalls'>;

/**
 * A leader may search backwards by one entry with each heartbeat, which shows nowhere. So in virtual time, a node that
 * lacks this many entries gets the limit of a stall once more, up to `limitsMax` limits in all.
 */
const entriesPerLimit = 60;
const limitsMax = 5;
/** Real processes get the longer of the two, which outlasts the back-off of common Raft libraries. */
const realLimit = { leastMs: 30_000, paces: 5 };
/** Some programs repair a follower, or tell it the commit index, only along with a write. These come on top of one for each entry. */
const extraWrites = 3;
const pacesPerWrite = 4;
/** One for the run's own writes, and one for a write that a follower is made to miss. */
const stepsMax = 2;
/** The longest wait for a follower's commit index to rise for the first time. */
export const firstCommitMs = 60_000;

/** The longest that it takes, or 0 if it is not demanded. A node that is still getting further by then is not accused. */
export function catchUpMs(
  progress: ProgressCheck,
  { description, awaitsCatchUp, stalls }: RunnerOptions,
): number {
  if (awaitsCatchUp !== true || !description.catchesUp) return 0;
  return stepsMax * 2 * patienceMs({ progress, stalls }, Infinity);
}

export function* catchUp(run: FinishedRun): Iterable<Step> {
  const { history, roster, progress } = run;
  const { caveats, watch } = progress;
  // undemanded.ts and finalDemand.ts say why it is not demanded.
  if (run.catchUpMs === 0 || progress.stall !== undefined || !progress.isDemandedOf(roster.nodes)) return;
  if (hasChangedMembers(history)) return void caveats.push(message('catch-up-after-change'));
  if (!hasWholeRoster(history)) return void caveats.push(message('catch-up-after-problem'));
  if (faultEventsIn(history).some((event) => event.kind === 'disk-failed' && 'how' in event.failure))
    return void caveats.push(message('catch-up-after-corruption'));
  // Such a run lacks the evidence for a pass.
  if (faultEventsIn(history).some((event) => event.kind === 'recovery-write' && !event.ok)) return;
  const isUnfollowed = unfollowedCommit(watch, roster.nodes) !== undefined;
  if (isUnfollowed) yield* stepOf(run, awaitFirstCommit(run), firstCommitMs);
  let isBlind = false;
  const onBlind: OnBlind = (why) => {
    isBlind = true;
    if (roster.nodes.length < 2 || showsOneCommit(watch, roster.nodes)) return;
    if (why !== undefined || !isUnfollowed) caveats.push(why ?? message('catch-up-unseen'));
  };
  const byCommit = commitGauge(progress, roster.nodes);
  const gauge = byCommit ?? copyGauge(run, onBlind);
  if (gauge === undefined) return;
  let isLevel = false;
  const noting: Gauge = function* (pauseMs) {
    const lag = yield* gauge(pauseMs);
    isLevel = lag === undefined;
    return lag;
  };
  yield* stepOf(run, awaitEveryNode(run, noting));
  if (isLevel && !isBlind && byCommit === undefined && run.canCutFollower)
    yield* stepOf(run, awaitMissedWrite(run));
}

/** The script as one step, with a caveat if the step's time runs out first. */
function* stepOf(run: FinishedRun, script: Waits, limitMs = run.catchUpMs / stepsMax): Iterable<Step> {
  const { port, progress } = run;
  let hasEnded = false;
  function* whole(): Waits {
    yield* script;
    hasEnded = true;
  }
  yield {
    ...scriptStep(whole(), port.inMs(limitMs)),
    onExited: (node, why) => run.warn(exitWarning(node, why)),
    isEpilogue: true,
  };
  if (hasEnded) return;
  const { waitsFor } = progress.watch;
  const seconds = Math.round(limitMs / 1000);
  progress.caveats.push(
    waitsFor?.what === 'catch-up'
      ? message('catch-up-unfinished', { node: waitsFor.node, seconds })
      : message('catch-up-reads-unfinished', { seconds }),
  );
}

/** A short run may have ended before any follower learnt of a commit, so they get a few more writes before the warning. */
function* awaitFirstCommit({ progress, roster }: FinishedRun): Waits {
  const { watch, paceMs, caveats } = progress;
  const lag = (): ReturnType<typeof unfollowedCommit> => unfollowedCommit(watch, roster.nodes);
  const waitMs = Math.min(paceMs, firstCommitMs / (extraWrites * (pacesPerWrite + 2)));
  let writes = 0;
  for (let round = 0; round < extraWrites; round++) {
    if ((yield* progress.awaitService(roster.nodes, pacesPerWrite * waitMs)) !== undefined) writes++;
    yield* watch.until(() => lag() === undefined, waitMs);
    if (lag() === undefined) return;
  }
  caveats.push(
    writes === extraWrites ? message('followers-never-commit', lag()!) : message('commit-never-rose'),
  );
}

function* awaitEveryNode(run: FinishedRun, gauge: Gauge): Waits {
  // The pause keeps the first request out of the event with which the run would have ended.
  let lag = yield* gauge(1);
  while (lag !== undefined) {
    run.progress.watch.waitsFor = { what: 'catch-up', node: lag.node };
    lag = yield* awaitProgress(run, gauge, lag);
  }
  run.progress.watch.waitsFor = undefined;
}

function* awaitMissedWrite(run: FinishedRun): Waits {
  const absent = run.roster.nodes.findLast((node) => node !== run.fixedLeader)!;
  if (!(yield* writeWithout(run, absent))) return;
  const gauge = newKeyGauge(run, missedKey);
  yield* awaitEveryNode(run, function* (pauseMs) {
    const lag = yield* gauge(pauseMs);
    return lag && { ...lag, detail: message('missed-at-end', { detail: lag.detail, absent }) };
  });
}

/** Returns the lag that remains once a node has got further. If none does, it reports the node, or why it cannot. */
function* awaitProgress(run: FinishedRun, gauge: Gauge, first: Lag): Waits<Lag | undefined> {
  const { port, progress, roster } = run;
  const { watch, paceMs } = progress;
  const limitMs = patienceMs(run, first.entries);
  const startMs = port.elapsedMs();
  const endMs = startMs + limitMs;
  const repeated = new RepeatedMessages(first.node);
  let pauseMs = paceMs;
  for (let writes = 0, round = 1; ; round++) {
    const lag = yield* gauge(Math.max(paceMs, Math.min(pauseMs, endMs - port.elapsedMs())));
    if (lag?.position !== first.position) {
      watch.repeated = undefined;
      return lag;
    }
    if (lag.isProven && writes >= extraWrites && port.elapsedMs() >= startMs + progress.hurried(limitMs)) {
      report(run, lag, progress.hurried(limitMs), repeated);
      return undefined;
    }
    if (port.elapsedMs() >= endMs) {
      const waited = { node: lag.node, seconds: Math.round(limitMs / 1000), detail: lag.detail };
      progress.caveats.push(message(lag.isProven ? 'catch-up-without-writes' : 'catch-up-unproven', waited));
      return undefined;
    }
    watch.isWatching = true;
    watch.repeated = repeated;
    if ((yield* progress.awaitService(roster.nodes, pacesPerWrite * paceMs)) !== undefined) writes++;
    if (round >= first.entries + extraWrites) pauseMs *= 2;
  }
}

/** How long a node that lacks this many entries may stay where it is. */
function patienceMs({ progress, stalls }: Paced, entries: number): number {
  if (stalls === undefined) return Math.max(realLimit.leastMs, realLimit.paces * progress.paceMs);
  return Math.ceil(progress.limitMs * Math.min(limitsMax, 1 + entries / entriesPerLimit));
}

function report(run: FinishedRun, { node, detail }: Lag, limitMs: number, repeated: RepeatedMessages): void {
  const finding = message('left-behind', { node, seconds: Math.round(limitMs / 1000), detail });
  if (run.stalls === undefined) run.warn(message('may-be-left-behind', { finding }));
  else run.progress.onLeftBehind(node, finding, repeated);
}
