/** Shrinks a failed directed test, by running it without the steps on other keys. The same response must be wrong in the same way. */
import type { Op } from '../../contract/event.ts';
import { isLeaderless } from '../../contract/systemDescription.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { keyInTest, omissibleKeys, stepsOnKeys } from '../../directed/omissions.ts';
import type { Simulated } from '../../simulator/simulation.ts';
import { deltaDebug } from './reductions.ts';
import type { Scenario } from './scenario.ts';
import { judgeTrial, trialOf } from './trial.ts';
import type { TrialPlan } from './trialPlan.ts';

export interface PlayedTest {
  readonly plan: TrialPlan;
  readonly simulated: Simulated;
}

/** `play` returns undefined if the run was refused. It is called at most `attemptsMax` times. */
export async function shrinkTest(
  whole: Scenario,
  original: PlayedTest,
  play: (scenario: Scenario) => Promise<PlayedTest | undefined>,
  attemptsMax: number,
): Promise<Scenario> {
  const { config, description } = original.plan;
  const test = directedTestNamed(config.test ?? '');
  const wanted = attemptsMax > 0 ? failureOf(original) : undefined;
  if (test === undefined || wanted === undefined) return whole;
  const failed = { key: wanted.key, hasLeader: !isLeaderless(description) };
  const omissible = omissibleKeys(test, failed);
  let kept = omissible;
  let scenario = whole;
  let attempts = 0;
  for (const keys of deltaDebug(
    () => kept,
    (fewer) => fewer,
  )) {
    if (++attempts > attemptsMax) break;
    const omitted = omissible.filter((key) => !keys.includes(key));
    const omittedSteps = stepsOnKeys(test, omitted, failed);
    const candidate: Scenario = { ...whole, script: { kind: 'test', omittedSteps } };
    const played = await play(candidate);
    if (played === undefined || failureOf(played)?.signature !== wanted.signature) continue;
    kept = keys;
    scenario = candidate;
  }
  return scenario;
}

/** Undefined unless the run's main failure is an anomaly on one key. */
function failureOf({
  plan,
  simulated,
}: PlayedTest): { readonly key: string; readonly signature: string } | undefined {
  const results = judgeTrial(plan, simulated);
  const { kind: checker } = trialOf(plan, simulated, results);
  const anomaly = results.checkers[checker ?? '']?.anomalies[0];
  if (anomaly?.key === undefined) return undefined;
  const key = keyInTest(anomaly.key);
  return {
    key,
    signature: JSON.stringify([checker, anomaly.kind, key, lastResponse(anomaly, simulated.history)]),
  };
}

function lastResponse({ ops }: Anomaly, history: readonly Op[]): readonly unknown[] {
  const { f, type, node, value } = history[ops.at(-1) ?? -1] ?? {};
  return [f, type, node, value];
}
