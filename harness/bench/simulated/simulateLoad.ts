/**
 * Runs one load on a fresh cluster in virtual time. Only the network and the disks take time, so differences between
 * systems come from their protocols.
 */
import { createPrng } from '../../base/prng.ts';
import { serviceOf } from '../../client/profile.ts';
import type { LoadResults } from '../../contract/bench.ts';
import type { Op } from '../../contract/event.ts';
import { message, phraseOf } from '../../contract/messages/index.ts';
import type { Run } from '../../contract/runtime.ts';
import { customOperations, generatedOperations } from '../load/customOperations.ts';
import {
  deadlineMsOf,
  usualTimeoutMs,
  withTimeoutFor,
  type LoadObserver,
  type LoadPlan,
  type Pace,
} from '../load/loadPlan.ts';
import { LoadRun } from '../load/loadRun.ts';
import { Crashed, Unresponsive } from '../unresponsive.ts';
import { personalityFor } from './surroundings.ts';
import type { VirtualSystem } from './virtualSystem.ts';

export type Mix = Pick<LoadResults, 'readShare' | 'keys' | 'isCustom'>;

/** Code needs no warm-up in virtual time, but clients may still have to find the leader. */
export function loadOf({ readShare, keys }: Mix, pace: Pace, lastsMs: number, warmUpMs = 300): LoadPlan {
  const warmUp = { atLeastMs: warmUpMs, atMostMs: warmUpMs };
  return { keys: 200, keyChoice: keys, readShare, pace, warmUp, lastsMs, timeoutMs: usualTimeoutMs };
}

/** Returns the history. Throws as `simulateRun` does. */
export async function simulateLoad(
  system: VirtualSystem,
  asked: LoadPlan,
  purpose: string,
  observer: LoadObserver,
): Promise<readonly Op[]> {
  const { target, description, workload, profile, network, config } = system;
  const plan = withTimeoutFor(network, asked);
  const seed = `${config.seed}/${purpose}`;
  const entrances = target.runnerOptions?.(config).entrances;
  const custom =
    workload.name === 'register'
      ? undefined
      : (customOperations(workload) ?? generatedOperations(workload, config.nodes, serviceOf(profile)));
  const run = new LoadRun({ description, profile, plan, seed, observer, entrances, custom });
  return simulateRun(system, run, seed, deadlineMsOf(plan));
}

/** Returns the history. Throws Unresponsive if a user's program crashed or was abandoned, and Error if a reference model did. */
export async function simulateRun(
  { target, model, network, simulate, delaysOnlyLinks }: VirtualSystem,
  run: Run,
  seed: string,
  limitMs: number,
): Promise<readonly Op[]> {
  const { history, failure, abandoned } = await simulate({
    personality: personalityFor(network, delaysOnlyLinks),
    run,
    prng: createPrng(seed).fork('world'),
    limitMs,
    isUnmonitored: true,
  });
  if (failure !== null && target.isSimulatable)
    throw new Error(`${model.name} failed under load: ${failure.explanation}`);
  if (failure !== null) throw new Crashed(phraseOf(failure, failure.explanation));
  if (abandoned !== undefined) throw new Unresponsive(message('bench-failed-under-load', { why: abandoned }));
  return history;
}
