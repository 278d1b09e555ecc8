/**
 * One load on a fresh cluster in virtual time, where nothing but the network and the disks takes time: differences between
 * systems are those of their protocols.
 */
import { createPrng } from '../../../nodes/kernel/prng.ts';
import { rosterOf } from '../../../nodes/kernel/roster.ts';
import { apiProfileOf } from '../../client/profiles/index.ts';
import type { LoadResults } from '../../contract/bench.ts';
import type { Op } from '../../contract/event.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import type { Personality } from '../../runtime/sim/personality.ts';
import { simulate } from '../../runtime/sim/simulation.ts';
import type { LoadObserver, LoadPlan, Pace } from '../load/loadPlan.ts';
import { LoadRun } from '../load/loadRun.ts';
import type { ReferenceSystem } from '../system.ts';

export type SimulatedSystem = Pick<ReferenceSystem, 'model' | 'network'> & {
  readonly config: Pick<ReferenceSystem['config'], 'options' | 'nodes' | 'seed'>;
};

export type Mix = Pick<LoadResults, 'readShare' | 'keys'>;

/** In virtual time nothing has to get warm, but a leader may still have to be found. */
export function loadOf({ readShare, keys }: Mix, pace: Pace, lastsMs: number, warmUpMs = 300): LoadPlan {
  const warmUp = { atLeastMs: warmUpMs, atMostMs: warmUpMs };
  return { keys: 200, keyChoice: keys, readShare, pace, warmUp, lastsMs, timeoutMs: 2000 };
}

/** A sync of a solid state disk that keeps what it was given when power goes. */
export const syncUs = 50;
/** One way between a client and a node of its choice, in the same building. */
export const clientUs = 100;

function placeWith(network: NetworkLatency): Personality {
  return {
    network: {
      latency: { minUs: 1, meanUs: 0, tailRatio: 0 },
      lossRatio: 0,
      duplicateRatio: 0,
      ordered: true,
      travel: network,
    },
    client: { minUs: clientUs, meanUs: 0, tailRatio: 0 },
    fsync: { minUs: syncUs, meanUs: 0, tailRatio: 0 },
    crashKeeps: 'prefix',
    start: { minUs: 20_000, meanUs: 0, tailRatio: 0 },
    wallSkewMs: 0,
  };
}

/** Beside warm-up and measuring: every key is written first, and what is open in the end has to end. */
const graceMs = 120_000;

/** The history; throws if a core did. */
export function simulateLoad(
  { model, network, config }: SimulatedSystem,
  plan: LoadPlan,
  purpose: string,
  observer: LoadObserver,
): readonly Op[] {
  const { options, nodes } = config;
  const seed = `${config.seed}/${purpose}`;
  const profile = apiProfileOf(model, options);
  const { history, failure } = simulate({
    model,
    options,
    bug: null,
    nodes: rosterOf(model, options, nodes).nodes,
    personality: placeWith(network),
    run: new LoadRun({ model, options, nodes, profile, plan, seed, observer }),
    prng: createPrng(seed).fork('world'),
    limitMs: plan.warmUp.atMostMs + plan.lastsMs + graceMs,
    isUnwatched: true,
  });
  if (failure !== null) throw new Error(`${model.name} failed under load: ${failure.explanation}`);
  return history;
}
