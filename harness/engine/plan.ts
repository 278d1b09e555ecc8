/** Turns a system under test and its settings into a validated plan, with the fault schedule generated from the seed. */
import { randomInt } from 'node:crypto';
import type { NodeId } from '../base/ids.ts';
import type { OptionValues, System } from '../contract/system.ts';
import { createPrng } from '../base/prng.ts';
import { rosterOf } from '../contract/roster.ts';
import type { RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import { guaranteeNamed } from '../verdict/guaranteeNamed.ts';
import { runLimits, type RunSettings } from '../contract/runOptions.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { generateSchedule, withoutLeader } from '../faults/schedule.ts';
import { networkNamed } from '../latency/networks.ts';
import { runDefaults } from '../results/repro.ts';
import { optionsForWorkload, sizedFor } from '../targets/modelOptions.ts';
import type { RunPlan, SystemUnderTest } from '../targets/systemUnderTest.ts';
import { readSchedule } from './scheduleFile.ts';
import { chooseWorkload, requireCheckable, requireSupported } from './workloadChoice.ts';
import { applicableFaults, chooseFaults, requireInjectable, requireMembership } from './faultChoice.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import type { RuntimeAbilities } from '../contract/injection.ts';
import { describeTarget } from '../contract/target.ts';

export interface Plan<Model extends System = System> extends RunPlan<Model> {
  readonly target: SystemUnderTest<Model>;
}

/** Throws UsageError. */
export function planRun<Model extends System>(
  target: SystemUnderTest<Model>,
  settings: RunSettings = target.settings,
  runtime: RuntimeAbilities = processRuntime,
): Plan<Model> {
  const { model } = target;
  const {
    set = [],
    concurrency = runDefaults.concurrency,
    rate = runDefaults.rate,
    timeLimit: timeLimitSeconds = runDefaults.timeLimitSeconds,
    faultInterval: faultIntervalSeconds = runDefaults.faultIntervalSeconds,
    seed = randomInt(runLimits.seed[1]),
  } = settings;

  const workload = chooseWorkload(target, settings);
  const unsized = optionsForWorkload(model, set, workload.name);
  const nodes = clusterSize(target, settings.nodes, unsized);
  const options = sizedFor(model, unsized, nodes);
  const identity = target.describe(options, workload.name, nodes);
  const profile = target.profile(options);
  requireSupported(target, workload, options);
  const guarantee = settings.guarantee ?? target.defaultGuarantee?.(options, workload.name) ?? null;
  if (guarantee === null) requireCheckable(target, workload, options);

  const { all: members, fronts } = rosterOf(model, options, nodes);
  const scripted = scriptedSchedule(settings, members, model);
  const faults =
    scripted === null
      ? chooseFaults(settings.faults, applicableFaults(target, options, runtime), model)
      : [...new Set(scripted.map(({ fault }) => fault))];
  requireInjectable(faults, target, runtime, describeTarget({ model: model.name, ...identity }).name);
  if (scripted === null || !target.access.isHosted) requireMembership(faults, model, fronts.length > 0);
  const generate = (): readonly ScheduleEntry[] => {
    const entries = generateSchedule(createPrng(seed).fork('schedule'), {
      ...{ nodes: members, faults, faultIntervalSeconds, timeLimitSeconds },
      customFaults: model.customFaults,
      duplicates: target.toleratesDuplicates === true,
      exchangeMs: model.claim(options).converges?.intervalMs,
    });
    const isLeaderKnown = profile.leader !== undefined || model.firstLeads === true;
    return isLeaderKnown ? entries : withoutLeader(entries);
  };
  const schedule = scripted ?? generate();

  const config: RunConfig = {
    version: 1,
    model: model.name,
    workload: workload.name,
    nodes,
    concurrency: typeof concurrency === 'number' ? concurrency : Number.parseInt(concurrency, 10) * nodes,
    rate: rate === 0 ? null : rate,
    timeLimitSeconds,
    faults,
    faultIntervalSeconds,
    seed,
    network: runtime.networkOf(target),
    ...(settings.sandbox === true && { sandbox: true }),
    ...(settings.latency !== undefined && { latency: networkNamed(settings.latency).name }),
    options,
    guarantee: guarantee === null ? null : guaranteeNamed<never>(guarantee),
    bug: null,
    ...identity,
    schedule: target.adaptSchedule?.(schedule, nodes) ?? schedule,
    ...(settings.schedule !== undefined && { scheduleFile: settings.schedule }),
  };
  const claim = target.claimFor?.(options, workload.name);
  return { target, model: claim ? { ...model, claim: () => claim } : model, workload, profile, config };
}

function clusterSize(target: SystemUnderTest, requested: number | undefined, options: OptionValues): number {
  const required = target.requiredNodes?.(options);
  if (required !== undefined && requested !== undefined && requested !== required)
    throw new UsageError(
      `with these options, ${target.model.name} needs a cluster size of ${required}, not ${requested}: omit --nodes`,
    );
  const nodes = requested ?? required ?? target.model.nodesDefault;
  target.validateSize?.(nodes);
  return nodes;
}

function scriptedSchedule(
  { schedule, faults }: RunSettings,
  nodes: readonly NodeId[],
  { customFaults }: System,
): readonly ScheduleEntry[] | null {
  if (schedule === undefined) return null;
  if (faults !== undefined) throw new UsageError('--faults and --schedule cannot be used together');
  return readSchedule(schedule, nodes, customFaults);
}
