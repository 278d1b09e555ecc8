/** Plays the plan of a default run on the reference models, in virtual time. */
import type { NodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { judgeTrial, simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { faultEventsIn, type FaultEvent } from '../../../../harness/contract/faultEvent.ts';
import type { Recorded } from '../../../../harness/contract/recorded.ts';
import type { Results } from '../../../../harness/contract/results.ts';
import type { NodeView } from '../../../../harness/contract/watcher.ts';
import { planRun, type PlanSettings } from '../../../../harness/engine/plan.ts';
import type { JudgedPlan } from '../../../../harness/results/judge.ts';
import { Runner } from '../../../../harness/run/runner.ts';
import type { RunnerOptions } from '../../../../harness/run/runnerOptions.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { simulatedReference } from '../../../../harness/targets/reference/simulated.ts';

export interface Played {
  readonly config: RunConfig;
  readonly history: readonly Op[];
  readonly events: readonly FaultEvent[];
  readonly results: Results;
  readonly plan: JudgedPlan;
  readonly recorded: Recorded;
}

/** With `only`, that situation is repeated for five seconds. `isLive` gives the run what it has on real processes. */
export function play(settings: PlanSettings, only?: string, isLive = false): Played {
  const target = simulatedReference({ model: 'raft', seed: 1, rate: only ? 300 : 60, ...settings });
  const showsLogs = isLive && target.model.leaderless !== true;
  const state = showsLogs ? { logExtent: () => undefined } : undefined;
  const drawn = planRun({ ...target, state }, { ...target.settings, prefersSituations: true });
  const entries = drawn.config.schedule.filter(({ params }) => params.situation === only);
  const planned = only ? planRun(target, { ...target.settings, entries, timeLimit: 7 }) : drawn;
  const live = isLive && { scripted: liveRun };
  const plan = { ...planned, ...live, personality: quietPersonality, prng: createPrng(1) };
  const simulated = simulatePlan(plan);
  const { history } = simulated;
  return {
    config: plan.config,
    history,
    events: faultEventsIn(history),
    results: judgeTrial(plan, simulated),
    plan,
    recorded: simulated,
  };
}

/** Real nodes show the extent of their logs, and simulated ones only their commit index. The extent follows from that and the options. */
function liveRun(options: RunnerOptions) {
  const run = new Runner({ ...options, isLive: true });
  const { watch } = run['parts'].progress;
  const every = Number(options.config.options.snapshotEntries);
  const onView = (node: NodeId, view: NodeView) => {
    const lastIndex = view.commit ?? 0;
    const compactedTo = Math.max(0, lastIndex - (lastIndex % every) - every / 2);
    return watch.onView(node, { ...view, log: { lastIndex, compactedTo } });
  };
  return Object.assign(run, { watcher: { isWatching: false, isOverdue: false, onView } });
}
