/** Plans a session, in a world that is slow and regular enough to watch. */
import { createPrng } from '../../base/prng.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import type { System } from '../../contract/system.ts';
import { messageFault } from '../../faults/triggered.ts';
import { simRuntime } from '../../simulator/abilities.ts';
import type { Latency } from '../../simulator/latency.ts';
import { quietNetwork } from '../../simulator/network.ts';
import type { Personality } from '../../simulator/personality.ts';
import { optionName } from '../../targets/modelOptions.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import { choose } from '../../text/choice.ts';
import { planSeeded } from '../../engine/planner.ts';
import type { TrialPlan } from '../trials/simPlan.ts';
import { concurrencyFor, inBackground } from './clients.ts';
import { sessionWorkloads } from './requests.ts';
import { unavailableOptions, type Move, type Session } from './session.ts';

function latency(minUs: number, meanUs = 0): Latency {
  return { minUs, meanUs, tailRatio: 0 };
}

/**
 * A round trip is just shorter than the models' heartbeat interval, so one speed shows both messages and timeouts. Saved
 * sessions depend on these figures.
 */
const personality: Personality = {
  network: { ...quietNetwork, latency: latency(18_000, 2000) },
  client: latency(5000),
  fsync: latency(500),
  crashKeeps: 'nothing',
  start: latency(1),
  wallSkewMs: 0,
};

const faultOfMove: Readonly<Partial<Record<Move['kind'], string>>> = {
  kill: 'kill',
  pause: 'pause',
  cut: 'partition',
  drop: messageFault,
  hold: messageFault,
};

/** Throws UsageError. */
export function planSession<Model extends System>(
  target: SystemUnderTest<Model>,
  session: Session,
): TrialPlan<Model> {
  const { setup, moves, endUs } = session;
  if (!target.isSimulatable) throw new UsageError(message('moves-need-model'));
  const unavailable = setup.set.map(optionName).find((name) => unavailableOptions.includes(name));
  if (unavailable !== undefined)
    throw new UsageError(message('playground-lacks-option', { option: unavailable }));
  const plan = planSeeded(target, { ...setup, rate: 0, timeLimit: endUs / 1e6, entries: [] }, simRuntime);
  const { model, config, workload } = plan;
  for (const pair of setup.set) choose('option', model.options, optionName(pair));
  choose('playground workload', sessionWorkloads, workload.name);
  const { all, entrances } = plan.description.roster;
  const stranger = moves
    .flatMap((move) => ('between' in move ? move.between.flat() : 'node' in move ? [move.node] : []))
    .find((node) => !all.includes(node));
  if (stranger !== undefined)
    throw new UsageError(message('move-names-stranger', { stranger, nodes: all.join(', ') }));
  const faults = [...new Set(moves.flatMap(({ kind }) => faultOfMove[kind] ?? []))];
  return {
    ...plan,
    config: { ...config, faults, concurrency: concurrencyFor(entrances.length) },
    workload: inBackground(workload, entrances.length),
    script: { kind: 'session', steps: moves },
    simProfile: { name: 'playground' },
    personality,
    prng: createPrng(`playground/${setup.seed}`),
    session,
  };
}
