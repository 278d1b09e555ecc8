/** The plan of one seed of a campaign: the seed draws a scenario, and `planScenario` plays it. */
import { edgeCaseEvent, type Op } from '../../contract/event.ts';
import type { System } from '../../contract/system.ts';
import { isThreadPause } from '../../contract/threadPauses.ts';
import { asTriggered } from '../../faults/triggered.ts';
import type { Invocation } from '../../generator/generator.ts';
import { recording, type ScriptedOperation } from '../../generator/script.ts';
import { drawSeed, type DrawnSeed } from './drawSeed.ts';
import { planScenario } from './planScenario.ts';
import type { Scenario } from './scenario.ts';
import type { Campaign, TrialPlan } from './simPlan.ts';

export type { Campaign, SimPlan, TrialPlan } from './simPlan.ts';

/** Throws UsageError. */
export function planTrial<Model extends System>(campaign: Campaign<Model>, seed: number): TrialPlan<Model> {
  return planDrawn(campaign, drawSeed(campaign, seed));
}

function planDrawn<Model extends System>(
  campaign: Campaign<Model>,
  { scenario, intent }: DrawnSeed,
): TrialPlan<Model> {
  const plan = planScenario(campaign, scenario);
  return { ...plan, ...intent, config: { ...plan.config, ...intent.config } };
}

/** The same plan, which reports a stall early. */
export function hurried<Model extends System>(plan: TrialPlan<Model>): TrialPlan<Model> {
  return plan.stalls === undefined ? plan : { ...plan, stalls: { ...plan.stalls, isHurried: true } };
}

/** A seed whose run is to be stored or shrunk. */
export interface RecordedSeed<Model extends System> {
  readonly drawn: Scenario;
  readonly plan: TrialPlan<Model>;
  /**
   * The drawn scenario, with the operations and traps of this history of `plan` spelled out, so that each can be removed. It has no
   * wait for nodes to catch up, which can take long, and no edge cases, unless the history has some.
   */
  readonly scenarioOf: (history: readonly Op[]) => Scenario;
}

export function recordSeed<Model extends System>(
  campaign: Campaign<Model>,
  seed: number,
): RecordedSeed<Model> {
  const drawnSeed = drawSeed(campaign, seed);
  const drawn = drawnSeed.scenario;
  const plan = planDrawn(campaign, drawnSeed);
  const { workload } = plan;
  const invocations: Invocation[] = [];
  const generator: typeof workload.generator = (options) =>
    recording(workload.generator(options), (invocation) => invocations.push(invocation));
  const operationsOf = (history: readonly Op[]): ScriptedOperation[] =>
    history
      .filter(({ type }) => type === 'invoke')
      .flatMap(({ timeNs, process }, at) => {
        const invocation = invocations[at];
        const thread = Number(process) % drawn.concurrency;
        return invocation === undefined ? [] : [{ ...invocation, atUs: timeNs / 1000, thread }];
      });
  const isTimed = drawn.script.kind === 'schedule';
  const scenarioOf = (history: readonly Op[]): Scenario => ({
    ...drawn,
    schedule: asTriggered(drawn.schedule, history),
    ...(isTimed && { faults: [] }),
    ...(isTimed &&
      !workload.isAdaptive && { operations: operationsOf(history), rate: null, bursts: undefined }),
    ...(!history.some(isThreadPause) && { threadPauses: undefined }),
    ...(!history.some(({ f }) => f === edgeCaseEvent) && {
      demandsCatchUp: undefined,
      asksEdgeCases: undefined,
    }),
  });
  return { drawn, plan: { ...plan, workload: { ...workload, generator } }, scenarioOf };
}

/** The scenario, with its operations left to the generator as they were drawn. */
export function withDrawnLoad(scenario: Scenario, { rate, bursts }: Scenario): Scenario {
  return { ...scenario, operations: null, rate, bursts };
}
