/**
 * Makes a planted bug able to act, since a pass would otherwise say nothing about it. What the bug needs is added where the user
 * left it open, and a choice that rules it out is an error. Only users' settings pass through here: stored scenarios, the
 * playground and calibration run exactly what they say.
 */
import { frontModels, models } from '../../nodes/index.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { UsageError } from '../contract/exit.ts';
import type { ModelSettings, RunSettings } from '../contract/runOptions.ts';
import type { BugNeeds, BugSpec } from '../contract/system.ts';
import { neededOptions } from '../directed/applicable.ts';
import { directedTestNamed, faultsIn } from '../directed/index.ts';
import { faultsOf, usualFaults } from '../faults/index.ts';
import { suitsSituations } from '../faults/situationEntries.ts';
import { messageFault } from '../faults/triggered.ts';
import { runDefaults } from '../results/repro.ts';
import { optionName, optionsForWorkload } from '../targets/modelOptions.ts';

type Settings = Pick<
  RunSettings,
  keyof ModelSettings | 'workload' | 'test' | 'nodes' | 'faults' | 'schedule' | 'faultInterval' | 'timeLimit'
>;

interface Planted {
  readonly model: NodeModel;
  readonly bug: BugSpec;
  readonly needs: BugNeeds;
}

/** The faults of a schedule file or of a simulator profile, and the flag that chose them. */
export interface GivenFaults {
  readonly flag: string;
  readonly faults: readonly string[];
}

interface Circumstances {
  /** Seeds draw their own faults, cluster sizes and tunable options. */
  readonly isCampaign: boolean;
  readonly given?: GivenFaults | undefined;
}

/** Undefined without a bug, or if a name is unknown. The planner explains that. */
export function plantedIn(settings: ModelSettings): Planted | undefined {
  const model = [...models, ...frontModels].find(({ name }) => name === settings.model);
  const bug = model && plantableBugs(model).find(({ name }) => name === settings.bug);
  return model && bug && { model, bug, needs: bug.needs ?? {} };
}

/** For nodes that the user drives by hand. Throws UsageError. */
export function withBugOptions<Given extends Settings>(settings: Given): Given {
  const planted = plantedIn(settings);
  if (planted === undefined) return settings;
  const { model, bug, needs } = planted;
  const test = directedTestNamed(settings.test ?? '');
  const ofTest = test === undefined ? {} : neededOptions(test, model);
  const set = [...(settings.set ?? [])];
  const options = { ...optionsForWorkload(model, set, test?.workload ?? settings.workload ?? ''), ...ofTest };
  for (const [name, values] of Object.entries(needs.options ?? {})) {
    // A proxy's bugs are shared by models with different options.
    if (!(name in options) || values.includes(String(options[name]))) continue;
    const wanted = `${name}=${values.join(' or ')}`;
    if (name in ofTest) throw cannotAct(bug, `--test ${settings.test}`, wanted);
    if (set.map(optionName).includes(name)) throw cannotAct(bug, `--set ${name}=${options[name]}`, wanted);
    set.push(`${name}=${values[0]}`);
  }
  return { ...settings, set };
}

/** For a run or a campaign. Throws UsageError. */
export function withBugNeeds<Given extends Settings>(settings: Given, circumstances: Circumstances): Given {
  const planted = plantedIn(settings);
  if (planted === undefined) return settings;
  const { bug, needs } = planted;
  if (needs.request !== undefined)
    throw new UsageError(
      `--bug ${bug.name} acts only after ${needs.request}, which no workload or fault sends. Send it yourself, to: npm run cluster -- --model ${settings.model} --bug ${bug.name}`,
    );
  return withBugOptions({
    ...settings,
    ...neededWorkload(planted, settings),
    ...neededFaults(planted, settings, circumstances),
    ...tuning(planted, settings, circumstances),
  });
}

function neededWorkload({ bug, needs: { workload } }: Planted, settings: Settings): Settings {
  if (workload === undefined) return {};
  if (settings.test === undefined && settings.workload === undefined) return { workload };
  const test = directedTestNamed(settings.test ?? '');
  const chosen = test?.workload ?? settings.workload;
  if (chosen === undefined || chosen === workload) return {};
  throw cannotAct(bug, test ? `--test ${test.name}` : `--workload ${chosen}`, `the workload ${workload}`);
}

function neededFaults(
  { model, bug, needs }: Planted,
  settings: Settings,
  { isCampaign, given }: Circumstances,
): Settings {
  if (needs.fault === undefined) return {};
  const isOfDisk = needs.fault !== 'crashes' && needs.fault !== 'members';
  const kinds = needs.fault === 'crashes' ? (['crashes', 'disks'] as const) : (['members'] as const);
  const wanted = isOfDisk ? [needs.fault] : faultsOf(...kinds);
  // A message can trigger a crash.
  const isEnough = (fault: string): boolean =>
    (fault === 'all' && !isOfDisk) ||
    wanted.includes(fault) ||
    (fault === messageFault && needs.fault === 'crashes');
  const chosen = namedFaults(settings) ?? given;
  if (chosen !== undefined && !chosen.faults.some(isEnough))
    throw cannotAct(bug, chosen.flag, `one of the faults ${wanted.join(', ')}`);
  // No profile of a reference model's rotation has a failing disk.
  const isDrawn = isCampaign && (!isOfDisk || given !== undefined);
  const isOpen = !isDrawn && (settings.faults ?? settings.schedule ?? settings.test) === undefined;
  const {
    faultInterval,
    timeLimit: timeLimitSeconds = runDefaults.timeLimitSeconds,
    nodes = model.nodesDefault,
  } = settings;
  const usual = usualFaults(faultInterval === undefined && suitsSituations({ nodes, timeLimitSeconds }));
  return isOpen && !usual.some(isEnough) ? { faults: [...usual, wanted[0]].join(',') } : {};
}

function namedFaults({ test: name = '', faults }: Settings): GivenFaults | undefined {
  const test = directedTestNamed(name);
  if (test !== undefined) return { flag: `--test ${name}`, faults: faultsIn(test) };
  if (faults === undefined) return undefined;
  return { flag: `--faults ${faults}`, faults: faults.split(',').map((fault) => fault.trim()) };
}

/** Seeds draw their own options, and a directed test names its own. Other runs get those under which the bug shows. */
function tuning(planted: Planted, settings: Settings, { isCampaign }: Circumstances): Settings {
  const isPlainRun = !isCampaign && settings.test === undefined;
  const added = isPlainRun ? openOptions(planted, settings) : openDefaults(planted, settings, isCampaign);
  const workload = isPlainRun ? (settings.workload ?? planted.needs.workloadDefault) : undefined;
  const tuned = { set: [...(settings.set ?? []), ...added], ...(workload !== undefined && { workload }) };
  const nodes = settings.nodes ?? planted.needs.nodesDefault;
  return isCampaign || nodes === undefined ? tuned : { ...tuned, nodes };
}

/** The options work together, as `r` and `w` do. So none is added if the user has chosen against one, or against their cluster size. */
function openOptions({ model, bug, needs }: Planted, settings: Settings): readonly string[] {
  const { set = [], nodes = model.nodesDefault } = settings;
  const replicas = Number(optionsForWorkload(model, set, '')['n']) || nodes;
  if (bug.nodes !== undefined && bug.nodes !== replicas) return [];
  const missing = Object.entries({ ...bug.options, ...needs.defaults })
    // `withBugOptions` sets these, unless the workload has chosen another value that will do.
    .filter(([name]) => needs.options?.[name] === undefined)
    .map((pair) => pair.join('='))
    .filter((pair) => !set.includes(pair));
  const affected = model.options
    .filter(({ name }) => missing.map(optionName).includes(name))
    .flatMap(({ name, overrides = [] }) => [name, ...overrides]);
  return set.some((pair) => affected.includes(optionName(pair))) ? [] : missing;
}

function openDefaults({ model, needs }: Planted, settings: Settings, isCampaign: boolean): readonly string[] {
  const test = directedTestNamed(settings.test ?? '');
  const chosen = [
    ...(settings.set ?? []).map(optionName),
    ...Object.keys(test === undefined ? {} : neededOptions(test, model)),
    ...model.options.filter(({ vary }) => isCampaign && vary !== undefined).map(({ name }) => name),
  ];
  const defaults = Object.entries(needs.defaults ?? {});
  return defaults.some(([option]) => chosen.includes(option)) ? [] : defaults.map((pair) => pair.join('='));
}

function cannotAct({ name }: BugSpec, choice: string, need: string): UsageError {
  return new UsageError(`--bug ${name} cannot act with ${choice}: it needs ${need}`);
}
