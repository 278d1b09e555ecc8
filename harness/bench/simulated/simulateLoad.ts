/**
 * Runs one load on a fresh cluster in virtual time. Only the network and the disks take time, so differences between
 * systems come from their protocols.
 */
import { createPrng } from '../../base/prng.ts';
import { rosterOf } from '../../contract/roster.ts';
import { apiProfileOf } from '../../client/profiles/index.ts';
import type { LoadResults } from '../../contract/bench.ts';
import type { Op } from '../../contract/event.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import type { Personality } from '../../simulator/personality.ts';
import { simulate } from '../../simulator/simulation.ts';
import type { LoadObserver, LoadPlan, Pace } from '../load/loadPlan.ts';
import { LoadRun } from '../load/loadRun.ts';
import type { ReferenceSystem } from '../system.ts';

export type SimulatedSystem = Pick<ReferenceSystem, 'model' | 'network'> & {
  readonly config: Pick<ReferenceSystem['config'], 'options' | 'nodes' | 'seed'>;
};

export type Mix = Pick<LoadResults, 'readShare' | 'keys'>;

/** Code needs no warm-up in virtual time, but clients may still have to find the leader. */
export function loadOf({ readShare, keys }: Mix, pace: Pace, lastsMs: number, warmUpMs = 300): LoadPlan {
  const warmUp = { atLeastMs: warmUpMs, atMostMs: warmUpMs };
  return { keys: 200, keyChoice: keys, readShare, pace, warmUp, lastsMs, timeoutMs: 2000 };
}

/** The sync latency of an SSD with power-loss protection. */
export const syncUs = 50;
/** The one-way latency between a client and any node, in the same data center. */
export const clientUs = 100;

function personalityFor(network: NetworkLatency): Personality {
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

/** Time allowed beyond the warm-up and the measurement, for the preload and for pending operations to complete. */
const graceMs = 120_000;

/** Returns the history. Throws if a node's core threw. */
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
    personality: personalityFor(network),
    run: new LoadRun({ model, options, nodes, profile, plan, seed, observer }),
    prng: createPrng(seed).fork('world'),
    limitMs: plan.warmUp.atMostMs + (plan.lastsMsMax ?? plan.lastsMs) + graceMs,
    isUnmonitored: true,
  });
  if (failure !== null) throw new Error(`${model.name} failed under load: ${failure.explanation}`);
  return history;
}
