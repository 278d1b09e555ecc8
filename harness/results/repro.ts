/** Builds the command that reproduces a run. Flags with default values are omitted. */
import type { OptionValues, System } from '../contract/system.ts';
import { defaultOptions } from '../contract/options.ts';
import { testsReferenceModel, type RunConfig } from '../contract/config.ts';
import type { BypassObservations } from '../contract/evidence.ts';
import { paceOf, stretchOf } from '../contract/pace.ts';
import { shellQuote } from '../text/shellQuote.ts';
import { describeTarget } from '../contract/target.ts';
import { survivedBy, usualFaults } from '../faults/index.ts';
import { isOfAbsences } from '../faults/heldFault.ts';
import { secondsToPlay } from '../faults/scheduleLength.ts';
import { isOfSituation, situationDefaultsOf, suitsSituations } from '../faults/situationEntries.ts';
import { makesSituations } from '../run/situations/index.ts';

/** Run defaults that apply to every model. */
export const runDefaults = {
  concurrency: 10,
  /** Operations per second: enough to catch a brief anomaly, and few enough to check quickly. */
  rate: 500,
  timeLimitSeconds: 30,
  faultIntervalSeconds: 5,
} as const;

/** The properties of a model that determine a run's defaults. */
export type ModelDefaults = Pick<
  System,
  | 'nodesDefault'
  | 'workloads'
  | 'options'
  | 'sized'
  | 'survives'
  | 'survivesPowerLoss'
  | 'defaultsFor'
  | 'situationDefaults'
  | 'customFaults'
  | 'faultsDefault'
  | 'concurrencyDefault'
  | 'rateDefault'
> &
  Partial<Pick<System, 'bugs' | 'claim'>>;

/**
 * Such as `npm run jepsen -- --model raft --seed 42`. Without `defaults`, every model-dependent flag is included.
 * `hasOwnFaults`: the user chose the faults.
 */
export function reproLine(
  config: RunConfig,
  defaults?: ModelDefaults,
  observed?: BypassObservations,
  hasOwnFaults = false,
): string {
  // A directed test has its own operations and faults.
  const unlessDirected = (...flags: readonly string[]): readonly string[] =>
    config.test === undefined ? flags : [];
  const target = describeTarget(config);
  const namesWorkload = target.flags.some(([name]) => name === 'workload');
  const flagOrDefault: typeof flag = (name, value, defaultValue) =>
    flag(name, value, target.hasOwnDefaults ? null : defaultValue);
  // A planted bug may have defaults of its own, which would replace a value that the command leaves out.
  const { needs, options: ofBug } = defaults?.bugs?.find(({ name }) => name === config.bug) ?? {};
  const tuned = Object.keys({ ...(config.test === undefined && ofBug), ...needs?.defaults }).map(
    (name) => `${name}=${config.options[name]}`,
  );
  const options = new Set([
    ...changedOptions(config, defaults, defaults && situationDefaultsOf(config, defaults)),
    ...tuned,
  ]);
  const workloadDefault = needs?.workloadDefault === undefined ? defaults?.workloads[0] : null;
  // The planner will stretch the run again.
  const stretch = config.scheduleFile === undefined ? stretchOf(paceOf(config)) : 1;
  const unstretched = (value: number): number => (stretch === 1 ? value : Number(value.toPrecision(12)));
  // With `--time-limit`, no node would be taken away.
  const timeLimitFlag = config.schedule.some(isOfAbsences) ? flag : flagOrDefault;
  const flags = [
    ...target.flags.map(([name, value]) => flag(name, value)),
    flag('test', config.test ?? null),
    ...unlessDirected(namesWorkload ? '' : flag('workload', config.workload, workloadDefault)),
    flagOrDefault('nodes', config.nodes, needs?.nodesDefault === undefined ? defaults?.nodesDefault : null),
    ...unlessDirected(
      flagOrDefault(
        'concurrency',
        config.concurrency,
        defaults?.concurrencyDefault ?? runDefaults.concurrency,
      ),
      flagOrDefault(
        'rate',
        unstretched((config.rate ?? 0) * stretch),
        defaults?.rateDefault ?? runDefaults.rate,
      ),
      timeLimitFlag(
        'time-limit',
        unstretched(config.timeLimitSeconds / stretch),
        mayBeProlonged(config) ? null : runDefaults.timeLimitSeconds,
      ),
    ),
    // Without the flag, nodes that bypass their links could be moved into namespaces.
    flag('network', config.network, observed?.bypass === undefined ? target.defaultNetwork : null),
    config.sandbox === true ? '--sandbox' : '',
    config.system?.hostFaults === true ? '--host-faults' : '',
    flag('latency', config.latency ?? null),
    ...unlessDirected(...faultFlags(config, defaults, flagOrDefault, hasOwnFaults)),
    ...[...options].map((option) => `--set ${shellQuote(option)}`),
    flag('guarantee', config.guarantee),
    flag('bug', config.bug),
    ...(isDrawnSearch(config) ? [flag('seed', config.seed)] : unlessDirected(flag('seed', config.seed))),
    ...(target.args.length === 0 ? [] : ['--', ...target.args.map(shellQuote)]),
  ];
  return ['npm run jepsen --', ...flags.filter((text) => text !== '')].join(' ');
}

/** Whether it is the run of a search that its seed has drawn. */
function isDrawnSearch({ submission }: RunConfig): boolean {
  return submission?.manifest.statement?.drawsRealRuns === true;
}

/** Whether a held fault or a longer schedule could prolong the run without `--time-limit`. */
function mayBeProlonged({ failover, scheduleFile, schedule, timeLimitSeconds }: RunConfig): boolean {
  if (scheduleFile === undefined) return failover === 'own-timing';
  return secondsToPlay(schedule, timeLimitSeconds) > timeLimitSeconds;
}

/** Whether the run has faults that only one without `--faults` gets: skewed clocks, or absences that no claim requires. */
function hasAddedFaults({ schedule, failover }: RunConfig): boolean {
  if (schedule.some(({ params }) => params['isAdded'] === true)) return true;
  return failover !== 'required' && schedule.some(isOfAbsences);
}

/** Faults are either loaded from a file or generated. */
function faultFlags(
  config: RunConfig,
  model: ModelDefaults | undefined,
  flagOrDefault: typeof flag,
  hasOwnFaults: boolean,
): string[] {
  const { scheduleFile, schedule, faults, faultIntervalSeconds, tornWrites, options } = config;
  if (scheduleFile !== undefined) return [flag('schedule', scheduleFile)];
  const hasSituations = schedule.some(isOfSituation);
  const timeLimitSeconds = config.timeLimitSeconds / stretchOf(paceOf(config));
  // Without the flag, this run would get situations.
  const needsInterval =
    !hasSituations &&
    schedule.some(({ fault }) => makesSituations(fault)) &&
    suitsSituations({ ...config, timeLimitSeconds });
  const usual = usualFaults(hasSituations && testsReferenceModel(config), model?.survivesPowerLoss);
  const survived = model === undefined ? usual : survivedBy(model, options);
  const defaultFaults = model?.faultsDefault ?? usual.filter((fault) => survived.includes(fault));
  // The flag keeps out the faults that Ordeal adds, even if it lists the default ones.
  const needsFaults = hasOwnFaults && hasSituations && config.system === undefined;
  const omitted = needsFaults ? null : defaultFaults.join(',');
  return [
    hasAddedFaults(config) ? '' : flagOrDefault('faults', faults.join(',') || 'none', omitted),
    flag('fault-interval', faultIntervalSeconds, needsInterval ? null : runDefaults.faultIntervalSeconds),
    tornWrites === true ? '--torn-writes' : '',
  ];
}

function flag(
  name: string,
  value: string | number | null,
  defaultValue: string | number | null = null,
): string {
  return value === defaultValue ? '' : `--${name} ${shellQuote(String(value))}`;
}

/** The options that differ from the model's defaults, as `name=value`. `replaced` are other defaults that apply. */
export function changedOptions(
  config: RunConfig,
  model: ModelDefaults | undefined,
  replaced: OptionValues = {},
): string[] {
  const defaults = model === undefined ? {} : defaultsOf(config, model, replaced);
  return Object.entries(config.options)
    .filter(([name, value]) => defaults[name] !== value)
    .map(([name, value]) => `${name}=${value}`);
}

/** The options of a run of this size and workload, if none were set. */
export function defaultsOf(
  { nodes, workload }: RunConfig,
  model: ModelDefaults,
  replaced: OptionValues = {},
): OptionValues {
  const defaults = { ...defaultOptions(model), ...model.defaultsFor?.(workload), ...replaced };
  return model.sized?.(defaults, nodes) ?? defaults;
}
