/** The situations that suit systems with and without a leader. */
import { shapesFor } from '../../faults/shapes.ts';
import { cut, delay, powerLoss, unreliability } from './means.ts';
import type { Situation } from './situation.ts';

/** No node keeps its memory, and requests are under way. */
export const fullRestart: Situation = {
  suits: () => true,
  needs: [powerLoss],
  play: (stage) => stage.restart(stage.nodes, powerLoss),
};

/** A node's writes reach its peers, but it never hears so. It must not report them as failed, and a retry must not repeat them. */
export const lostReplies: Situation = {
  suits: () => true,
  needs: [cut],
  modes: ['drop'],
  *play(stage) {
    const { leader, proxies, wait } = stage;
    const others = stage.except(leader);
    const deaf = yield* stage.start(cut, { from: others, to: [leader] });
    yield* wait.elapse(0.1);
    stage.restKeys();
    yield* wait.elapse(1.2);
    yield* stage.stop(deaf);
    if (proxies.length === 0) return true;
    yield* wait.service(stage.nodes);
    yield* stage.start(cut, { from: stage.nodes, to: proxies });
    yield* wait.elapse(0.1);
    stage.restKeys();
    yield* wait.elapse(1.5);
    return true;
  },
};

/** Messages arrive late, twice or out of order, and a node gets a whole backlog at once. */
export const lateMessages: Situation = {
  suits: () => true,
  needs: [[...cut, ...delay]],
  adds: [delay, unreliability],
  modes: ['hold'],
  *play(stage) {
    const { leader, wait } = stage;
    const delayed = yield* stage.start(delay, {
      target: 'all',
      delayMs: 1,
      jitterMs: Math.round(wait.paceMs / 6),
    });
    yield* stage.aside(stage.start(unreliability, { target: 'all' }));
    const others = stage.except(leader);
    // On one link, a retransmission can overtake its original.
    const overtaking = { delayMs: 1, jitterMs: Math.round(wait.paceMs / 2) };
    if (others.length > 2)
      yield* stage.aside(stage.start(delay, { from: [leader], to: [others[2]!], ...overtaking }));
    for (const node of others.slice(0, 2)) {
      const held = yield* stage.start(cut, { from: [leader], to: [node] });
      yield* wait.briefly(0.7);
      yield* stage.stop(held);
    }
    yield* wait.attempts(stage.nodes);
    return delayed !== undefined || stage.holdsMessages;
  },
};

/** Some nodes hear of each other only through a third (Alfatafta et al., OSDI 2020). */
export const partialPartition: Situation = {
  suits: ({ nodes }) => nodes >= 3,
  needs: [cut],
  *play(stage) {
    const { nodes, wait, prng } = stage;
    const isRing = shapesFor(nodes.length).includes('majorities-ring') && prng.chance(0.5);
    yield* stage.start(cut, { shape: isRing ? 'majorities-ring' : 'bridge' });
    yield* wait.elapse(1);
    yield* wait.exchange();
    yield* wait.attempts(nodes);
    return true;
  },
};
