/** The situations of systems that have a leader. Section numbers refer to Ongaro's thesis. */
import type { NodeId } from '../../base/ids.ts';
import type { Waits } from '../waits.ts';
import { absence, crash, cut, delay, pause, powerLoss, unreliability } from './means.ts';
import type { Circumstances, Situation, Traits } from './situation.ts';
import type { Stage } from './stage.ts';

function hasLeader(traits: Traits): boolean {
  return traits.hasLeader;
}

function elects({ mayFailOver, nodes }: Traits): boolean {
  return mayFailOver && nodes >= 3;
}

/** Waits until a group has a leader of its own that has served. Returns that leader. */
function* takeover({ wait }: Stage, group: readonly NodeId[]): Waits<NodeId | undefined> {
  const successor = yield* wait.successor(group);
  yield* wait.attempts(group);
  return successor;
}

/**
 * The leader keeps as many followers as it can without a majority. The cut holds back their last replies, which must confirm no
 * later read (§6.4). It heals in steps: first the old messages reach the leader and the other followers, and then the leader hears
 * its successor, who cannot yet repair its log.
 */
export const leaderInMinority: Situation = {
  suits: hasLeader,
  needs: [cut],
  modes: ['hold'],
  *play(stage) {
    const { leader, wait } = stage;
    const minority = stage.minorityWith(leader);
    const majority = stage.except(...minority);
    yield* stage.divideClients(minority);
    const unanswered = yield* stage.aside(stage.start(cut, { from: majority, to: minority }));
    yield* wait.briefly(0.15);
    const split = yield* stage.start(cut, { nodes: minority });
    yield* stage.stop(unanswered);
    const successor = yield* takeover(stage, majority);
    if (successor !== undefined) {
      const unheard = yield* stage.aside(stage.start(cut, { from: [successor], to: minority, mode: 'drop' }));
      yield* stage.aside(stage.start(cut, { from: minority, to: [successor] }));
      stage.sendClientsTo([leader]);
      yield* wait.briefly(0.1);
      stage.restKeys();
      yield* stage.stop(split);
      yield* wait.briefly(0.2);
      yield* stage.stop(unheard);
      yield* wait.briefly(0.4);
    }
    return stage.isLeaderKnown;
  },
};

/** The leader dies as the lagging nodes return, and only one node of the new majority has the latest writes (§3.6.1). */
function* returnAsLeaderDies(stage: Stage, lagging: readonly NodeId[]): Waits<boolean> {
  const { leader, wait } = stage;
  const gone = stage.minorityWith(leader, ...lagging);
  const rest = stage.except(...gone);
  // The followers then learn of a commit well after its client, and the new leader takes a while to catch them up.
  yield* stage.aside(stage.start(delay, { target: 'all', delayMs: Math.round(wait.paceMs / 20) }));
  yield* wait.attempts([leader]);
  if (gone.length > 1) yield* stage.aside(stage.start(absence, { nodes: gone.slice(1) }));
  yield* stage.leaveOut([leader], [...crash, ...absence]);
  stage.sendClientsTo(rest);
  return (yield* takeover(stage, rest)) !== undefined && stage.isLeaderKnown;
}

export const laggingNodeReturns: Situation = {
  suits: elects,
  needs: [absence],
  adds: [crash, delay],
  modes: ['reset'],
  *play(stage) {
    const lagging = stage.except(stage.leader).slice(0, stage.minoritySize);
    const current = stage.except(...lagging);
    stage.sendClientsTo(current);
    yield* stage.leaveOut(lagging, absence);
    if (!(yield* stage.wait.service(current))) return false;
    stage.restKeys();
    return yield* returnAsLeaderDies(stage, lagging);
  },
};

/**
 * Each leader is cut off as soon as it is elected, and gets writes that it cannot commit. Its predecessor returns, and is
 * needed for the next majority. The logs diverge as in Figure 3.7.
 */
export const leadersInSuccession: Situation = {
  suits: elects,
  needs: [cut],
  modes: ['reset'],
  *play(stage) {
    let { leader } = stage;
    // These stay away throughout, so that each majority is a bare one.
    const bystanders = stage.minorityWith(leader).slice(1);
    if (bystanders.length > 0) yield* stage.aside(stage.start(cut, { nodes: bystanders }));
    for (let count = 0; count < 3; count++) {
      yield* stage.leaveOut([leader], cut);
      if (stage.seesElections) stage.sendClientsTo([leader]);
      else yield* stage.divideClients([leader]);
      const successor = yield* stage.wait.successor(stage.except(leader, ...bystanders));
      if (successor === undefined) return false;
      // It replicates what it has, but nothing of its own term.
      yield* stage.wait.briefly(0.25);
      leader = successor;
    }
    return stage.isLeaderKnown;
  },
};

/** The leader stays down until it is replaced. The nodes that elected its successor then restart in that term (§3.8). */
export const leaderCrashes: Situation = {
  suits: hasLeader,
  needs: [crash],
  *play(stage) {
    const { leader } = stage;
    const down = yield* stage.start(crash, { nodes: [leader] });
    stage.restKeys();
    const successor = yield* takeover(stage, stage.except(leader));
    yield* stage.stop(down);
    const voters = successor === undefined ? [] : stage.except(leader, successor);
    if (voters.length > 0) yield* stage.aside(stage.restart(voters.slice(0, 1), powerLoss));
    return stage.isLeaderKnown;
  },
};

/** The leader wakes up to requests that arrived after it was replaced. */
export const leaderPauses: Situation = {
  suits: hasLeader,
  needs: [pause],
  *play(stage) {
    const { leader } = stage;
    yield* stage.divideClients([leader]);
    yield* stage.start(pause, { nodes: [leader] });
    yield* takeover(stage, stage.except(leader));
    stage.sendClientsTo([leader]);
    yield* stage.wait.briefly(0.1);
    return stage.isLeaderKnown;
  },
};

/** How many paces a follower waits for the leader to compact its log. */
const compactionPaces = 8;

/** Whether the leader compacts its log, and keeps no more entries than it appends within the wait. */
function compactsSoon({ leaderLog, elapsedMs, paceMs }: Circumstances): boolean {
  if (leaderLog === undefined || leaderLog.compactedTo <= 0) return false;
  const { compactedTo, lastIndex } = leaderLog;
  const entriesPerMs = lastIndex / elapsedMs;
  return lastIndex - compactedTo <= entriesPerMs * compactionPaces * paceMs;
}

/** A follower stays away until the leader has discarded entries that it lacks, and returns over unreliable links (§5.1). */
export const behindSnapshot: Situation = {
  suits: (traits) => traits.showsLogs && traits.nodes >= 3,
  canArise: compactsSoon,
  needs: [absence],
  adds: [unreliability],
  modes: ['reset'],
  *play(stage) {
    const { leader, wait } = stage;
    const follower = stage.except(leader)[0]!;
    if (stage.logOf(leader) === undefined) return false;
    stage.sendClientsTo(stage.except(follower));
    const away = yield* stage.start(absence, { nodes: [follower] });
    // A sample from before the fault would understate the follower's log, but the leader's next one cannot.
    const earlier = stage.logOf(leader);
    if (!(yield* wait.until(() => stage.logOf(leader) !== earlier))) return false;
    const endMax = stage.logOf(leader)?.lastIndex ?? Infinity;
    const isBehind = yield* wait.until(
      () => (stage.logOf(leader)?.compactedTo ?? 0) > endMax,
      compactionPaces,
    );
    stage.releaseClients();
    yield* stage.aside(stage.start(unreliability, { nodes: [follower] }));
    yield* stage.stop(away);
    if (isBehind)
      stage.returned = { node: follower, leaderIndex: stage.logOf(leader)?.lastIndex ?? Infinity };
    yield* wait.until(() => (stage.logOf(follower)?.lastIndex ?? 0) > endMax, 2);
    return isBehind;
  },
};

/** The followers' timers expire together, and messages take so long that several nodes campaign in the same term (§3.4). */
export const slowElection: Situation = {
  suits: elects,
  needs: [delay, absence],
  adds: [pause],
  *play(stage) {
    const { leader, wait } = stage;
    const others = stage.except(leader);
    yield* stage.divideClients([leader]);
    yield* stage.leaveOut([leader], absence);
    yield* stage.start(delay, { target: 'all', delayMs: Math.round(wait.paceMs / 8) });
    // A node that woke up to a heartbeat would set its timer again.
    yield* wait.briefly(0.2);
    const asleep = yield* stage.aside(stage.start(pause, { nodes: others }));
    if (asleep !== undefined) yield* wait.elapse(1);
    yield* stage.stop(asleep);
    return (yield* takeover(stage, others)) !== undefined && stage.isLeaderKnown;
  },
};

/** The leader is replaced while old acknowledgements still arrive, which must confirm neither a read nor a lease (§6.4). */
export const lateReplies: Situation = {
  suits: elects,
  needs: [delay, cut],
  modes: ['hold', 'drop'],
  *play(stage) {
    const { leader, wait } = stage;
    const others = stage.except(leader);
    yield* stage.divideClients([leader]);
    // Delays add up. Each is shorter than an election timeout, so that the leader never hears a long silence.
    for (let count = 0; count < 3; count++) {
      yield* stage.start(delay, { from: others, to: [leader], delayMs: Math.round(0.27 * wait.paceMs) });
      yield* wait.elapse(0.2);
    }
    yield* stage.start(cut, { from: [leader], to: others });
    return (yield* takeover(stage, others)) !== undefined && stage.isLeaderKnown;
  },
};
