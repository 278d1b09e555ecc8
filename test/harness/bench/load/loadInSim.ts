/** Runs a load on a simulated three-node cluster, and collects everything that it reports. */
import { LoadRun } from '../../../../harness/bench/load/loadRun.ts';
import type { LoadPlan, Probe, TimedOperation } from '../../../../harness/bench/load/loadPlan.ts';
import { apiProfileOf } from '../../../../harness/client/profiles/index.ts';
import { describeSystem } from '../../../../harness/contract/systemDescription.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { simulate, type Simulated } from '../../../../harness/simulator/simulation.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { OptionValues } from '../../../../harness/contract/system.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { models } from '../../../../nodes/index.ts';

export interface LoadResult extends Omit<Simulated, 'probes'> {
  readonly operations: readonly TimedOperation[];
  readonly probes: readonly Probe[];
  /** `measured begin`, `failure heal` … with their times. */
  readonly marks: ReadonlyMap<string, number>;
}

/** One second at 300 operations per second, half of them reads. */
export const defaultLoad: LoadPlan = {
  keys: 20,
  keyChoice: 'uniform',
  readShare: 0.5,
  pace: { kind: 'open', perSecond: 300, openMax: 1000 },
  warmUp: { atLeastMs: 200, atMostMs: 200 },
  lastsMs: 1000,
  timeoutMs: 1000,
};

export function loadInSim(
  name: string,
  plan: Partial<LoadPlan> = {},
  { seed = 1, options: given = {} }: { readonly seed?: number; readonly options?: OptionValues } = {},
): LoadResult {
  const model = models.find((known) => known.name === name);
  if (model === undefined) throw new RangeError(`there is no model ${name}`);
  const chosen = { ...defaultOptions(model), ...model.defaultsFor?.('register'), ...given };
  const options = model.sized?.(chosen, 3) ?? chosen;
  const operations: TimedOperation[] = [];
  const probes: Probe[] = [];
  const marks = new Map<string, number>();
  const run = new LoadRun({
    description: describeSystem(model, { options, nodes: 3 }),
    profile: apiProfileOf(model, options),
    plan: { ...defaultLoad, ...plan },
    seed,
    observer: {
      onOperation: (operation) => operations.push(operation),
      onProbe: (probe) => probes.push(probe),
      onMeasured: (what, nowNs) => marks.set(`measured ${what}`, nowNs),
      onFailure: (what, nowNs) => marks.set(`failure ${what}`, nowNs),
    },
  });
  const simulated = simulate({
    model,
    options,
    bug: null,
    nodes: [1, 2, 3].map(nodeId),
    personality: quietPersonality,
    run,
    prng: createPrng(seed).fork('world'),
    limitMs: 120_000,
  });
  return { ...simulated, operations, probes, marks };
}
