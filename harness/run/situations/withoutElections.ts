/** The situations of systems that have no leader, or a fixed one. */
import type { NodeId } from '../../base/ids.ts';
import { crash, cut, pause } from './means.ts';
import type { Situation, Traits } from './situation.ts';

/** Longer than most senders go on retrying. */
const longMs = 2500;

function hasNoElections({ mayFailOver }: Traits): boolean {
  return !mayFailOver;
}

/** Both sides of a partition get writes to the same keys, and have to reconcile them. */
export const longSplit: Situation = {
  suits: ({ hasLeader }) => !hasLeader,
  needs: [cut],
  *play(stage) {
    const { wait } = stage;
    const minority = stage.minorityWith(stage.leader);
    yield* stage.divideClients(minority);
    yield* stage.leaveOut(minority, cut);
    yield* wait.elapse(Math.max(2, longMs / wait.paceMs));
    // The system may have a leader that it does not show, and need an election.
    yield* wait.service(stage.except(...minority));
    stage.restKeys();
    return true;
  },
};

/** Each majority has as few nodes as possible in common with the previous one, and must still know its writes. */
export const shiftingMajority: Situation = {
  suits: (traits) => hasNoElections(traits) && traits.nodes >= 3,
  needs: [cut],
  *play(stage) {
    // No majority can do without a fixed leader.
    const needed = stage.isLeaderKnown ? [stage.leader] : [];
    let minority: readonly NodeId[] = [];
    for (let count = 0; count < 3; count++) {
      minority = stage.prng.shuffle(stage.except(...minority, ...needed)).slice(0, stage.minoritySize);
      yield* stage.divideClients(minority);
      yield* stage.leaveOut(minority, cut);
      if (!(yield* stage.wait.service(stage.except(...minority)))) return false;
    }
    return true;
  },
};

/** A node restarts with writes that no peer has seen, and gets more before any peer can tell it what it had. */
export const crashWhileCutOff: Situation = {
  suits: hasNoElections,
  needs: [cut, crash],
  modes: ['drop', 'reset'],
  *play(stage) {
    const alone = stage.nodes.slice(0, 1);
    yield* stage.divideClients(alone);
    yield* stage.leaveOut(alone, cut);
    yield* stage.wait.attempts(alone);
    if (!(yield* stage.restart(alone, crash))) return false;
    yield* stage.wait.attempts(alone);
    stage.restKeys();
    return true;
  },
};

/** Nodes miss writes while they are down. A node that owes them those writes restarts before they return. */
export const nodeCrashes: Situation = {
  suits: hasNoElections,
  needs: [crash],
  *play(stage) {
    const down = stage.except(stage.leader).slice(0, stage.minoritySize);
    const rest = stage.except(...down);
    yield* stage.leaveOut(down, crash);
    yield* stage.wait.service(rest);
    yield* stage.wait.exchange();
    yield* stage.restart(rest.slice(0, 1), crash);
    return true;
  },
};

/** A node wakes up to requests that their senders have given up on. */
export const nodePauses: Situation = {
  suits: ({ hasLeader }) => !hasLeader,
  needs: [pause],
  *play(stage) {
    const paused = stage.minorityWith(stage.leader);
    yield* stage.divideClients(paused);
    yield* stage.leaveOut(paused, pause);
    yield* stage.wait.elapse(2);
    yield* stage.wait.service(stage.except(...paused));
    return true;
  },
};
