/** Directed tests on reference models, in virtual time. */
import { defaultOptions } from '../../../harness/contract/options.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../../harness/contract/system.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import { clientProfileOf } from '../../../harness/client/profiles/index.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { Phrase } from '../../../harness/contract/messages/index.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { withoutInvariants } from '../../../harness/simulator/invariants.ts';
import {
  directedRun,
  withExpectations,
  faultsIn,
  type DirectedTest,
} from '../../../harness/directed/index.ts';
import { neededOptions } from '../../../harness/directed/applicable.ts';
import { quietPersonality } from '../../../harness/simulator/personality.ts';
import { simulate } from '../../../harness/simulator/simulation.ts';
import type { Trace } from '../../../harness/simulator/trace.ts';
import { implies } from '../../../harness/verdict/levels.ts';
import { workloadNamed } from '../../../workloads/index.ts';
import { described } from '../run/described.ts';
import { checkRun } from '../results/checkedRun.ts';

/** directedTests.test.ts plays every test on each of its models, without a bug, with these seeds. */
export function passingSeeds(isDeep: boolean): readonly number[] {
  return isDeep ? [1, 2, 3, 4, 5] : [1, 2];
}

export interface Played {
  readonly results: Results;
  readonly history: readonly Op[];
  readonly seconds: number;
  readonly warnings: readonly Phrase[];
}

export interface PlayOptions {
  readonly seed?: number;
  readonly nodes?: number;
  readonly options?: OptionValues;
  readonly bug?: string;
  readonly guarantee?: Guarantee;
  readonly trace?: Trace;
}

export function play(test: DirectedTest, model: NodeModel, given: PlayOptions = {}): Played {
  const { seed = 1, bug, guarantee } = given;
  const plain = workloadNamed(test.workload);
  if (plain === undefined) throw new RangeError(`no workload ${test.workload}`);
  const workload = withExpectations(plain, test);
  const nodes = given.nodes ?? Math.max(model.nodesDefault, test.nodesMin ?? 1);
  const chosen = {
    ...defaultOptions(model),
    ...model.defaultsFor?.(workload.name),
    ...neededOptions(test, model),
    ...given.options,
  };
  const options = model.sized?.(chosen, nodes) ?? chosen;
  const claim = model.claim(options);
  const level = test.level === undefined || test.level === 'none' ? null : test.level;
  const isClaimed = level === null || claim.guarantees.some((one) => implies(one, level));
  const config: RunConfig = {
    version: 1,
    model: model.name,
    workload: workload.name,
    nodes,
    concurrency: 2 * nodes,
    rate: null,
    timeLimitSeconds: 300,
    faults: faultsIn(test),
    faultIntervalSeconds: 5,
    seed,
    network: 'links',
    options,
    guarantee: guarantee ?? (isClaimed ? null : level),
    bug: bug ?? null,
    schedule: [],
    test: test.name,
  };
  const prng = createPrng(`directed/${seed}`);
  const run = directedRun(
    test,
    described({ config, workload, model, profile: clientProfileOf(model, options) }),
  );
  const { history, failure, timeNs } = simulate({
    model: withoutInvariants(model),
    options,
    bug: bug ?? null,
    nodes: Array.from({ length: nodes }, (_, at) => nodeId(at + 1)),
    personality: quietPersonality,
    run,
    prng,
    trace: given.trace,
    limitMs: 600_000,
  });
  if (failure !== null) throw new Error(`${test.name} on ${model.name}: ${failure.explanation}`);
  const results = checkRun(
    described({
      history,
      config,
      claim,
      workload,
      budget: nodeBudget(2_000_000),
      isBrief: true,
      faults: {},
      model,
    }),
  );
  return { results, history, seconds: timeNs / 1e9, warnings: run.view(timeNs).warnings };
}
