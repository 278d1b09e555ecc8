/** Figures that a subject is compared with. Each takes a short simulation of its own. */
import type { Measured, ReferenceFigures } from '../../contract/bench.ts';
import { hasSlowWrites } from '../../contract/latency.ts';
import { oneRoundOptions } from '../../decision/findings.ts';
import { realLatencyRate, shortEffort } from '../plan/effort.ts';
import { systemOf, type BenchSetup } from '../plan/setup.ts';
import { defaultModel, takesQuorumSizes, referenceNamed } from '../plan/targets.ts';
import { VersionsBehind } from '../staleness/versions.ts';
import { asReference } from '../system.ts';
import { claimsLinearizable } from '../verdicts.ts';
import { freshnessOf } from './freshness.ts';
import { latenciesOf } from './latencies.ts';
import { virtualReference, type VirtualSystem } from './virtualSystem.ts';
import { rarerShareOf, rareShares } from '../load/mix.ts';
import { Unresponsive } from '../unresponsive.ts';

/** Enough for a mean or a median. */
const briefly = { ...shortEffort.sim, runMs: 0, samplesPerKind: 1000, keys: 50 };
const atOnce = { afterMs: [0], readsPerRun: 1200, errorMax: 0.015 };

/**
 * The quorum model with a program's sizes: ABD if the program claims what ABD gives, and otherwise one round. Undefined unless the
 * program takes `r` and `w`, the network delays both alike, and the model responds.
 */
export async function referenceFor(
  setup: BenchSetup,
  program: VirtualSystem,
): Promise<ReferenceFigures | undefined> {
  const { target, model, config, subject } = program;
  if (!takesQuorumSizes(target) || hasSlowWrites(setup.network)) return undefined;
  const majority = Math.floor(config.nodes / 2) + 1;
  const atMajorities = { ...config.options, r: majority, w: majority };
  const isAbd = claimsLinearizable({ description: { claim: model.claim(atMajorities) } });
  const { n, r, w } = config.options;
  const options = { n: n!, r: r!, w: w!, ...(!isAbd && oneRoundOptions) };
  const planned = systemOf(
    { ...setup, targets: [referenceNamed(defaultModel)] },
    { ...subject, model: defaultModel, options },
  );
  const system = virtualReference(asReference(planned));
  try {
    const loads = setup.loads.filter((load) => rarerShareOf(load) >= rareShares.sim);
    const { read, write } = await brieflyMeasured(system, { ...setup, loads });
    const [probed] = (await freshnessOf(system, atOnce)).fresh;
    if (probed === undefined) return undefined;
    return {
      protocol: isAbd ? 'ABD' : 'one-round',
      readMs: read.response.meanMs,
      writeMs: write.response.meanMs,
      fresh: probed.fresh,
      samples: { read: read.count, write: write.count, fresh: probed.reads },
    };
  } catch (error) {
    // The program's own figures stand without the comparison.
    if (error instanceof Unresponsive) return undefined;
    throw error;
  }
}

/** The medians that real processes are compared with. */
export async function mediansOnLinks(setup: BenchSetup, system: VirtualSystem): Promise<Measured['onLinks']> {
  const effort = { ...setup.effort, latencyRate: realLatencyRate(setup.effort) };
  const { read, write } = await brieflyMeasured({ ...system, delaysOnlyLinks: true }, { ...setup, effort });
  return {
    readMs: read.response.at.p50,
    writeMs: write.response.at.p50,
    samples: { read: read.count, write: write.count },
  };
}

function brieflyMeasured(
  system: VirtualSystem,
  { loads, effort }: BenchSetup,
): ReturnType<typeof latenciesOf> {
  return latenciesOf(system, loads[0]!, new VersionsBehind(), { ...effort, sim: briefly });
}
