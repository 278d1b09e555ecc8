/**
 * Finds a short run in which a configuration of the quorum model is not linearizable. Scripts take milliseconds, so they
 * come first; shrinking a failed seed takes seconds. Finding none proves nothing.
 */
import { createHash } from 'node:crypto';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { BenchVerdict, Counterexample } from '../../contract/bench.ts';
import { release } from '../../build/release.ts';
import type { ScenarioFile } from '../../campaign/stored/scenarioFile.ts';
import { referenceSubject, shrinkSeed, type SimSubject } from '../../campaign/serve.ts';
import { planScenario } from '../../campaign/trials/planScenario.ts';
import type { Scenario, World } from '../../campaign/trials/scenario.ts';
import { runTrial, simulatePlan, trialOf } from '../../campaign/trials/trial.ts';
import { verdictFlags } from '../simulated/verdict.ts';
import type { VirtualSystem } from '../simulated/virtualSystem.ts';
import { claimsLinearizable } from '../verdicts.ts';
import { scriptMs, scriptsFor, type Script } from '../../campaign/trials/quorumScripts.ts';
import { message, phraseOf, withCoded } from '../../contract/messages/index.ts';
import { quietPersonality } from '../../simulator/personality.ts';
import { stepsOf } from './steps.ts';

/** Clocks agree, and messages and disks take well under a millisecond. */
const calmWorld: World = {
  ...quietPersonality,
  stream: 'counterexample',
  network: {
    latency: { minUs: 100, meanUs: 300, tailRatio: 0 },
    lossRatio: 0,
    duplicateRatio: 0,
    ordered: true,
  },
  fsync: { minUs: 50, meanUs: 100, tailRatio: 0 },
};

/** Less than `sim` allows, because a grid may need it for many cells. */
const shrinkBudget = { attempts: 400, steps: 200_000 };

/** A counterexample also settles a verdict that the random runs left unknown. */
export async function withCounterexample(
  system: VirtualSystem,
  verdict: BenchVerdict,
): Promise<BenchVerdict> {
  const isReference = system.target.isSimulatable === true && system.model.name === 'quorum';
  if (!isReference || claimsLinearizable(system)) return verdict;
  const counterexample = (await scripted(system)) ?? (await shrunk(system, verdict));
  return counterexample === undefined ? verdict : { ...verdict, linearizable: false, counterexample };
}

async function scripted(system: VirtualSystem): Promise<Counterexample | undefined> {
  const { config } = system;
  const set = Object.entries(config.options).map(([name, value]) => `${name}=${value}`);
  const subject = await referenceSubject({ ...verdictFlags(system, 'linearizable'), set });
  for (const script of scriptsFor(config)) {
    const found = confirmed(subject, scenarioOf(script, config.nodes));
    if (found !== undefined) return found;
  }
  return undefined;
}

async function shrunk(
  system: VirtualSystem,
  { linearizable, runs }: BenchVerdict,
): Promise<Counterexample | undefined> {
  if (linearizable !== false) return undefined;
  const subject = await referenceSubject(verdictFlags(system, 'linearizable'));
  let chosen: number | undefined;
  for (let seed = 1; seed <= runs; seed++) {
    if (runTrial(subject.campaign, seed).kind !== 'linearizable') continue;
    chosen = seed;
    // A seed shrinks much further if it also fails with its operations spelled out.
    const { operations } = await shrinkSeed(subject, seed, { attempts: 0, steps: 0 });
    if (operations !== null) break;
  }
  return chosen === undefined
    ? undefined
    : confirmed(subject, await shrinkSeed(subject, chosen, shrinkBudget));
}

function scenarioOf({ faults, operations }: Script, nodes: number): Scenario {
  return {
    seed: 4,
    profile: 'partition',
    world: calmWorld,
    timing: 0,
    options: [],
    nodes,
    concurrency: new Set(operations.map(({ thread }) => thread)).size,
    timeLimitMs: scriptMs,
    script: { kind: 'schedule' },
    faults: [],
    schedule: faults.map((fault, id) => ({ ...fault, id, seed: String(id) })),
    operations,
    rate: null,
    hasFinalReads: false,
  };
}

/** Runs the scenario as `sim --replay` does. Undefined unless the checker finds that it is not linearizable. */
function confirmed(
  { campaign, options }: SimSubject<NodeModel>,
  scenario: Scenario,
): Counterexample | undefined {
  const plan = planScenario(campaign, scenario);
  const simulated = simulatePlan(plan);
  const trial = trialOf(plan, simulated);
  if (trial.kind !== 'linearizable') return undefined;
  const explanation = phraseOf(trial, trial.explanation);
  const contents: ScenarioFile = { version: 2, release: release(), hash: trial.hash, options, scenario };
  const digest = createHash('sha256').update(JSON.stringify(contents)).digest('hex').slice(0, 8);
  const { r, w } = plan.config.options;
  const { wallSkewMs } = plan.personality;
  const hasSkew = wallSkewMs > 0 && plan.config.options['timestamps'] === 'wall';
  return withCoded({
    steps: stepsOf(simulated.history, scenario.schedule),
    why: hasSkew ? message('bench-with-skew', { explanation, wallSkewMs }) : explanation,
    file: `counterexamples/r${r}-w${w}-${digest}.json`,
    contents,
  });
}
