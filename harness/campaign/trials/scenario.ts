/** A scenario spells out the faults and operations of one seed, so that they can be edited, stored and replayed. */
import type { System } from '../../contract/system.ts';
import type { SearchAction } from '../../directed/search/actions.ts';
import { choose } from '../../text/choice.ts';
import { edgeCaseEvent, type Op } from '../../contract/event.ts';
import type { Round } from '../../contract/round.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { isThreadPause, type ThreadPauses } from '../../contract/threadPauses.ts';
import { asTriggered } from '../../faults/triggered.ts';
import type { Invocation } from '../../generator/generator.ts';
import { exhausted } from '../../generator/leaves.ts';
import { recording, scripted, type ScriptedOperation } from '../../generator/script.ts';
import { quietNetwork } from '../../simulator/network.ts';
import type { SlowSyncs } from '../../simulator/personality.ts';
import { sessionIn } from '../session/parse.ts';
import type { TimedMove } from '../session/session.ts';
import { planSession } from '../session/sessionPlan.ts';
import { maelstromProfile } from './maelstromProfile.ts';
import { scriptedProfiles, timedProfiles } from './profiles.ts';
import { limitedTo } from './randomRounds.ts';
import { roundsProfile } from './roundsProfile.ts';
import type { SimProfile } from './simProfile.ts';
import { admitsDelays, isScripted, planTest, planTrial, type Campaign, type TrialPlan } from './trialPlan.ts';

export interface Scenario {
  /** Together with the profile, it determines the model's options and the speeds of the network and the disks. */
  readonly seed: number;
  readonly profile: string;
  /** Selects the random latencies and timeouts. 0 selects those of the seed. */
  readonly timing: number;
  readonly nodes: number;
  readonly concurrency: number;
  readonly timeLimitMs: number;
  readonly schedule: readonly ScheduleEntry[];
  /** Null if the workload's generator produces them, at `rate` per second. */
  readonly operations: readonly ScriptedOperation[] | null;
  readonly rate: number | null;
  readonly hasFinalReads: boolean;
  /** If true, only faults lose, duplicate or reorder messages. */
  readonly hasQuietNetwork: boolean;
  /** Whether printing takes no virtual time and no random number, so that an added log line leaves the run as it is. */
  readonly hasFreeOutput?: boolean;
  /** Stalls of a program's disks during the rounds. */
  readonly slowSyncs?: SlowSyncs;
  /** Pauses of its threads during them. */
  readonly threadPauses?: ThreadPauses;
  /** They replace the schedule and the operations. */
  readonly rounds?: readonly Round[];
  /** So do these, in the test `search`. */
  readonly actions?: readonly SearchAction[];
  /** The indexes of the steps of a directed test that are not played. */
  readonly omittedSteps?: readonly number[];
  /** Whether the cluster has to accept a write at the end. A script has no operations left to show that it is stuck. */
  readonly demandsProgress?: boolean;
  /** Whether every node has to catch up at the end. That can take long, so it is set only if the failure needs it. */
  readonly demandsCatchUp?: boolean;
  /** Whether the workload's edge cases are played at the end. It too is set only if the failure needs it. */
  readonly asksEdgeCases?: boolean;
  /** What a person did in the playground. They replace the schedule and the operations. */
  readonly moves?: readonly TimedMove[];
}

/** Undefined if the scenario follows a schedule. */
export function scriptedProfileOf({ profile, rounds }: Scenario): SimProfile | undefined {
  if (rounds === undefined) return undefined;
  return scriptedProfiles.find(({ name }) => name === profile) ?? roundsProfile;
}

/** The plan of a seed, and a function that turns the history of that plan into an equivalent scenario. */
export interface RecordedSeed<Model extends System> {
  readonly plan: TrialPlan<Model>;
  readonly scenarioOf: (history: readonly Op[]) => Scenario;
}

export function recordSeed<Model extends System>(
  campaign: Campaign<Model>,
  seed: number,
): RecordedSeed<Model> {
  const plan = planTrial(campaign, seed);
  const { workload, config } = plan;
  const invocations: Invocation[] = [];
  const generator: typeof workload.generator = (options) =>
    recording(workload.generator(options), (invocation) => invocations.push(invocation));
  const scriptOf = (history: readonly Op[]): ScriptedOperation[] =>
    history
      .filter(({ type }) => type === 'invoke')
      .flatMap(({ timeNs, process }, at) => {
        const invocation = invocations[at];
        const thread = Number(process) % config.concurrency;
        return invocation === undefined ? [] : [{ ...invocation, atUs: timeNs / 1000, thread }];
      });
  return {
    plan: { ...plan, workload: { ...workload, generator } },
    scenarioOf: (history) => ({
      seed,
      profile: plan.simProfile.name,
      timing: 0,
      nodes: config.nodes,
      concurrency: config.concurrency,
      timeLimitMs: config.timeLimitSeconds * 1000,
      schedule: asTriggered(config.schedule, history),
      operations: workload.isAdaptive ? null : scriptOf(history),
      rate: workload.isAdaptive ? config.rate : null,
      hasFinalReads: true,
      hasQuietNetwork: false,
      ...(plan.personality.slowSyncs && { slowSyncs: plan.personality.slowSyncs }),
      ...(history.some(isThreadPause) && { threadPauses: {} }),
      ...(history.some(({ f }) => f === edgeCaseEvent) && epilogueOf(plan)),
      ...(plan.script && { rounds: plan.script.rounds }),
      ...(plan.actions && { actions: plan.actions, operations: null }),
      ...(isScripted(plan) && {
        operations: null,
        timeLimitMs: 1000 * (campaign.settings.timeLimit ?? 1),
      }),
    }),
  };
}

/** The fields with which a scenario keeps all that follows the final reads of this plan. */
export function epilogueOf(plan: TrialPlan): Pick<Scenario, 'demandsCatchUp' | 'asksEdgeCases'> {
  return { demandsCatchUp: true, ...(plan.asksEdgeCases === true && { asksEdgeCases: true }) };
}

export function planScenario<Model extends System>(
  campaign: Campaign<Model>,
  scenario: Scenario,
): TrialPlan<Model> {
  const { target } = campaign;
  if (scenario.moves !== undefined) return planSession(target, sessionIn(target.settings, scenario));
  const plan = planEvents(campaign, scenario);
  const personality = {
    ...plan.personality,
    hasFreeOutput: scenario.hasFreeOutput === true,
    slowSyncs: admitsDelays(plan) ? scenario.slowSyncs : undefined,
    threadPauses: admitsDelays(plan) ? scenario.threadPauses : undefined,
  };
  // A scenario may have been shrunk or edited, so its figures would not be those of the challenge.
  return { ...plan, personality, isMeasured: false };
}

function planEvents<Model extends System>(campaign: Campaign<Model>, scenario: Scenario): TrialPlan<Model> {
  const { seed, timing, nodes, concurrency, rate, schedule, operations } = scenario;
  const { target } = campaign;
  // A directed test is its own script.
  if (campaign.test !== undefined) {
    const plan = planTest(target, campaign.test, seed, {
      actions: scenario.actions,
      omittedSteps: scenario.omittedSteps,
    });
    return timing === 0 ? plan : { ...plan, prng: plan.prng.fork(`timing-${timing}`) };
  }
  const timeLimit = scenario.timeLimitMs / 1000;
  const { rounds, hasFinalReads } = scenario;
  const scriptedProfile = scriptedProfileOf(scenario);
  const timed = scriptedProfile === undefined && { concurrency, rate: rate ?? 0, entries: schedule };
  const settings = { ...campaign.settings, nodes, timeLimit, ...timed };
  const profiles = [
    scriptedProfile ?? choose('profile', [...timedProfiles, maelstromProfile], scenario.profile),
  ];
  const plan = planTrial({ ...campaign, settings, profiles }, seed);
  const { workload, personality, prng } = plan;
  // The program may claim less than when the rounds were stored.
  const survivable = rounds?.map((round) => limitedTo(plan.config.faults, round));
  return {
    ...plan,
    ...(survivable && { script: { rounds: survivable, hasEnding: hasFinalReads } }),
    ...(scenario.demandsProgress === true && plan.stalls && { stalls: { atEnd: 'always' } }),
    asksEdgeCases: scenario.asksEdgeCases === true && plan.asksEdgeCases,
    awaitsCatchUp: scenario.demandsCatchUp === true && plan.awaitsCatchUp,
    workload: {
      ...workload,
      ...(operations !== null && { generator: () => scripted(operations, workload.precondition) }),
      ...(!hasFinalReads && { finalGenerator: () => exhausted }),
    },
    personality: scenario.hasQuietNetwork
      ? { ...personality, network: { ...personality.network, ...quietNetwork } }
      : personality,
    prng: timing === 0 ? prng : prng.fork(`timing-${timing}`),
  };
}
