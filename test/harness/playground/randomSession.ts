/** Seeded random sessions, and the properties that every session has. */
import { generalOptions } from '../../../harness/contract/options.ts';
import assert from 'node:assert/strict';
import { createPrng, type Prng } from '../../../harness/base/prng.ts';
import { UsageError } from '../../../harness/contract/exit.ts';
import { sessionWorkloads } from '../../../harness/campaign/session/requests.ts';
import {
  linkMoveKinds,
  messageMoveKinds,
  nodeMoveKinds,
  requestKinds,
  sessionKeys,
  sessionLimits,
  unavailableOptions,
  type Move,
  type Setup,
} from '../../../harness/campaign/session/session.ts';
import { replaySession } from '../../../harness/campaign/session/sessionRun.ts';
import { decodeSession, encodeSession } from '../../../harness/playground/link.ts';
import { Playground } from '../../../harness/playground/playground.ts';
import type { System } from '../../../harness/contract/system.ts';

/** Plays until the first violation, or else to the end of the final reads. `fixed` overrides the random setup. */
export function randomSession(model: System, seed: number, fixed: Partial<Setup> = {}): Playground {
  const prng = createPrng(`session/${model.name}/${seed}`);
  const playground = randomStart(model, prng, { seed, ...fixed });
  const survivesKills = model.survives(playground.run.plan.config.options).includes('crashes');
  for (let left = prng.int(10, 100); left > 0; left--) {
    const move = randomMove(playground, prng);
    if (move.kind !== 'kill' || survivesKills) playground.act(move);
    playground.play(playground.nowUs + prng.int(0, prng.pick([1, 2000, 50_000, 500_000])));
  }
  playground.act({ kind: 'finish' });
  playground.play(sessionLimits.timeUs);
  return playground;
}

/** Draws setups until the planner accepts one. */
function randomStart(model: System, prng: Prng, fixed: Partial<Setup>): Playground {
  for (let attempt = 0; ; attempt++) {
    const nodes = prng.int(1, sessionLimits.nodes + 1);
    const set = generalOptions(model)
      .filter(({ name }) => !unavailableOptions.includes(name) && prng.chance(0.7))
      .flatMap((option) => {
        if (option.type === 'choice') return `${option.name}=${prng.pick(option.choices)}`;
        return ['n', 'r', 'w'].includes(option.name) ? `${option.name}=${prng.int(1, nodes + 1)}` : [];
      });
    const workload = prng.pick(sessionWorkloads).name;
    try {
      return new Playground({ setup: { model: model.name, nodes, set, workload, seed: 0, ...fixed } });
    } catch (error) {
      if (!(error instanceof UsageError) || attempt === 1000) throw error;
    }
  }
}

function randomMove(playground: Playground, prng: Prng): Move {
  const { all, entrances } = playground.run.roster;
  const requests = requestKinds.flatMap((kind) =>
    entrances.map((node) => ({ kind, node, key: prng.pick(sessionKeys) })),
  );
  const groups: readonly (readonly Move[])[] = [
    requests,
    requests,
    requests,
    requests,
    ...nodeMoveKinds.map((kind) =>
      (kind === 'kill' || kind === 'pause' ? [prng.pick(all)].filter(() => prng.chance(0.4)) : all).map(
        (node) => ({ kind, node }),
      ),
    ),
    linkMoveKinds.flatMap((kind): Move[] => [
      { kind, between: [[prng.pick(all)], [prng.pick(all)]] },
      playground.linksAround(
        kind,
        all.filter(() => prng.chance(0.4)),
      ),
    ]),
    ...messageMoveKinds.map((kind) => playground.view.messages.map(({ id }) => ({ kind, message: id }))),
    [{ kind: 'start-load' }, { kind: 'stop-load' }],
  ];
  const allowed = groups
    .map((moves) => moves.filter((move) => playground.allows(move)))
    .filter((moves) => moves.length > 0);
  return allowed.length === 0 ? { kind: 'finish' } : prng.pick(prng.pick(allowed));
}

/** Every way to get to the present of a playground gives the same run. */
export async function assertRepeatable(original: Playground): Promise<void> {
  const { session } = original;
  const { setup, endUs } = session;
  const prng = createPrng(setup.seed);
  const stateOf = ({ run, verdict, nowUs }: Playground) => ({
    history: run.history,
    hash: run.simulation.result().hash,
    valid: verdict.valid,
    nowUs,
  });
  const expected = stateOf(original);
  const ways: Record<string, (copy: Playground) => void> = {
    frames(copy) {
      while (copy.nowUs < endUs && !copy.hasEnded)
        copy.play(Math.min(endUs, copy.nowUs + 1 + prng.next() * 40_000));
    },
    steps(copy) {
      while (copy.nowUs < endUs && !copy.hasEnded) copy.step(endUs);
    },
    rewinds(copy) {
      for (const timeUs of [endUs, prng.int(0, endUs), session.moves.at(-1)?.atUs ?? 0, endUs])
        copy.seek(timeUs);
    },
  };
  const decoded = await decodeSession(await encodeSession(session));
  assert.deepEqual(decoded, session);
  for (const [way, advance] of Object.entries(ways)) {
    const copy = new Playground(decoded);
    advance(copy);
    assert.deepEqual(stateOf(copy), expected, `${way}: ${JSON.stringify(setup)}`);
  }
  const { history, hash } = replaySession(session);
  assert.deepEqual([history, hash], [expected.history, expected.hash], `replay: ${JSON.stringify(setup)}`);
}
